// Package share extracts the schedule from a report, figure, link or transcript, and verifies saved transcripts.
package share

import (
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"strconv"
	"strings"

	"dlock/dsl"
	"dlock/internal/report/words"
	"dlock/internal/share/enclosure"
	"dlock/internal/share/link"
)

// held is a schedule as reports and pictures hold it.
type held struct {
	File   string  `json:"file"`
	Source *string `json:"source"`
}

// errNothingHeld says what holds a schedule.
var errNothingHeld = errors.New("there is no schedule in it; reports, figures and links hold theirs, and transcripts only with --source")

// sources finds the schedules that a text holds.
func sources(text string) ([]held, error) {
	_, e, damaged := enclosure.Read(text)
	if damaged == nil {
		return []held{{e.File, &e.Source}}, nil
	}
	var found []held
	for _, kind := range []struct {
		begin, end string
		plain      func(string) string
	}{{`<script type="application/json"`, "</script", func(s string) string { return s }}, {"<metadata", "</metadata", html.UnescapeString}} {
		for rest := text; ; {
			_, after, is := strings.Cut(rest, kind.begin)
			if !is {
				break
			}
			_, after, _ = strings.Cut(after, ">")
			inner, after, is := strings.Cut(after, kind.end)
			if !is {
				break
			}
			var h held
			if err := json.Unmarshal([]byte(kind.plain(inner)), &h); err == nil && h.Source != nil {
				found = append(found, h)
			}
			rest = after
		}
	}
	if len(found) > 0 {
		return found, nil
	}
	if !errors.Is(damaged, enclosure.ErrNone) {
		return nil, damaged
	}
	l, err := link.Read(strings.Join(strings.Fields(text), "")) // mail programs break long links into lines
	if errors.Is(err, link.ErrNone) || strings.Contains(text, "<") {
		return nil, errNothingHeld
	}
	return []held{{Source: new(string(l.Text))}}, err
}

// Extract returns the schedule embedded in a text. If there are several, file names the one to return.
func Extract(text, file string) (string, error) {
	found, err := sources(text)
	if err != nil {
		return "", err
	}
	if file == "" && len(found) == 1 {
		return *found[0].Source, nil
	}
	var names, quoted []string
	for _, h := range found {
		if h.File == file && file != "" {
			return *h.Source, nil
		}
		names, quoted = append(names, h.File), append(quoted, strconv.Quote(h.File))
	}
	switch near := dsl.Nearest(file, names); {
	case file == "":
		return "", fmt.Errorf("it holds %d schedules; choose one with --file: %s", len(found), fewOf(quoted))
	case near != "":
		return "", fmt.Errorf("it holds no schedule of the name %q; did you mean %q?", file, near)
	case len(found) == 1:
		return "", errors.New("it holds one schedule without a name; leave out --file")
	}
	return "", fmt.Errorf("it holds no schedule of the name %q; there is %s", file, fewOf(quoted))
}

// fewOf names the first few of many, and counts the others.
func fewOf(names []string) string {
	const most = 5
	if len(names) <= most+1 {
		return words.List(names, "and")
	}
	return strings.Join(names[:most], ", ") + fmt.Sprintf(" and %d more", len(names)-most)
}

// IsLink tells whether a text is nothing but a link to a schedule. A comment may begin like one.
func IsLink(text string) bool {
	if len(text) > link.MaxLength || strings.ContainsAny(strings.TrimSpace(text), " \t") {
		return false
	}
	_, err := link.Read(strings.Join(strings.Fields(text), "")) // mail programs break long links into lines
	return err == nil
}
