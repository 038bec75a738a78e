package golden

import (
	"errors"
	"fmt"
	"io/fs"
	"math/big"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"dlock/internal/source/display"
	"dlock/internal/study"
)

// MaxWalked is how many files and folders are looked at below one argument: enough for a large project, and so few that a slip such
// as `dlock run /` ends within seconds.
const MaxWalked = 100_000

// Scripts lists the scripts below a folder, sorted by name. With more than most files and folders below it, it gives an error
// and no script. It follows symbolic links, each folder once, and passes over
// hidden names and whatever is no plain file. Files whose names would be those of scripts in small letters come apart: on
// some systems X.DLK and x.dlk are one file, on others they are two with one golden.
func Scripts(root string, most int) (names, passed []string, err error) {
	var errs []error
	been := map[string]bool{}
	seen := 0
	var visit func(dir string)
	visit = func(dir string) {
		if seen > most {
			return
		}
		place, err := filepath.EvalSymlinks(dir)
		if err != nil {
			errs = append(errs, err)
			return
		}
		if abs, err := filepath.Abs(place); err == nil {
			place = abs
		}
		if been[place] {
			return
		}
		been[place] = true
		entries, err := os.ReadDir(dir)
		if err != nil {
			errs = append(errs, err)
		}
		if seen += len(entries); seen > most {
			return
		}
		for _, e := range entries {
			path := filepath.Join(dir, e.Name())
			if Hidden(e.Name()) {
				continue
			}
			info, err := os.Stat(path)
			switch {
			case errors.Is(err, fs.ErrNotExist): // a link that leads nowhere
			case err != nil:
				errs = append(errs, err)
			case info.IsDir():
				visit(path)
			case info.Mode().IsRegular() && filepath.Ext(path) == ScriptExt:
				names = append(names, path)
			case info.Mode().IsRegular() && IsScript(path):
				passed = append(passed, path)
			}
		}
	}
	visit(root)
	if seen > most {
		return nil, nil, fmt.Errorf("%s: more than %s files and folders are below it; name a smaller folder", display.Path(root), study.Grouped(big.NewInt(int64(most))))
	}
	// A backslash sorts after digits and capitals, and a slash before them.
	bySlashes := func(a, b string) int { return strings.Compare(filepath.ToSlash(a), filepath.ToSlash(b)) }
	slices.SortFunc(names, bySlashes)
	slices.SortFunc(passed, bySlashes)
	return names, passed, errors.Join(errs...)
}

// IsScript tells by its name whether a file is a script. Some systems spell the end of a name in capitals.
func IsScript(name string) bool {
	at := len(name) - len(ScriptExt)
	return at > 0 && strings.EqualFold(name[at:], ScriptExt)
}
