package compile

import (
	"testing"

	"dlock/dsl"
	"dlock/engine"
)

// Every setting has a place in a program, and is read there as it was set.
func TestSettingsLand(t *testing.T) {
	for i, name := range dsl.SettingNames() {
		if int32(i) == setProfile {
			continue // a program has the settings of its profile, not its name
		}
		rule := dsl.RuleOfSetting(name)
		for _, word := range rule.Words {
			want := Value{Name: name, Word: word}
			switch word {
			case "number":
				want = Value{Name: name, N: 7}
			case "text":
				want = Value{Name: name, Word: "x", Str: true}
			case "majority":
				continue // the program has the number
			}
			var s engine.Settings
			Set(&s, want)
			if got := SettingsOf(&s)[i]; got != want {
				t.Errorf("%v is read as %v", want, got)
			}
		}
		if rule.Needs != "" && len(dsl.SettingWords(rule.Needs)) < 2 {
			t.Errorf("%s needs %s, which is always there", name, rule.Needs)
		}
	}
}

// A run without settings has each at its default, and knows it.
func TestDefaults(t *testing.T) {
	b := unit(t, "at 1 A acquire ttl 5\n").Plans[0].Binder()
	prog, _ := b.Bind(nil)
	for i, v := range b.Settings() {
		if v.AtDefault(5) == (v.Name == "horizon") {
			t.Errorf("%v: at its default %v", v, v.AtDefault(5))
		}
		if got := SettingsOf(&prog.Settings)[i]; got != v {
			t.Errorf("%v is %v in the program", v, got)
		}
	}
}
