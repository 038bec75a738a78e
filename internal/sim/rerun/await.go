package rerun

import (
	"context"
	"fmt"
	"runtime/debug"
)

// Await returns the result of f, or the context's error as soon as the context ends. The parser and the engine take no context, and on
// the largest files one call takes longer than a user should wait after Ctrl-C. An abandoned f runs on, so it must write nothing that
// the caller still reads. A panic in f is raised again in the caller.
func Await[T any](ctx context.Context, f func() T) (T, error) {
	var none T
	if err := ctx.Err(); err != nil {
		return none, err
	}
	done, panicked := make(chan T, 1), make(chan string, 1)
	go func() {
		defer func() {
			if v := recover(); v != nil {
				panicked <- fmt.Sprintf("%v\n\n%s", v, debug.Stack())
			}
		}()
		done <- f()
	}()
	select {
	case result := <-done:
		return result, nil
	case v := <-panicked:
		panic(v)
	case <-ctx.Done():
		return none, ctx.Err()
	}
}
