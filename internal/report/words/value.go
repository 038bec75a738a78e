package words

import (
	"strings"

	"dlock/engine"
	"dlock/internal/report/page"
)

// Quote writes a value as a string literal of the language.
func Quote(s string) string { return `"` + escaped(s) + `"` }

func escaped(s string) string {
	s = strings.ReplaceAll(s, `\`, `\\`)
	return page.Safe(strings.ReplaceAll(s, `"`, `\"`))
}

// Sayable tells whether Quote writes a value with no escapes but those of the language.
func Sayable(s string) bool {
	s = strings.NewReplacer("\n", "", "\t", "").Replace(s)
	return page.Safe(s) == s
}

// maxShownValue is how many columns of a value are shown: enough for every value that a person writes, and two of
// them still fit on a line.
const maxShownValue = 32

// maxLooked is how many bytes at either end of a value are looked at: many times what is shown.
const maxLooked = 1 << 10

// Value writes a value of the resource for a table or a sentence; a long one loses its middle. Of several resources each has its
// name before it.
func Value(s string) string {
	if named := engine.NamedValues(s); len(named) > 0 {
		return namedList(named, Value)
	}
	if len(s) > 2*maxLooked { // the middle is lost anyhow, and a value can have megabytes
		s = s[:maxLooked] + s[len(s)-maxLooked:]
	}
	q := Quote(s)
	if page.Width(q) <= maxShownValue {
		return q
	}
	keep := maxShownValue/2 - 1
	return page.Clip(q, keep) + "…" + page.ClipLeft(q, keep)
}

// Name writes the name of a run, a file or a label; a long one loses its end.
func Name(s string) string {
	return page.Shorten(page.Safe(s), MaxShownName)
}

// QuotedName gives the name of a block as its file has it, with quotes; a long one is cut.
func QuotedName(s string) string {
	return `"` + page.Shorten(escaped(s), MaxShownName) + `"`
}

// MaxShownName is how many columns of a name are shown.
const MaxShownName = 60

// Plain gives a value of the resource as it is, for programs; of several resources each has its name before it, and quotes.
func Plain(s string) string {
	named := engine.NamedValues(s)
	if len(named) == 0 {
		return s
	}
	return namedList(named, Quote)
}

func namedList(named []engine.NamedValue, format func(string) string) string {
	parts := make([]string, len(named))
	for i, v := range named {
		parts[i] = v.Name + " " + format(v.Value)
	}
	return strings.Join(parts, ", ")
}
