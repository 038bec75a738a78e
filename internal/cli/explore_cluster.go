package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"dlock/internal/source/display"
)

// resolveShard turns kubernetes/N and slurm/N into I/N, and returns any other value unchanged. N is always explicit: Kubernetes
// does not pass it to a pod, and Slurm's task count changes when part of an array is submitted again.
func (a *app) resolveShard(text string) (string, error) {
	scheduler, total, _ := strings.Cut(text, "/")
	var variable, job string
	var first int
	switch scheduler {
	case "kubernetes":
		variable, first, job = "JOB_COMPLETION_INDEX", 0, "a Job with `completionMode: Indexed` and `completions: %d`"
	case "slurm":
		variable, first, job = "SLURM_ARRAY_TASK_ID", 1, "`sbatch --array=1-%d`"
	default:
		return text, nil
	}
	shards, err := strconv.Atoi(total)
	if err != nil || shards < 1 {
		return "", fmt.Errorf("--shard %q needs the number of shards, as in %s/8", text, scheduler)
	}
	job = fmt.Sprintf(job, shards)
	value, set := a.env(variable)
	if !set {
		return "", fmt.Errorf("--shard %s: %s is not set; use %s", text, variable, job)
	}
	index, err := strconv.Atoi(value)
	if err != nil || index < first || index-first >= shards {
		return "", fmt.Errorf("--shard %s: %s is %q, not in %d..%d; use %s", text, variable, value, first, shards-1+first, job)
	}
	return fmt.Sprintf("%d/%d", index-first+1, shards), nil
}

// expandParts expands the patterns among the arguments of --merge, since a container may have no shell to do it.
// The name of an existing file is never a pattern.
func expandParts(names []string) ([]string, error) {
	var parts []string
	for _, name := range names {
		if _, err := os.Lstat(name); err == nil || !strings.ContainsAny(name, "*?[") {
			parts = append(parts, name)
			continue
		}
		matches, err := filepath.Glob(name)
		if err != nil {
			return nil, fmt.Errorf("--merge %s: %w", display.Path(name), err)
		}
		if len(matches) == 0 {
			return nil, fmt.Errorf("--merge: no file matches %s", display.Path(name))
		}
		parts = append(parts, matches...)
	}
	return parts, nil
}

// findCheckpoint implements --auto-resume. Only a missing checkpoint starts a new search: an unreadable one fails as it does
// with --resume, so that it is not overwritten.
func (a *app) findCheckpoint(x *exploration) {
	if _, err := os.Stat(x.checkpoint); !errors.Is(err, fs.ErrNotExist) {
		x.resume = x.checkpoint
		fmt.Fprintf(a.err, "dlock: resuming from %s\n", display.Path(x.resume))
	}
}
