package cli

import (
	"errors"
	"fmt"
	"strconv"

	"dlock/dsl"
	"dlock/internal/source/duration"
)

// timeFlag is the value of --at: a tick, or a duration for a file with units.
type timeFlag struct {
	tick *int64
	text string // as given; "" if the flag is absent
	unit int64
}

// String returns the value as given.
func (f *timeFlag) String() string { return f.text }

// Type stands for the flag's value in the help.
func (*timeFlag) Type() string { return "TIME" }

// Set parses a duration, or an integer as other flags do.
func (f *timeFlag) Set(text string) (err error) {
	f.text, f.unit = text, 0
	if *f.tick, err = strconv.ParseInt(text, 0, 64); !errors.Is(err, strconv.ErrSyntax) {
		return err
	}
	*f.tick, f.unit, err = duration.Parse(text)
	switch {
	case errors.Is(err, duration.ErrSyntax):
		return errors.New("it takes a time from 0 on, such as 15, 500ms or 1m30s")
	case err != nil:
		return fmt.Errorf("it is %w", err)
	}
	return nil
}

// check reports a unit that the script does not use, or a missing one.
func (f *timeFlag) check(s *dsl.Script) error {
	if reason, hint := duration.Mismatch(*f.tick, f.unit > 0, s.Millis, s.Millis); f.text != "" && reason != "" {
		return fmt.Errorf("--at cannot be %s: %s; %s", f.text, reason, hint)
	}
	return nil
}
