package catalogfile

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"go.yaml.in/yaml/v3"

	"headwater/gateway/catalog"
)

// Export returns the file that describes a catalog.
func Export(t Target) string {
	root := &yaml.Node{Kind: yaml.MappingNode}
	for _, s := range sections {
		if s.needsGateways && t.Alone != "" {
			continue
		}
		value := encode(reflect.ValueOf(s.read(t.State)))
		if s.single {
			if len(value.Content) == 0 {
				continue
			}
			value = value.Content[0]
		}
		root.Content = append(root.Content, encodeText(s.name), value)
	}
	return format(root)
}

// A Difference is an entry in which a catalog and a file differ.
type Difference struct {
	Section, Name string
	// Before is the entry in the catalog and After that in the file, as YAML. One is empty if the entry is missing.
	Before, After string
	// Change ends the difference. It is nil for an entry that is kept although the file lacks it.
	Change catalog.Change
}

// A step is a Difference that has not been tried yet.
type step struct {
	Difference
	at place
	// wanted is nil if the file lacks the entry, and old if the catalog does.
	wanted, old any
}

// maxErrors is how many mistakes of a file are reported at once.
const maxErrors = 10

// Plan compares a catalog with the sections that a file has, and returns the differences in an order in which their
// changes can be made. Entries that the file lacks are removed only with prune. Unless ctx has ended, an error
// describes mistakes in the file.
func Plan(ctx context.Context, t Target, text string, prune bool) (plan []Difference, _ error) {
	pending, extra, err := compare(t, text)
	if err != nil {
		return nil, err
	}
	protectFirst(pending)
	if prune { // removals come last, so that data is never without a policy while one replaces another
		pending, extra = append(pending, extra...), nil
	}
	if t.Alone != "" { // its catalog does not list the region, but accepts names in it
		own := catalog.Region{Name: t.Alone, Addresses: []string{"localhost:0"}}
		_, _ = t.try(catalog.SetRegion{Region: own}) // if the name is refused, so are the entries that use it
	}

	// A change may need a later one first, as when a member moves between global tables. So those that are refused are
	// tried again, for as long as any succeeds.
	for len(pending) > 0 {
		var refused []step
		var reasons []error
		for _, s := range pending {
			if err := ctx.Err(); err != nil {
				return nil, err
			}
			switch changed, err := s.try(&t); {
			case err != nil:
				refused, reasons = append(refused, s), append(reasons, s.at.wrap(err))
			case changed:
				plan = append(plan, s.Difference)
			}
		}
		if len(refused) == len(pending) {
			if more := len(reasons) - maxErrors; more > 0 {
				reasons = append(reasons[:maxErrors], fmt.Errorf("and %d more", more))
			}
			return nil, errors.Join(reasons...)
		}
		pending = refused
	}

	// Show the entries as the catalog would store them, with their defaults.
	for _, s := range sections {
		after := s.byName(t.State)
		for i, d := range plan {
			if d.Section == s.name {
				plan[i].After = describe(after[d.Name])
			}
		}
	}
	for _, s := range extra {
		plan = append(plan, s.Difference)
	}
	return plan, nil
}

// compare returns the entries of a file that the catalog does not have in the same form, and those that the file lacks.
func compare(t Target, text string) (differing, extra []step, _ error) {
	file, err := parse(text)
	if err != nil {
		return nil, nil, err
	}
	for _, s := range sections {
		value, ok := file[s.name]
		if !ok {
			continue
		}
		steps, err := s.decode(&value)
		if err != nil {
			return nil, nil, err
		}

		stored, listed := s.byName(t.State), map[string]place{}
		for _, next := range steps {
			switch first, twice := listed[next.Name]; {
			case twice:
				return nil, nil, next.at.wrap(fmt.Errorf("%.80q is also defined by %s", next.Name, first.path))
			case s.needsGateways && t.Alone != "":
				return nil, nil, next.at.wrap(errors.New("needs gateways, but this server runs alone"))
			}
			listed[next.Name], next.old = next.at, stored[next.Name]
			if !reflect.DeepEqual(next.old, next.wanted) {
				next.Before = describe(next.old)
				differing = append(differing, next)
			}
		}
		var lacking []step
		for _, old := range s.read(t.State) {
			name, remove := identify(old)
			if _, ok := listed[name]; !ok && remove != nil {
				d := Difference{Section: s.name, Name: name, Before: describe(old)}
				at := place{path: s.name + ": cannot remove " + name}
				lacking = append(lacking, step{Difference: d, at: at, old: old})
			}
		}
		extra = slices.Concat(lacking, extra)
	}
	return differing, extra, nil
}

// decode returns a step for each entry of the section in a file.
func (s section) decode(n *yaml.Node) (steps []step, _ error) {
	n = cmp.Or(n.Alias, n)
	entries := n.Content
	switch {
	case isNull(n): // this remains if somebody deletes the last entry, or if the file is cut short
		return nil, place{n.Line, s.name}.wrap(errors.New("has no value; write [] for no entries, or leave it out"))
	case s.single && (n.Kind == yaml.ScalarNode || len(entries) > 0):
		entries = []*yaml.Node{n}
	case !s.single && n.Kind != yaml.SequenceNode:
		return nil, place{n.Line, s.name}.wrap(errors.New("must be a list"))
	}
	for i, entry := range entries {
		at, value := place{entry.Line, s.name}, reflect.New(s.entryType).Elem()
		if !s.single {
			at.path += fmt.Sprintf("[%d]", i)
		}
		if err := decode(entry, at.path, value); err != nil {
			return nil, err
		}
		name, _ := identify(value.Interface())
		d := Difference{Section: s.name, Name: name}
		steps = append(steps, step{Difference: d, at: at, wanted: value.Interface()})
	}
	return steps, nil
}

func (s section) byName(state *catalog.State) map[string]any {
	entries := map[string]any{}
	for _, entry := range s.read(state) {
		name, _ := identify(entry)
		entries[name] = entry
	}
	return entries
}

func describe(entry any) string {
	if entry == nil {
		return ""
	}
	return format(encode(reflect.ValueOf(entry)))
}

// try sets s.Change, and applies it to t.
func (s *step) try(t *Target) (changed bool, err error) {
	if s.wanted == nil {
		_, s.Change = identify(s.old)
	} else if s.Change, err = set(s.wanted, s.old, *t); err != nil {
		return false, err
	}
	return t.try(s.Change)
}

// try replaces t.State with the state after a change, unless that is refused.
func (t *Target) try(c catalog.Change) (changed bool, err error) {
	t.State, changed, err = t.State.Preview(catalog.Command{Who: "plan", Change: c})
	return changed, err
}
