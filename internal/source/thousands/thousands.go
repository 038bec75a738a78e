// Package thousands finds numbers written with thousands separators in text where a comma separates values.
package thousands

import (
	"strconv"
	"strings"
)

// Verdict says how likely it is that commas separate thousands.
type Verdict uint8

// The verdicts.
const (
	List     Verdict = iota // an ordinary list: 100,200
	Doubtful                // a valid list that looks more like one number: 1,500
	Certain                 // makes no sense as a list: 60,000 or 100..2,500
)

// Number is a run of digits followed by groups of a comma and three digits.
type Number struct {
	Offset  int
	Text    string
	Verdict Verdict
}

// Plain returns the text as one number.
func (n Number) Plain() string { return strings.ReplaceAll(n.Text, ",", "") }

// Spaced returns the text as an unmistakable list.
func (n Number) Spaced() string { return strings.ReplaceAll(n.Text, ",", ", ") }

// Find returns everything in text that has the shape of a number with thousands separators.
func Find(text string) []Number {
	var found []Number
	for i := 0; i < len(text); i++ {
		if i > 0 && isNameByte(text[i-1]) {
			continue
		}
		head := digits(text[i:])
		if head == "" {
			continue
		}
		end := i + len(head)
		for end < len(text) && text[end] == ',' && len(digits(text[end+1:])) == groupSize {
			end += 1 + groupSize
		}
		if end > i+len(head) {
			found = append(found, Number{i, text[i:end], judge(text[:i], text[i:end], text[end:])})
		}
		i = end
	}
	return found
}

const (
	groupSize = 3
	// steepest is the largest ratio of neighbours that is usual in a list: 10,100.
	steepest = 10
)

func judge(before, number, after string) Verdict {
	groups := strings.Split(number, ",")
	head, last := groups[0], groups[len(groups)-1]
	if head == "0" || head[0] == '0' && len(head) == groupSize { // 0,100 and the padded list 010,020
		return List
	}
	if strings.Contains(number, ",0") {
		return Certain
	}
	if len(head) > groupSize {
		return List
	}
	left, endsRange := strings.CutSuffix(strings.TrimRight(before, " \t"), "..")
	right, startsRange := strings.CutPrefix(strings.TrimLeft(after, " \t"), "..")
	lo, hasLo := lastValue(left)
	hi, hasHi := firstValue(right)
	previous, _ := lastValue(strings.TrimSuffix(before, ","))
	switch {
	case endsRange && hasLo && lo > value(head), startsRange && hasHi && value(last) > hi: // as a list, it has an empty range
		return Certain
	case endsRange && startsRange: // 1..5,100..105
		return List
	case endsRange, strings.HasSuffix(before, ", "), strings.HasPrefix(after, ", "):
		return Doubtful
	case strings.HasSuffix(before, ",") && previous < value(head): // 1,2,500
		return List
	case !usualNeighbours(value(head), value(groups[1])):
		return Doubtful
	}
	return List
}

// usualNeighbours reports whether b, which has three digits, often follows a in a list. 90,500 is more often one number.
func usualNeighbours(a, b int) bool {
	const threeDigits = 100
	return b <= steepest*a && (a >= threeDigits || b == threeDigits || b%a == 0)
}

// lastValue returns the number that ends s, unless it is only part of a name or a formula.
func lastValue(s string) (int, bool) {
	s = strings.TrimRight(s, " \t")
	rest := strings.TrimRight(s, "0123456789")
	if rest == s || rest != "" && isNameByte(rest[len(rest)-1]) {
		return 0, false
	}
	op := strings.TrimRight(rest, " \t")
	return value(s[len(rest):]), op == "" || !isOperator(op[len(op)-1])
}

// firstValue returns the number that starts s, unless it is only part of a formula.
func firstValue(s string) (int, bool) {
	s = strings.TrimLeft(s, " \t")
	n := digits(s)
	op := strings.TrimLeft(s[len(n):], " \t")
	return value(n), n != "" && (op == "" || !isOperator(op[0]))
}

func digits(s string) string {
	n := 0
	for n < len(s) && '0' <= s[n] && s[n] <= '9' {
		n++
	}
	return s[:n]
}

func value(s string) int {
	n, _ := strconv.Atoi(s) // on overflow the largest int, which compares correctly
	return n
}

func isOperator(c byte) bool { return strings.IndexByte("+-*/%", c) >= 0 }

func isNameByte(c byte) bool {
	return c == '_' || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9'
}
