//go:build long

package effort

// Long tells whether the tests that take long are wanted.
const Long = true
