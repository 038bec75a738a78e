package audit_test

import (
	"fmt"
	"log"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
)

// From the text of a schedule to the safety laws that it breaks.
func Example() {
	const text = `
at 0  A acquire ttl 10
at 2  A pause for 14
at 12 B acquire ttl 10
at 14 B write "B"
at 16 A write "A"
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

	for _, f := range audit.Judge(engine.Run(program)).Findings {
		if f.Law.Kind() == audit.Safety {
			fmt.Println(f.Law, "by", program.Clients[f.Client], "at", f.T)
		}
	}
	// Output:
	// stale-write by A at 16
	// unlocked-write by A at 16
}
