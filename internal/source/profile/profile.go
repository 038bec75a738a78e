// Package profile describes real lock systems in dlock's own language. It is only data: dsl documents it, and dsl/compile applies it.
package profile

// Setting is the name of the setting that selects a profile, and None its default.
const (
	Setting = "profile"
	None    = "off"
)

// Profile is one system. In its steps, the let `lease` stands for the ttl that applies: the file's, or else Lease.
type Profile struct {
	Name, Title, Source, Omits string

	Tokens   bool   // a grant comes with a fencing token
	Lease    string // the default ttl
	Rules    string // settings for every file
	Times    string // settings for a file with units
	Unitless string // settings in place of Times
	Holds    string // the step that keeps the lock alive: an acquire, or the connect of a session
	Fixed    bool   // an acquire with its own ttl is not renewed
	Waits    string // the acquire that `wait` stands for where the lock has no queue
}

// Named returns a profile, or nil.
func Named(name string) *Profile {
	for i := range All {
		if All[i].Name == name {
			return &All[i]
		}
	}
	return nil
}

// Words returns the values of the setting, the default first.
func Words() []string {
	words := append(make([]string, 0, len(All)+1), None)
	for i := range All {
		words = append(words, All[i].Name)
	}
	return words
}

// Text returns the profile as a schedule, for a file with or without units. Its first step is Holds, and its second Waits.
func (p *Profile) Text(units bool) string {
	text := p.Rules + p.Unitless + "\n"
	if units {
		text = p.Rules + p.Times + "\n"
	}
	if p.Lease != "" {
		text += "let lease = " + p.Lease + "\n"
	}
	text += "at 0s holder " + p.Holds + "\n"
	if p.Waits != "" {
		text += "at 0s waiter " + p.Waits + "\n"
	}
	return text
}
