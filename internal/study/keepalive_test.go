package study

import (
	"context"
	"fmt"
	"math/big"
	"strings"
	"testing"
)

// Twenty clients connect at 0 and send keepalives at 3, 6, … 30. At 3 another one has two steps, of which the first brings the second.
func TestIndependentKeepalivesMultiplyOnlyTheCount(t *testing.T) {
	const clients = 20
	text := "servers 1\nhorizon 30\nat 3 A acquire ttl 5 {\n+0 read\n}\n"
	for i := range clients {
		text += fmt.Sprintf("at 0 idle%d connect ttl %d keepalive every 3\n", i, 10+i) // no two are symmetric
	}
	f, err := studied(t, text+"explore \"all\" {\nties any\n}\n").Do(context.Background(), Options{Limit: 50})
	if err != nil {
		t.Fatal(err)
	}
	want := new(big.Int).Exp(new(big.Int).MulRange(1, clients), big.NewInt(10), nil)
	want.Mul(want, new(big.Int).MulRange(3, clients+2))
	if e := f.Items[0].Explore; e.Stopped != "" || e.Members.Cmp(want) != 0 {
		t.Errorf("%v members, want %v; %s", e.Members, want, e.Stopped)
	}
	if got := Grouped(want); got != "about 4.08e204" {
		t.Errorf("%v is printed as %q", want, got)
	}
}

func TestAFlatWitnessEndsWithItsLastStep(t *testing.T) {
	f, err := studied(t, "at 0 A connect ttl 9 keepalive every 3\nat any 4..5 A write \"x\"\nexplore \"all\" {\n}\n").Do(context.Background(), Options{})
	if err != nil {
		t.Fatal(err)
	}
	if source := f.Items[0].Explore.Smallest[0].Source; strings.Count(source, "keepalive") != 1 {
		t.Errorf("want only the keepalive at 3:\n%s", source)
	}
}
