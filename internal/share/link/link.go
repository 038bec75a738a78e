// Package link keeps a schedule in the part of an address behind its "#". No server sees that part, so a link needs none, and it
// can be read as long as there is a copy of it.
//
// The first number is the version. Version 1 is
//
//	#1.TEXT&t=12&run=NAME
//
// where TEXT is the file's text, compressed (RFC 1951) and written in the letters of RFC 4648, section 5, without padding. NAME is
// written in the same letters. What follows an & is optional; a reader passes over what it does not know.
package link

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode/utf8"

	"dlock/dsl"
)

// MaxText is how many bytes a schedule in a link may have: as many as a file.
const MaxText = dsl.MaxFileSize

// Text that cannot be compressed grows by a few bytes in each block. No larger link can hold a schedule.
const (
	maxPacked = MaxText + MaxText/1000 + 100
	// MaxLength is how many characters a link may have.
	MaxLength = maxPacked*4/3 + 2000
)

// NoTick says that a link leads to the schedule, and to no moment of it.
const NoTick = -1

// Link is what a link holds.
type Link struct {
	Text []byte // of the schedule, byte for byte
	Tick int64  // the moment to show, or NoTick
	Run  string // the run to show; "" for the first one
}

// letters is strict: a link that was damaged by one letter should rather be refused than read wrongly.
var letters = base64.RawURLEncoding.Strict()

// String writes a link, from its "#" on. A text of more than MaxText bytes has none: Read would refuse it.
func (l Link) String() string {
	var packed bytes.Buffer
	w, err := flate.NewWriter(&packed, flate.BestCompression)
	if err == nil {
		_, err = w.Write(l.Text)
	}
	if err = errors.Join(err, w.Close()); err != nil {
		panic(err) // a buffer takes everything, and the level is one that there is
	}
	s := "#1." + letters.EncodeToString(packed.Bytes())
	if l.Tick >= 0 {
		s += "&t=" + strconv.FormatInt(l.Tick, 10)
	}
	if l.Run != "" {
		s += "&run=" + letters.EncodeToString([]byte(l.Run))
	}
	return s
}

// ErrNone says that a text is no link.
var ErrNone = errors.New("there is no link in it; a link has #1. and then many letters")

// Read finds the schedule in an address, or in what stands behind its "#". It never holds more than MaxText bytes of text, whatever
// a link claims to be.
func Read(address string) (Link, error) {
	l := Link{Tick: NoTick}
	_, rest, found := strings.Cut(address, "#")
	if !found {
		rest = address
	}
	version, rest, found := strings.Cut(rest, ".")
	if number, err := strconv.ParseUint(version, 10, 16); !found || err != nil || number == 0 {
		return l, ErrNone
	}
	if version != "1" {
		return l, fmt.Errorf("it is of version %s, and this dlock knows version 1: a newer dlock can read it", version)
	}
	if len(rest) > MaxLength {
		return l, fmt.Errorf("it is longer than a link can be (%d characters)", MaxLength)
	}
	text, extras, _ := strings.Cut(rest, "&")
	var err error
	if l.Text, err = unpack(text); err != nil {
		return l, err
	}
	for extra := range strings.SplitSeq(extras, "&") {
		if run, is := strings.CutPrefix(extra, "run="); is {
			if name, err := letters.DecodeString(run); err == nil {
				l.Run = string(name)
			}
		}
		if t, is := strings.CutPrefix(extra, "t="); is {
			if at, err := strconv.ParseUint(t, 10, 63); err == nil {
				l.Tick = int64(at) //nolint:gosec // it has 63 bits
			}
		}
	}
	return l, nil
}

func unpack(text string) ([]byte, error) {
	packed, err := letters.DecodeString(text)
	var odd base64.CorruptInputError
	if errors.As(err, &odd) && int(odd) < len(text) && !isLetter(text[odd]) {
		r, _ := utf8.DecodeRuneInString(text[odd:])
		return nil, fmt.Errorf("the character %q does not belong to a link", string(r))
	}
	if err != nil {
		return nil, errCut
	}
	from := bytes.NewReader(packed)
	r := flate.NewReader(from)
	out, err := io.ReadAll(io.LimitReader(r, MaxText+1))
	switch {
	case len(out) > MaxText:
		return nil, fmt.Errorf("its schedule has more than %d bytes", MaxText)
	case errors.Is(err, io.ErrUnexpectedEOF):
		return nil, errCut
	case err != nil || from.Len() > 0:
		return nil, errors.New("it is damaged: copy it again")
	}
	return out, nil
}

func isLetter(c byte) bool {
	return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '-' || c == '_'
}

var errCut = errors.New("its end is missing: copy the whole link")
