// Package override parses NAME=VALUE overrides and checks them against a script.
package override

import (
	"fmt"
	"slices"
	"strings"

	"dlock/dsl/compile"
)

// AsIs names the configuration that changes nothing.
const AsIs = "as-is"

// MaxConfigurations bounds what is put beside each other: more columns than this nobody reads, and no page holds.
const MaxConfigurations = 64

// Parse reads NAME=VALUE.
func Parse(s string) (compile.Override, error) {
	name, value, found := strings.Cut(s, "=")
	name, value = strings.TrimSpace(name), strings.TrimSpace(value)
	if !found || name == "" || value == "" && name != "initial" {
		return compile.Override{}, fmt.Errorf("%q is not NAME=VALUE", s)
	}
	return compile.Override{Name: name, Value: value}, nil
}

// Unique refuses a configuration that says two things about one name.
func Unique(list []compile.Override) error {
	for i, one := range list {
		if slices.ContainsFunc(list[:i], func(p compile.Override) bool { return p.Name == one.Name }) {
			return fmt.Errorf("%s is set twice", one.Name)
		}
	}
	return nil
}

// Split splits a configuration at its commas. A name that it begins with stays whole, and so does a text in quotes:
// both may hold commas of their own.
func Split(text string, names []string) []string {
	first := ""
	for _, n := range names {
		if len(n) > len(first) && (text == n || strings.HasPrefix(text, n+",")) {
			first = n
		}
	}
	var parts []string
	if first != "" {
		if parts = append(parts, first); text == first {
			return parts
		}
		text = text[len(first)+1:]
	}
	quoted, from := false, 0
	for i, c := range text {
		switch {
		case c == '"':
			quoted = !quoted
		case c == ',' && !quoted:
			parts = append(parts, text[from:i])
			from = i + 1
		}
	}
	return append(parts, text[from:])
}
