package page

import (
	"strings"
	"testing"
)

func TestHTML(t *testing.T) {
	p := &Page{}
	p.Title(Bold.Say("<script>"))
	p.Heading(Say(`a "b"`))
	p.Section(Dim.Say("c"))
	p.Para(Bad.Say("&amp;"), Say(" d"))
	p.Space()
	p.Draw(Say("  --->"))
	p.Draw(Good.Say("ok"))
	p.Table(">n", "").Cells(Cell{Say("1")}, Cell{Say("</td>"), Good.Say("x")})
	p.Table("").Row(Say("\x1b\u202e"))
	var b strings.Builder
	if err := p.HTML(&b); err != nil {
		t.Fatal(err)
	}
	const want = `<h2><b>&lt;script&gt;</b></h2>
<h3>a &#34;b&#34;</h3>
<h4><span class="dim">c</span></h4>
<p><b class="bad">&amp;amp;</b> d</p>
<pre>  ---&gt;
<b class="good">ok</b>
</pre>
<div class="table"><table>
<thead><tr><th class=r>n<td>
<tbody>
<tr><td class=r>1<td>&lt;/td&gt;<b class="good">x</b>
</table></div>
<div class="table"><table>
<tbody>
<tr><td>\x1b\u202e
</table></div>
`
	if b.String() != want {
		t.Errorf("%s", b.String())
	}
}

func TestALongTableComesInParts(t *testing.T) {
	var p Page
	table := p.Table("head")
	for range 2*longTable + 1 {
		table.Row(Say("cell"))
	}
	var b strings.Builder
	if err := p.HTML(&b); err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]int{`class="table long"`: 3, "<th>head": 3, "<td>cell": 2*longTable + 1} {
		if got := strings.Count(b.String(), text); got != want {
			t.Errorf("%s stands there %d times, want %d", text, got, want)
		}
	}
}
