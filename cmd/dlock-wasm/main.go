//go:build js && wasm

// Command dlock-wasm is the core for a page. It defines the function dlock(text, query, tell), which gives an answer as JSON. During
// a search it calls tell(members, states) very often.
package main

import (
	"context"
	"encoding/json"
	"runtime/debug"
	"syscall/js"

	"dlock/internal/study"
	"dlock/internal/web/play"
)

func main() {
	debug.SetGCPercent(400) // with one thread and a small heap, the usual rate would collect after nearly every key
	js.Global().Set("dlock", js.FuncOf(func(_ js.Value, args []js.Value) any {
		query, progress := args[1], &study.Progress{}
		q := play.Query{Do: query.Get("do").String(), File: query.Get("file").String(), Block: query.Get("block").String(), Progress: progress}
		ctx := &watched{context.Background(), func() {
			p := play.ProgressOf(progress)
			args[2].Invoke(p.Members, p.States)
		}}
		return packed(play.Ask(ctx, []byte(args[0].String()), q))
	}))
	select {}
}

func packed(a *play.Answer) string {
	b, err := json.Marshal(a)
	if err != nil {
		panic(err) // an answer is plain data
	}
	return string(b)
}

// watched is a context that is never done. A worker has one thread, which nobody interrupts: the only moment in which a search can tell
// how far it is, is when it asks whether to stop.
type watched struct {
	context.Context //nolint:containedctx // it is one
	look            func()
}

// Err lets the page know.
func (w *watched) Err() error {
	w.look()
	return nil
}
