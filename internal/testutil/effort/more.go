//go:build long && !full

package effort

const share = 8
