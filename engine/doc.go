// Package engine simulates lock servers, clients, messages, clocks and resources. It is a pure function from a [Program] to a [Record]:
// it judges nothing, prints nothing and reads no clock, file, random source or map order.
//
// The entry points are [Run], and [Machine.Run] for many programs without allocation. dlock/dsl/compile makes programs, and dlock/audit
// judges records. [World] and the types of its fields are exported for dlock's own tools, such as dlock/engine/walk.
//
// Reading order: program.go and record.go (input and output); machine.go, world.go and queue.go (the event loop); acquire.go, op.go,
// message.go, vote.go, server.go and decide.go (one request); session.go and link.go (sessions); resource.go; pause.go, restart.go,
// fault.go and cut.go (injected faults); remote.go (a real lock in place of the servers).
package engine
