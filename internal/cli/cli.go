// Package cli is the command line: flags, files, streams, colours and exit codes. It knows no rule of the language, of
// the world or of a law; it hands files to study, what comes back to report, and transcripts to golden.
package cli

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/signal"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"

	"dlock/internal/source/display"
	"dlock/internal/study"
)

// status is how a command ended. The numbers are the exit codes; where several files end differently, the one that
// weighs most counts.
type status int

const (
	ok           status = 0 // as claimed
	refuted      status = 1 // a claim failed or is vacuous, a golden differs, a format check fails, nothing to test
	unusable     status = 2 // usage, an unreadable file, a script with errors
	inconclusive status = 3 // a limit was reached, or it was interrupted
	broken       status = 4 // a fault of dlock's own
)

// weight orders statuses: what is known for certain outweighs what could not be found out.
func (s status) weight() int {
	return slices.Index([]status{ok, inconclusive, refuted, unusable, broken}, s)
}

// Streams is the process as the command line sees it. In, Out and Err that are files are asked whether they are terminals.
type Streams struct {
	In  io.Reader
	Out io.Writer
	Err io.Writer
	Env func(name string) (string, bool) // os.LookupEnv
}

// app is one invocation.
type app struct {
	in       io.Reader
	out, err *sink
	buffered *bufio.Writer // over out
	env      func(string) (string, bool)
	outFile  *os.File // nil if standard output is no file
	errFile  *os.File
	colour   string // --color
	columns  int    // --width; 0 if it was not given
	version  bool   // --version
	full     bool   // --full
	told     told
	faults   []*study.File   // scripts that have diagnostics, with these; whoever prints JSON takes them
	refusals []*study.NotRun // those that were reported

	status    *statusLine // nil unless standard error is a terminal
	attention attention
	stays     bool // the command goes on until an interrupt, which is then no fault

	mu    sync.Mutex
	worst status
	left  []string // what was named as left behind
}

// told counts the diagnostics that were shown.
type told struct{ errors, warnings int }

// Main runs one command line, without the program's name, and gives the exit code. It writes to the streams only, and
// never panics: a fault of dlock's own is told in a few lines and is exit code 4.
func Main(args []string, s Streams) (code int) {
	a := newApp(s)
	defer func() {
		if fault := recover(); fault != nil {
			a.blame(fault, debug.Stack())
		}
		code = int(a.close())
	}()
	// Whoever reads the output may leave before its end (`dlock run … | head`): that is no fault, and must not kill the
	// process between two renames.
	signal.Ignore(syscall.SIGPIPE)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop) // a second interrupt kills

	root, args := a.root(args)
	root.SetArgs(args)
	if a.finish(ctx, root.ExecuteContext) && ctx.Err() != nil && a.worst == ok && !a.stays {
		a.fail(ctx.Err()) // the command did not look up: it may have come to its end, and says nothing of the interrupt
	}
	return code
}

func newApp(s Streams) *app {
	a := &app{in: s.In, out: &sink{w: s.Out}, err: &sink{w: s.Err}, env: s.Env}
	a.buffered = bufio.NewWriterSize(a.out, 1<<16)
	a.outFile, _ = s.Out.(*os.File)
	a.errFile, _ = s.Err.(*os.File)
	if isTerminal(a.errFile) {
		a.status = &statusLine{out: &sink{w: a.errFile}, columns: a.width(a.errFile)}
		a.err.status = a.status
		if isTerminal(a.outFile) {
			a.out.status = a.status
		}
	}
	return a
}

// end notes how a part of the command ended.
func (a *app) end(s status) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if s.weight() > a.worst.weight() {
		a.worst = s
	}
}

// close flushes the output and tells what could not be written.
func (a *app) close() status {
	if a.out.silent.Load() {
		a.mu.Lock()
		defer a.mu.Unlock()
		return a.worst
	}
	a.flush()
	if err := a.out.err; err != nil && !errors.Is(err, syscall.EPIPE) && !errors.Is(err, io.ErrClosedPipe) {
		a.fail(fmt.Errorf("cannot write the output: %w", err))
	}
	return a.worst
}

// flush is called before anything goes to standard error, so that the two keep their order on a terminal.
func (a *app) flush() {
	if err := a.buffered.Flush(); err != nil {
		a.buffered.Reset(io.Discard)
	}
}

// ended is an error that also says how the command ended; any other error is unusable.
type ended struct {
	status status
	err    error
}

func (e ended) Error() string { return e.err.Error() }
func (e ended) Unwrap() error { return e.err }

// failf makes an error that ends with the given status.
func failf(s status, format string, args ...any) error { return ended{s, fmt.Errorf(format, args...)} }

// cutShort is what an interrupted command says last, unless it knows more.
const cutShort = "interrupted; what is unfinished is not shown"

// fail prints an error, the one place where that is done, and notes its status.
func (a *app) fail(err error) {
	var e ended
	var fault *study.FaultError
	switch {
	case errors.As(err, &e):
		a.end(e.status)
	case errors.As(err, &fault):
		a.blame(fault.Value, fault.Stack)
		return
	case errors.Is(err, context.Canceled):
		a.end(inconclusive)
		err = errors.New(cutShort)
	default:
		a.end(unusable)
	}
	a.eprintf("dlock: %s\n", display.Text(message(err)))
}

// message words an error; one of the operating system's is said shortly.
func message(err error) string {
	var p *fs.PathError
	if errors.As(err, &p) && errors.Is(err, p) && err.Error() == p.Error() {
		return fmt.Sprintf("%s: %v", display.Path(p.Path), display.Cause(p))
	}
	return err.Error()
}

// blame reports a panic.
func (a *app) blame(fault any, stack []byte) {
	a.end(broken)
	a.eprintf("dlock: a fault of dlock's own, not of your script: %s\n"+
		"Please report it together with the script and this command line.\n\n%s", display.Text(fmt.Sprint(fault)), stack)
}

// sink is a stream that swallows everything after its first error, so that printing needs no checks; the error is told
// at the end.
type sink struct {
	mu     sync.Mutex
	w      io.Writer
	err    error
	status *statusLine // nil unless it shares the screen
	silent atomic.Bool // the command was left behind, and has nothing more to say
}

func (s *sink) Write(p []byte) (int, error) {
	if s.silent.Load() {
		return len(p), nil
	}
	s.status.yield()
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.err == nil {
		_, s.err = s.w.Write(p)
	}
	return len(p), nil
}

// printf writes to standard output.
func (a *app) printf(format string, args ...any) { fmt.Fprintf(a.buffered, format, args...) }

// eprintf writes to standard error, after any pending output.
func (a *app) eprintf(format string, args ...any) {
	a.flush()
	fmt.Fprintf(a.err, format, args...)
}
