package search_test

import (
	"context"
	"errors"
	"fmt"
	"math/big"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"dlock/dsl"
	"dlock/internal/study"
	"dlock/internal/study/search"
	"dlock/internal/testutil/effort"
)

// word is a part of the language, by where it goes in a family. "|" separates alternatives, # is a small number, % a tick and @ the client.
type word struct{ setting, acquire, step, line string }

const (
	sessionWord = iota
	queueWord
)

var words = []word{
	sessionWord: {step: "keepalive stop|disconnect|read", line: "at % @ keepalive|at % @ connect ttl #|at % @ disconnect arrives +#|"},
	queueWord:   {setting: "queue-grace #|"},
	{setting: "judge observed"},
	{setting: "judge caller|judge caller-ttl"},
	{setting: "permits 2"},
	{acquire: "shared"},
	{acquire: "shared", setting: "upgrade on", step: "ACQUIRE"},
	{acquire: "steal"},
	{acquire: "reply +4 give up +#|arrives +2 give up +#"},
	{acquire: "tries #"},
	{acquire: "watchdog every #", step: "watchdog stop|read"},
	{acquire: "reply lost|reply +#|arrives +#|arrives +1 reply +#"},
	{acquire: `as "A"`, step: `release as "A"|check as "B"|read`},
	{line: "at % @ restart"},
	{line: "at % @ crash"},
	{line: "at % cut @|at # cut @\nat 7 heal @"},
	{line: "at % s1 restart|at % s1 restart empty|at # s1 crash\nat 8 s1 restart|at % s1 revoke"},
	{line: "at % @ clock rate 2|at % s1 clock -3|at % s1 clock rate 1/2|at % s1 clock +3"},
	{step: "pause for %"},
	{step: "release when taken {\n+1 write \"t\"\n}|renew ttl # recreate|check reply +#|assume"},
	{step: `append "@" if valid|do "mail" guard lock`},
	{setting: "reentrant on|reentrant counted", step: "ACQUIRE"},
	{setting: "fencing on|fencing strict|fencing on\nfence-at grant"},
	{setting: "lock-delay #|lock-delay #\ndelay-after disconnect"},
	{setting: "owner-check off"},
	{setting: "validity on|drift-percent 30|timeout-percent 30"},
	{setting: "handback everywhere|handback off"},
	{setting: "renew-deadline ttl|renew-deadline early|renew-deadline late|renew-deadline #"},
	{setting: "loss-notice watch|loss-notice watch|loss-notice silent|loss-notice deadline"},
	{setting: "renew-overdue send|renew-retry 1", step: "pause for %"},
	{setting: "ttl-factor 2"},
	{setting: "restart-leases renewed|restart-leases dropped", line: "at % s1 restart|at # s1 crash\nat 8 s1 restart"},
	{setting: "crash-closes on", line: "at % @ crash|at % @ restart"},
	{setting: "deadlock-check #|deadlock-check on", step: "ACQUIRE"},
}

type wordWriter struct {
	fileWriter
	chosen []int
}

func (w *wordWriter) pick(alternatives string) string {
	return w.oneOf(strings.Split(alternatives, "|")...)
}

func (w *wordWriter) numbers(text string) string {
	for strings.ContainsAny(text, "#%") {
		text = strings.Replace(strings.Replace(text, "#", fmt.Sprint(1+w.IntN(3)), 1), "%", fmt.Sprint(2+w.IntN(8)), 1)
	}
	return text
}

func (w *wordWriter) client() string {
	lines, acquire, suffixes, steps := "", "acquire ttl %", "", []string{w.pick(`read|append "@"`), `append "@"`}
	if slices.Contains(w.chosen, sessionWord) {
		lines = "at 0 @ connect ttl %" + w.pick(" keepalive every #| keepalive every 3| keepalive every 4|") + w.pick(`||||| as "A"| reply +#`) + "\n"
		acquire = w.oneOf("acquire", "acquire", "acquire", acquire)
	}
	if slices.Contains(w.chosen, queueWord) && w.IntN(5) > 0 {
		acquire += w.pick(" wait| wait| wait until +%| wait every %")
	} else {
		acquire += w.pick(" retry every 3| retry every #| retry every 4|")
	}
	for _, i := range w.chosen {
		if w.IntN(3) > 0 {
			suffixes, lines = suffixes+" "+w.pick(words[i].acquire), lines+w.pick(words[i].line)+"\n"
			steps = slices.Insert(steps, w.IntN(len(steps)), strings.ReplaceAll(w.pick(words[i].step), "ACQUIRE", acquire))
		}
	}
	lines += fmt.Sprintf("at %s @ %s%s {\n", w.pick("any 0..2|any 1..4 step 3|#"), acquire, suffixes)
	offset := w.IntN(2)
	for _, step := range append(steps, w.pick("release|release|")) {
		if step != "" {
			lines += fmt.Sprintf("+%d %s\n", offset, step)
			offset += (w.IntN(4) + 1) / 2
		}
	}
	return w.numbers(lines + w.pick("}|}|}|}|} when lost {\n+0 write \"@\"\n}|} when denied {\n+# write \"@\"\n}") + "\n")
}

