package compile

import (
	"reflect"
	"slices"
	"strings"
	"sync"

	"dlock/dsl"
	"dlock/engine"
)

// The settings have the first slots, in the order of dsl.SettingNames. These have rules of their own.
var (
	settingNames = dsl.SettingNames()
	numSettings  = int32(len(settingNames))
	setServers   = settingIndex("servers")
	setQuorum    = settingIndex("quorum")
	setPermits   = settingIndex("permits")
	setJudge     = settingIndex("judge")
	setInitial   = settingIndex("initial")
	setHorizon   = settingIndex("horizon")
	setProfile   = settingIndex("profile")
	setWaiting   = settingIndex("waiting")
)

func settingIndex(name string) int32 { return int32(slices.Index(settingNames, name)) }

// landing says where a setting lands: in the fields of engine.Settings whose tag is its name. A setting that is either a
// word or a number has a field for each. A tag with a second word marks a flag for that word, which implies "on".
type landing struct {
	word, number, text int // fields; -1 for none
	words              int // how many it has
	on                 int // which of its words says yes, for a bool
	flag, flagWord     int // the field for one word, and that word; -1 for none
}

var landings = sync.OnceValue(func() []landing {
	names := dsl.SettingNames()
	out := make([]landing, len(names))
	fields := reflect.TypeFor[engine.Settings]()
	for i, name := range names {
		words := slices.DeleteFunc(dsl.SettingWords(name), func(w string) bool { return w == "number" || w == "text" })
		l := landing{word: -1, number: -1, text: -1, words: len(words), on: slices.Index(words, "on"), flag: -1, flagWord: -1}
		for f := range fields.NumField() {
			setting, word, flag := strings.Cut(fields.Field(f).Tag.Get("setting"), " ")
			if setting != name {
				continue
			}
			if flag {
				l.flag, l.flagWord = f, slices.Index(words, word)
				continue
			}
			switch fields.Field(f).Type.Kind() {
			case reflect.Int, reflect.Int64:
				l.number = f
			case reflect.String:
				l.text = f
			default:
				l.word = f
			}
		}
		out[i] = l
	}
	return out
})

// land puts a setting's value into its fields. A number says "on", or else the value after the last word; a word says 0.
func (l *landing) land(into reflect.Value, v int64) {
	word, number := l.words, v
	if l.on >= 0 {
		word = l.on
	}
	if isWord(v) {
		word, number = int(v-firstWord), 0
	}
	if l.number >= 0 {
		into.Field(l.number).SetInt(number)
	}
	if l.flag >= 0 {
		into.Field(l.flag).SetBool(word == l.flagWord)
	}
	if l.word < 0 {
		return
	}
	if f := into.Field(l.word); f.Kind() == reflect.Bool {
		f.SetBool(word == l.on || word == l.flagWord)
	} else {
		f.SetUint(uint64(word))
	}
}

// value reads a setting's value out of its fields.
func (l *landing) value(name string, from reflect.Value) Value {
	if l.text >= 0 {
		return Value{Name: name, Word: from.Field(l.text).String(), Str: true}
	}
	word := -1
	if l.word >= 0 {
		switch f := from.Field(l.word); {
		case f.Kind() != reflect.Bool:
			word = int(f.Uint())
		case f.Bool() && l.flag >= 0 && from.Field(l.flag).Bool():
			word = l.flagWord
		case f.Bool():
			word = l.on
		default:
			word = 1 - l.on
		}
	}
	if word < 0 && l.words > 0 && (l.number < 0 || from.Field(l.number).Int() == 0) {
		word = 0 // a count that is off
	}
	if l.number >= 0 && (word < 0 || word == l.words || word == l.on && from.Field(l.number).Int() != 0) {
		return Value{Name: name, N: from.Field(l.number).Int()}
	}
	return decode(name, firstWord+int64(max(word, 0))) // a program has its profile applied, and no field for it
}

// fixSettings puts every setting into the program that the cells start from.
func (b *Binder) fixSettings() {
	into := reflect.ValueOf(&b.prog.Settings).Elem()
	for i := range landings() {
		landings()[i].land(into, b.slots[i])
	}
	b.prog.Settings.Initial = b.sc.initial
}

// fillSettings puts those into the program that differ from cell to cell, and the horizon, which may follow from the schedule.
func (b *Binder) fillSettings() {
	b.prog.Settings.Horizon = engine.Tick(b.slots[setHorizon])
	for _, i := range b.sc.moving {
		if i < numSettings {
			landings()[i].land(reflect.ValueOf(&b.prog.Settings).Elem(), b.slots[i])
		}
	}
	b.fillLocks()
}

// SettingsOf gives every setting of a program, in the language's order.
func SettingsOf(s *engine.Settings) []Value {
	from := reflect.ValueOf(s).Elem()
	out := make([]Value, numSettings)
	for i, name := range dsl.SettingNames() {
		out[i] = landings()[i].value(name, from)
	}
	return out
}

// Set gives a setting a value in a program.
func Set(s *engine.Settings, v Value) {
	i := settingIndex(v.Name)
	l := &landings()[i]
	into := reflect.ValueOf(s).Elem()
	switch w, ok := encodeWord(v.Name, v.Word); {
	case l.text >= 0:
		into.Field(l.text).SetString(v.Word)
	case ok:
		l.land(into, w)
	default:
		l.land(into, v.N)
	}
}

// AtDefault tells whether a setting has the value that it has if no line sets it, in a world with so many servers. The
// horizon's default follows from the schedule, so any value of it may be another one.
func (v *Value) AtDefault(servers int64) bool {
	rule := dsl.RuleOfSetting(v.Name)
	switch {
	case v.Str:
		return v.Word == ""
	case v.Word != "":
		return v.Word == rule.Words[0]
	case v.Name == "quorum":
		return v.N == servers/2+1
	}
	return rule.Words[0] == "number" && v.Name != "horizon" && v.N == rule.Default
}
