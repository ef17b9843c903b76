package catalog

import (
	"fmt"
	"net"
	"reflect"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// MaxAddresses is how many addresses a region may have.
const MaxAddresses = 16

// SetRegion adds or replaces a region.
type SetRegion struct{ Region }

// RemoveRegion removes a region that no rule, alias or global table refers to.
type RemoveRegion struct {
	Name string `json:"name"`
}

// SetGateway records the URL at which a gateway receives forwarded requests.
type SetGateway struct{ Gateway }

// RemoveGateway removes the URL of a gateway that left.
type RemoveGateway struct {
	Name string `json:"name"`
}

// BeginGeneration makes all gateways follow other data of a region. The first
// gateway that reaches a new region begins the first generation; later ones
// begin when somebody accepts that the region's data were replaced. If several
// gateways do so at once, the first command begins the generation and the
// others return its number as Result.Generation.
type BeginGeneration struct {
	Region string `json:"region"`
	// Was is the generation that has become invalid, 0 for the first build.
	Was   uint64 `json:"was"`
	Epoch string `json:"epoch"`
	Why   string `json:"why"`
}

func (SetRegion) kind() string       { return "region.set" }
func (RemoveRegion) kind() string    { return "region.remove" }
func (SetGateway) kind() string      { return "gateway.set" }
func (RemoveGateway) kind() string   { return "gateway.remove" }
func (BeginGeneration) kind() string { return "generation.begin" }

func (c SetRegion) apply(d *draft) error {
	if err := checkIdentifier("region", c.Name); err != nil {
		return err
	}
	if len(c.Addresses) == 0 || len(c.Addresses) > MaxAddresses {
		return refused("region %q: 1 to %d addresses are required, not %d", c.Name, MaxAddresses, len(c.Addresses))
	}
	for i, a := range c.Addresses {
		if host, port, err := net.SplitHostPort(a); err != nil || host == "" || port == "" || !utf8.ValidString(a) {
			return refused("region %q: address %q is not host:port", c.Name, a)
		}
		if slices.Contains(c.Addresses[:i], a) {
			return refused("region %q: address %s is listed twice", c.Name, a)
		}
		for other := range d.Regions() {
			if other.Name != c.Name && slices.Contains(other.Addresses, a) {
				return refused("region %q: address %s is already used by region %q", c.Name, a, other.Name)
			}
		}
	}
	if c.Note != "" {
		if err := checkText("note", c.Note, 2000); err != nil {
			return err
		}
	}
	updated := Region{c.Name, slices.Clone(c.Addresses), c.Note}
	old, ok := getRow(d.regions, c.Name)
	if ok && slices.Equal(old.Addresses, updated.Addresses) && old.Note == updated.Note {
		return nil
	}
	d.regions = withRow(d.regions, c.Name, updated)
	d.recordSet(c.Name, old, ok, updated)
	return nil
}

// recordSet records that the subject was added, or replaced if it existed.
func (d *draft) recordSet(of string, old any, existed bool, updated any) {
	if !existed {
		old = nil
	}
	d.record(of, old, updated)
}

// setEntry sets an entry of a list, and records it unless the list had the same
// value.
func setEntry[T comparable](d *draft, in *list[T], name string, v T) {
	old, ok := getRow(*in, name)
	if ok && old == v {
		return
	}
	*in = withRow(*in, name, v)
	d.recordSet(name, old, ok, v)
}

// setDeepEntry is setEntry for values that contain slices or maps.
func setDeepEntry[T any](d *draft, in *list[T], name string, v T) {
	if old, ok := getRow(*in, name); !ok || !reflect.DeepEqual(old, v) {
		*in = withRow(*in, name, v)
		d.recordSet(name, old, ok, v)
	}
}

// removeEntry removes an entry from a list and records it, or returns false if
// there is none.
func removeEntry[T any](d *draft, from *list[T], name string) bool {
	old, ok := getRow(*from, name)
	if ok {
		*from = withoutRow(*from, name)
		d.record(name, old, nil)
	}
	return ok
}

func (c RemoveRegion) apply(d *draft) error {
	old, ok := getRow(d.regions, c.Name)
	if !ok {
		return errNoRegion(c.Name)
	}
	if names := d.references(c.Name); len(names) > 0 {
		return refused("region %q is still used by %s", c.Name, joinReasons(names))
	}
	d.regions, d.generations, d.grants = withoutRow(d.regions, c.Name), withoutRow(d.generations, c.Name), withoutRow(d.grants, c.Name)
	d.record(c.Name, old, nil)
	return nil
}

// references describes everything that refers to a region.
func (s *State) references(region string) []string {
	var out []string
	for r := range s.NamespaceRules() {
		if r.Region == region {
			out = append(out, fmt.Sprintf("the rule of namespace %q", r.Namespace))
		}
	}
	for a := range s.Aliases() {
		if a.From.Region == region || a.To.Region == region {
			out = append(out, fmt.Sprintf("the alias %s → %s", a.From, a.To))
		}
	}
	for r := range s.NamingRules() {
		if r.Region == region || r.ToRegion == region {
			out = append(out, fmt.Sprintf("the naming rule %s", r))
		}
	}
	for t := range s.Tables() {
		n := 0
		for _, m := range t.Members {
			if m.Region == region {
				n++
			}
		}
		if n > 0 {
			out = append(out, fmt.Sprintf("global table %q (%d members)", t.Name, n))
		}
	}
	return out
}

func (c SetGateway) apply(d *draft) error {
	if err := checkIdentifier("gateway", c.Name); err != nil {
		return err
	}
	if err := checkText("serves", c.URL, 2000); err != nil {
		return err
	}
	setEntry(d, &d.gateways, c.Name, c.Gateway)
	return nil
}

func (c RemoveGateway) apply(d *draft) error {
	removeEntry(d, &d.gateways, c.Name)
	return nil
}

func (c BeginGeneration) apply(d *draft) error {
	if _, ok := getRow(d.regions, c.Region); !ok {
		return errNoRegion(c.Region)
	}
	if err := checkText("epoch", c.Epoch, 200); err != nil {
		return err
	}
	if err := checkText("why", c.Why, 2000); err != nil {
		return err
	}
	old, ok := getRow(d.generations, c.Region)
	switch {
	case old.Number > c.Was: // another gateway was first
		d.generation = old.Number
		return nil
	case old.Number < c.Was:
		return refused("region %q: generation %d has not begun; the current one is %d", c.Region, c.Was, old.Number)
	}
	d.lastGeneration++
	updated := Generation{c.Region, d.lastGeneration, c.Epoch, c.Why}
	d.generations, d.generation = withRow(d.generations, c.Region, updated), updated.Number
	d.recordSet(c.Region, old, ok, updated)
	return nil
}

// errNoRegion refuses a command because the region does not exist.
func errNoRegion(name string) error {
	return refused("there is no region %q; add it first", name)
}

// checkRegion refuses the name of a region that does not exist.
func (s *State) checkRegion(name string) error {
	if _, ok := getRow(s.regions, name); !ok {
		return errNoRegion(name)
	}
	return nil
}

// checkIdentifier refuses names of regions, gateways, filters and notices that
// could not be embedded in positions (eu@1042), revisions (eu#77), flags and
// URLs.
func checkIdentifier(what, s string) error {
	if s == "" || len(s) > 64 {
		return refused("%s %q: the name must have 1 to 64 characters", what, s)
	}
	for i, r := range s {
		letter := r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9'
		if !letter && (i == 0 || !strings.ContainsRune("-_.", r)) {
			return refused("%s %q: use only letters a to z, digits and, after the first character, - _ .", what, s)
		}
	}
	return nil
}

// checkOptionalText is checkText for text that may be empty.
func checkOptionalText(what, s string, max int) error {
	if s == "" {
		return nil
	}
	return checkText(what, s, max)
}

// checkText refuses text that is empty, longer than max bytes, not UTF-8, or
// has control characters.
func checkText(what, s string, max int) error {
	switch {
	case strings.TrimSpace(s) == "":
		return refused("%s is missing", what)
	case len(s) > max:
		return refused("%s has %d bytes, more than the maximum of %d", what, len(s), max)
	case !utf8.ValidString(s):
		return refused("%s is not UTF-8", what)
	case strings.ContainsFunc(s, func(r rune) bool { return unicode.IsControl(r) && r != '\n' && r != '\t' }):
		return refused("%s contains control characters", what)
	}
	return nil
}

// SameNaming reports whether two states have the same regions, and resolve all names alike. It may be false for equal states that do
// not descend from each other.
func (s *State) SameNaming(o *State) bool {
	sameNames := slices.EqualFunc(s.regions, o.regions, func(a, b row[Region]) bool { return a.key == b.key })
	return sameNames && sameList(s.namespaces, o.namespaces) && sameList(s.aliases, o.aliases) && sameList(s.naming, o.naming) && sameList(s.tables, o.tables)
}