// wordFile returns a short, contended family with the pair of words that the seed selects, or nil if the language forbids that pair.
func wordFile(seed uint64) (*dsl.Script, string) {
	rng, n := rand.New(rand.NewPCG(seed, 7)), uint64(len(words))
	for range 40 {
		w := &wordWriter{fileWriter: fileWriter{Rand: rng}, chosen: []int{int(seed % n), int(seed / n % n)}}
		for _, extra := range []int{sessionWord, queueWord, w.IntN(len(words)), w.IntN(len(words))} {
			if w.IntN(2) == 0 {
				w.chosen = append(w.chosen, extra)
			}
		}
		slices.Sort(w.chosen)
		w.chosen = slices.Compact(w.chosen)
		w.add("%s\nhorizon %d\n", w.pick("servers 1|servers 1|servers 3\ntokens ordered"), 5+w.IntN(14))
		for _, i := range w.chosen {
			if w.add("%s\n", w.numbers(w.pick(words[i].setting))); i == queueWord {
				w.add("waiting queue\n")
			}
		}
		client := w.client()
		for _, name := range []string{"A", "B", "C"}[:2+w.IntN(2)] {
			if w.WriteString(strings.ReplaceAll(client, "@", name)); w.IntN(2) == 0 {
				client = w.client()
			}
		}
		w.add("explore \"all\" {\n%s\n}\n", w.pick("|ties any"))
		if script, ds := dsl.Parse("words.dlk", []byte(w.String())); !ds.HasErrors() {
			if st, _ := study.New(script, nil); st != nil {
				return script, w.String()
			}
		}
	}
	return nil, ""
}

// explored returns an explore block's counts and smallest members as text.
func explored(script *dsl.Script, o study.Options) string {
	st, _ := study.New(script, nil)
	f, err := st.Do(context.Background(), o)
	if err != nil {
		return err.Error()
	}
	e, lines := f.Items[0].Explore, []string{}
	member := func(w *study.Witness) (order []any) {
		for _, event := range w.Run.Record.Events {
			order = append(order, event.Line)
		}
		return append(order, w.Choices)
	}
	for _, c := range e.Classes {
		lines = append(lines, fmt.Sprintf("%013b %q %v %v", c.Broken, c.Final, c.Members, member(c.Witness)))
	}
	for _, w := range e.Smallest {
		lines = append(lines, fmt.Sprint(w.Law, w.Harm, member(&w)))
	}
	return strings.Join(lines, "\n")
}

// Small families are compared with enumeration. The others have too many orders for that, and are counted again without reductions.
func TestEachPairOfWordsAgreesWithBrute(t *testing.T) {
	t.Parallel()
	files, enumerated, recounted := max(effort.Of(12_000), len(words)*len(words)), 0, 0
	seeds := []uint64{26580} // a timer's grant makes beliefs irrelevant at a fork
	for seed := range uint64(files) {
		seeds = append(seeds, seed)
	}
	for _, seed := range seeds {
		script, text := wordFile(seed)
		if script == nil {
			continue
		}
		plan, _ := planOf(t, text)
		choice := make([]int64, len(plan.Family().Holes()))
		plan.Family().Slice(0, choice)
		p, _ := plan.Binder().BindSlice(choice)
		classes, err := search.Classes(p, true, 1+int(seed%3))
		if errors.Is(err, search.ErrLimit) || errors.Is(err, search.ErrTrait) && search.ObstacleOf(p).What == "" {
			continue
		}
		members := new(big.Int)
		for _, c := range classes {
			members.Add(members, c.Members)
		}
		got := fmt.Sprint(classes, err)
		var want string
		if err == nil && members.Cmp(big.NewInt(600)) <= 0 {
			got = explored(script, study.Options{Limit: 20_000})
			want = explored(script, study.Options{Limit: 20_000, Brute: true})
			enumerated++
		} else if classes, err = search.Classes(p, false, 1); errors.Is(err, search.ErrLimit) {
			continue
		} else {
			want = fmt.Sprint(classes, nil)
			recounted++
		}
		if got != want {
			t.Errorf("seed %d: got\n%s\nwant\n%s\n%s", seed, got, want, text)
		}
	}
	t.Logf("of %d families, %d were compared with enumeration and %d with an unreduced search", files, enumerated, recounted)
	if enumerated < files/3 || enumerated+recounted < files*8/10 {
		t.Error("too few families were compared")
	}
}
