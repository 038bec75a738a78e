package adapter

import (
	"slices"
	"strings"
	"testing"
	"time"
)

const greeting = `{"id":1,"protocol":1,"library":"fake 1.0","capabilities":["tokens"]}` + "\n"

// decodeAll reads text as the output of a client that was sent hello, acquire and release.
func decodeAll(text string) (got []Message, err error) {
	d := decoder{pending: map[int]string{}}
	for _, op := range []string{"hello", "acquire", "release"} {
		d.expect(op)
	}
	err = d.read(strings.NewReader(text), func(m Message) {
		m.At = time.Time{}
		got = append(got, m)
	})
	return got, err
}

const goodOutput = greeting + "\r\n" + `{"id":3,"outcome":"unknown","detail":"a\nb","token":null,"extra":[]}
{"event":"lost","lock":"x"}
{"id":2,"outcome":"granted","token":"9007199254740993"}`

var badOutputs = map[string]string{
	"ready\x1b[0m":                        "logs belong on stderr",
	`12`:                                  "not a JSON object",
	`null`:                                `neither "id" nor "event"`,
	`{"id":"1"}`:                          `expected an integer in "id"`,
	`{"id":1}`:                            `without "protocol": 1`,
	`{"id":1,"protocol":2}`:               "speaks protocol 2",
	`{"event":"lost"}`:                    "before it answered hello",
	greeting + greeting:                   "id 1 twice",
	greeting + `{"id":9}`:                 "which no request has",
	greeting + `{"event":"found"}`:        `other than "lost"`,
	greeting + `{"id":2,"outcome":"yes"}`: "granted, denied, unknown, unsupported",
	greeting + `{"id":2,"outcome":"granted"}`:            `without an integer "token"`,
	greeting + `{"id":2,"outcome":"granted","token":-1}`: `without an integer "token"`,
}

func TestDecode(t *testing.T) {
	got, err := decodeAll(goodOutput)
	want := []Message{{ID: 1}, {ID: 3, Outcome: "unknown", Detail: "a b"}, {Event: "lost", Lock: "x"}, {ID: 2, Outcome: "granted", Token: 1<<53 + 1}}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %+v, %v; want %+v", got, err, want)
	}
	for text, want := range badOutputs {
		_, err := decodeAll(text)
		wantError(t, err, want)
	}
}

func TestTokenNeedsTheCapability(t *testing.T) {
	got, err := decodeAll(`{"id":1,"protocol":1}` + "\n" + `{"id":2,"outcome":"granted","token":7}`)
	if err != nil || got[1].Token != 0 {
		t.Errorf("got %+v, %v", got, err)
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(goodOutput)
	for text := range badOutputs {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		got, err := decodeAll(text)
		if err != nil && (len(err.Error()) > 1000 || err.Error() != printable(err.Error())) {
			t.Errorf("unreadable error %q", err)
		}
		open := map[int]bool{1: true, 2: true, 3: true}
		for _, m := range got {
			if m.Event != "lost" && !open[m.ID] || m.Token < 0 {
				t.Errorf("delivered %+v", m)
			}
			delete(open, m.ID)
		}
	})
}
