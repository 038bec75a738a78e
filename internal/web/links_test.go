package web

import (
	"encoding/json"
	"os/exec"
	"strings"
	"testing"

	"dlock/internal/share/link"
	"dlock/internal/testutil/effort"
)

// A page and dlock read each other's links.
func TestLinksAreAlike(t *testing.T) {
	effort.Program(t, "node")
	texts := []string{"", "at 0 A read\n", "\ufeff# Ärger\r\n\"日本\" 🔒", strings.Repeat("at 0 A acquire ttl 10\n", 2000), First().Text}
	var links []string
	for i, text := range texts {
		links = append(links, link.Link{Text: []byte(text), Tick: int64(i) - 1, Run: "ä & b?"}.String())
	}
	asked, err := json.Marshal(map[string]any{"texts": texts, "links": links})
	if err != nil {
		t.Fatal(err)
	}
	node := exec.CommandContext(t.Context(), "node", "--input-type=module", "-e", `
		import {readFileSync} from 'node:fs';
		const source = readFileSync('playground/sharing.js', 'utf8');
		const {fromLink, linkOf} = await import('data:text/javascript,' + encodeURIComponent(source));
		const {texts, links} = JSON.parse(readFileSync(0, 'utf8'));
		console.log(JSON.stringify({links: await Promise.all(texts.map((text, i) => linkOf(text, {tick: i - 1, run: 'ä & b?'}))), read: await Promise.all(links.map(fromLink))}));`)
	node.Stdin = strings.NewReader(string(asked))
	out, err := node.Output()
	if err != nil {
		t.Fatal(err)
	}
	var got struct {
		Links []string
		Read  []struct {
			Text, Run string
			Tick      *int64
		}
	}
	if err := json.Unmarshal(out, &got); err != nil {
		t.Fatal(err)
	}
	for i, text := range texts {
		l, err := link.Read(got.Links[i])
		if err != nil || string(l.Text) != text || l.Run != "ä & b?" || l.Tick != int64(i)-1 {
			t.Errorf("dlock reads the page's link of %.40q as %.40q at %d: %v", text, l.Text, l.Tick, err)
		}
		read := got.Read[i]
		if read.Text != text || read.Run != l.Run || (read.Tick == nil) != (i == 0) || i > 0 && *read.Tick != int64(i)-1 {
			t.Errorf("the page reads the link of %.40q as %.40q at %v", text, read.Text, read.Tick)
		}
	}
}
