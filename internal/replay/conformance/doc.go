// Package conformance has the tests and benchmarks that replay scenarios/conformance on real libraries and servers.
// They run in real time, so .ci/replay runs them apart from other packages.
package conformance
