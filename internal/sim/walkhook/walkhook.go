// Package walkhook connects the deprecated methods of engine.Machine to engine/walk, where their code moved. The engine cannot
// import that package, which imports the engine.
package walkhook

// New returns the implementation of those methods. It is set when engine/walk is linked in.
var New func() any
