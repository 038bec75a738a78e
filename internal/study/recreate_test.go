package study_test

import (
	"testing"

	"dlock/internal/testutil/reporttest"
)

func TestRecreateLeavesOneOrderedTokenOnAllLeases(t *testing.T) {
	for _, revoked := range []string{"s1", "s2", "s3", "s1 s3"} {
		for _, suffix := range []string{"", "arrives +2 at s1", "arrives +2 at s3", "arrives +2 at s3 reply +3"} {
			source := "servers 3\ntokens ordered\nat 0 A acquire ttl 9\nat 1 " + revoked + " revoke\nat 2 A renew ttl 9 recreate " + suffix + "\n"
			rec := reporttest.Studied(t, source).Items[0].Run.Record
			for _, l := range rec.Leases {
				if l.End.Tick > 9 && l.Token != rec.Tokens[0] {
					t.Errorf("s%d has token %d and A has %d after\n%s", l.Server+1, l.Token, rec.Tokens[0], source)
				}
			}
		}
	}
}
