package lsp

import "testing"

func TestBlockSymbolEndsAtItsBrace(t *testing.T) {
	for _, text := range []string{`run "r" {;at 0 A read;};at 1 B read`, `run "r" {;at 0 A read; } # end;`} {
		a, p := cursor(text)
		result, err := symbols(t.Context(), a, p)
		if got, _ := result.([]symbol); len(got) != 1 || got[0].Range.End.Line != 2 {
			t.Errorf("%s: %+v, %v", text, got, err)
		}
	}
}
