// Package scenarios holds the example schedules, so that a program that was installed without this repository has them.
package scenarios

import "embed"

// Files are the schedules, under their names in this folder.
//
//go:embed *.dlk conformance/*.dlk explore/*.dlk incidents/*.dlk lesson/*.dlk profiles/*.dlk
var Files embed.FS
