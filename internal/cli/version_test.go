package cli

import (
	"runtime"
	"runtime/debug"
	"strings"
	"testing"
)

func TestVersionIsTrue(t *testing.T) {
	built := func(name string, settings ...string) *debug.BuildInfo {
		b := &debug.BuildInfo{Main: debug.Module{Path: "dlock", Version: name}}
		for i := 0; i < len(settings); i += 2 {
			b.Settings = append(b.Settings, debug.BuildSetting{Key: settings[i], Value: settings[i+1]})
		}
		return b
	}
	const hash, time = "0123456789abcdef0123456789abcdef01234567", "2026-03-04T05:06:07Z"
	tests := []struct {
		info *debug.BuildInfo
		want string
	}{
		{nil, nextVersion + "-dev (built without version control)"},
		{built("(devel)"), nextVersion + "-dev (built without version control)"},
		{built("v1.2.3"), "v1.2.3"},
		{built("v0.0.0-20260304050607-0123456789ab"), "v0.0.0-20260304050607-0123456789ab"},
		{built("v1.2.3", "vcs.revision", hash, "vcs.time", time, "vcs.modified", "false"), "v1.2.3 (commit 0123456789ab of 2026-03-04)"},
		{built("v0.0.0-20260304050607-0123456789ab", "vcs.revision", hash, "vcs.time", time), nextVersion + "-dev (commit 0123456789ab of 2026-03-04)"},
		{built("v1.2.3+dirty", "vcs.revision", hash, "vcs.time", time, "vcs.modified", "true"),
			nextVersion + "-dev (commit 0123456789ab of 2026-03-04, changed since)"},
		{built("v1.3.0-rc.1", "vcs.revision", hash), "v1.3.0-rc.1 (commit 0123456789ab)"},
		{built("(devel)", "vcs.revision", "abc"), nextVersion + "-dev (commit abc)"},
	}
	for _, tt := range tests {
		if got := version(tt.info); got != tt.want {
			t.Errorf("version of %+v is %q, want %q", tt.info, got, tt.want)
		}
	}
	for _, args := range [][]string{{"version"}, {"--version"}} {
		code, out, err := invoke(t, args...)
		if code != 0 || err != "" || !strings.HasPrefix(out, "dlock v") || !strings.HasSuffix(out, " "+runtime.Version()+" "+runtime.GOOS+"/"+runtime.GOARCH+"\n") {
			t.Errorf("dlock %q ends with %d, prints %q and says %q", args, code, out, err)
		}
	}
}
