package rerun

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
)

func TestAwaitAbandonsABlockedCall(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if n, err := Await(ctx, func() int { return 7 }); n != 7 || err != nil {
		t.Errorf("got %d, %v", n, err)
	}
	blocked := make(chan int)
	defer close(blocked)
	if _, err := Await(ctx, func() int { cancel(); return <-blocked }); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

func TestAwaitForwardsAPanic(t *testing.T) {
	defer func() {
		if got := fmt.Sprint(recover()); !strings.HasPrefix(got, "boom") {
			t.Errorf("recovered %q", got)
		}
	}()
	_, _ = Await(t.Context(), func() int { panic("boom") })
}
