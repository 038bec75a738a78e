// Package words holds the vocabulary of everything that dlock prints: how a tick, an interval, a server, a value, a setting or a
// law is written, in text and in JSON. It makes no sentences about a run and decides nothing.
package words

import (
	"math/big"
	"strconv"
	"strings"

	"dlock/engine"
	"dlock/internal/source/steptext"
	"dlock/internal/study"
)

// Number writes a token or another number that is not a time. Its thousands are not grouped, so that it can be searched for and
// typed in.
func Number[T ~int | ~int32 | ~int64](n T) string { return strconv.FormatInt(int64(n), 10) }

// Count writes a number with its noun.
func Count[T ~int | ~int32 | ~int64](n T, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	switch {
	case strings.HasSuffix(noun, "s"), strings.HasSuffix(noun, "x"):
		noun += "es"
	case strings.HasSuffix(noun, "y"):
		noun = strings.TrimSuffix(noun, "y") + "ies"
	default:
		noun += "s"
	}
	return Grouped(n) + " " + noun
}

// Grouped writes how many there are of something, with its thousands apart.
func Grouped[T ~int | ~int32 | ~int64](n T) string { return study.Grouped(big.NewInt(int64(n))) }

// List joins words as a sentence does.
func List(words []string, and string) string {
	switch n := len(words); n {
	case 0:
		return ""
	case 1:
		return words[0]
	default:
		return strings.Join(words[:n-1], ", ") + " " + and + " " + words[n-1]
	}
}

// Server names a server by its index.
func Server(i int32) string { return "s" + Number(i+1) }

// ServerList writes ascending server indices as the language does, folding neighbours: s1 s3..s5.
func ServerList(indices []int32) string { return steptext.Servers(indices, " ") }

// Votes writes how many of those asked said yes.
func Votes(yes, asked int32) string { return Grouped(yes) + " of " + Count(asked, "vote") }

// Join joins the parts that are not empty.
func Join(parts []string, sep string) string {
	kept := make([]string, 0, len(parts))
	for _, p := range parts {
		if p != "" {
			kept = append(kept, p)
		}
	}
	return strings.Join(kept, sep)
}

// Prefixed puts a prefix before a text that is not empty.
func Prefixed(prefix, s string) string {
	if s == "" {
		return ""
	}
	return prefix + s
}

// SourceLine names a line of the source, "" where there is none.
func SourceLine(line int32) string {
	if line <= 0 {
		return ""
	}
	return "line " + Number(line)
}

// Blank is what a table shows where nothing is to be said.
const Blank = "-"

// LimitWord names the limit that stopped a run early, "" for none.
func LimitWord(l engine.LimitKind) string {
	switch l {
	case engine.LimitRequests:
		return "requests to servers"
	case engine.LimitEvents:
		return "pieces of work"
	case engine.LimitTicks:
		return "the last tick"
	case engine.LimitValue:
		return "the size of the values"
	}
	return ""
}

// Plural picks the word for one thing or that for any other number of them.
func Plural(n int, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// Are is the verb for a number of things.
func Are(n int) string { return Plural(n, "is", "are") }
