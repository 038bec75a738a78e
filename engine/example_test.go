package engine_test

import (
	"fmt"
	"log"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
)

func ExampleRun() {
	const text = `
at 0 A acquire ttl 10
at 4 B acquire ttl 10 retry every 6
`
	script, diagnostics := dsl.Parse("job.dlk", []byte(text))
	if diagnostics.HasErrors() {
		log.Fatal(diagnostics)
	}
	unit, diagnostics := compile.Compile(script, nil)
	if diagnostics.HasErrors() {
		log.Fatal(diagnostics)
	}
	program, _ := unit.Plans[0].Binder().Bind(nil) // Compile has checked its values

	for _, e := range engine.Run(program).Events {
		fmt.Println(e.At.Tick, program.Clients[e.Client], e.Verb, e.Outcome)
	}
	// Output:
	// 0 A acquire granted
	// 4 B acquire waiting
	// 10 B acquire granted
}
