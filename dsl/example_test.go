package dsl_test

import (
	"fmt"

	"dlock/dsl"
)

func ExampleParse() {
	script, _ := dsl.Parse("job.dlk", []byte("at 0 A acquire ttl 10\nat 12 B acquire ttl 10\n"))
	fmt.Println(script.Clients, len(script.Steps))

	_, diagnostics := dsl.Parse("job.dlk", []byte("at 0 A aquire ttl 10\n"))
	fix, _ := diagnostics[0].Fix()
	fmt.Println(diagnostics[0].Severity, "in column", diagnostics[0].Span.Start.Col, "fixed by", fix)
	// Output:
	// [A B] 2
	// error in column 8 fixed by acquire
}
