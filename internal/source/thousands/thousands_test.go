package thousands

import "testing"

func TestVerdicts(t *testing.T) {
	for want, texts := range map[Verdict][]string{
		List: {"100,200", "50,100,150", "0,100", "1,10,100,1000", "10,100", "010,020", "1,2,500", "1000,500", "1..5,100..105", "1, 500",
			"W1,000", "1,2", "1,0", "50,100..2*n", "30,100", "64,128", "60,120,300", "250,600"},
		Doubtful: {"1,500", "45,500", "90,500", "60,250", "45,123", "1..2,500", "500,1,500", "1,234,567", "500, 90,500", "-100..2,500", "n - 9..2,500"},
		Certain:  {"45,000", "1..60,000", "1,050", "1,500,000", "500,1,000", "100..2,500", "1,500..2,500", "-1,000", "0..9000:1,000", "1,00,000"},
	} {
		for _, text := range texts {
			got := List
			for _, n := range Find(text) {
				got = max(got, n.Verdict)
			}
			if got != want {
				t.Errorf("%s: verdict %d, want %d", text, got, want)
			}
		}
	}
}

func FuzzFind(f *testing.F) {
	f.Add("any 1,500..60,000, 7")
	f.Fuzz(func(t *testing.T, text string) {
		for _, n := range Find(text) {
			if text[n.Offset:n.Offset+len(n.Text)] != n.Text || digits(n.Plain()) != n.Plain() {
				t.Errorf("%q: found %+v", text, n)
			}
		}
	})
}
