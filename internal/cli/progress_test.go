package cli

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestProgress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var screen strings.Builder
		a := newApp(Streams{Out: &screen, Err: &screen})
		a.status = &statusLine{out: &sink{w: &screen}, columns: 51}
		a.err.status = a.status
		after := func(d time.Duration, want string) {
			t.Helper()
			time.Sleep(d)
			synctest.Wait()
			a.status.mu.Lock()
			defer a.status.mu.Unlock()
			if got := screen.String(); !strings.HasSuffix(got, want) || want == "" && got != "" {
				t.Errorf("got %q, want it to end with %q", got, want)
			}
			screen.Reset()
		}
		scripts := a.progress("scripts")
		after(progressAfter/2, "")
		after(progressAfter/2, "\r1s  running\x1b[K")
		scripts.at(1, 4)
		after(2*time.Second, "\r3s  1 of 4 scripts (25 %)\x1b[K")

		cells := a.progress("cells of a file with a long name")
		cells.at(5, 10)
		after(progressEvery, "\r3s  1 of 4 scripts (25 %)\x1b[K")
		after(progressAfter, "\r4s  1 of 4 scripts (25 %)  5 of 10 cells of a file\x1b[K")
		cells.stop()

		a.eprintf("a warning\n")
		after(progressAfter/2, "\r\x1b[Ka warning\n")
		after(progressAfter, "\r6s  1 of 4 scripts (25 %)\x1b[K")
		scripts.stop()
		scripts.stop()
		after(time.Minute, "\r\x1b[K")
	})
}

func TestOnlyATerminalShowsProgress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		p := newApp(Streams{Out: &out, Err: &out}).progress("cells")
		p.at(1, 4)
		time.Sleep(time.Minute)
		if p.stop(); out.Len() > 0 {
			t.Errorf("got %q", &out)
		}
	})
}
