package dbt

import (
	"fmt"
	"strconv"
	"strings"

	"headwater/ingest/internal/jinja"
	"headwater/internal/budget"
)

// Settings are values of Jinja, since templates read and write them. These functions take a value of another type for an empty one.

func dictOf(v jinja.Value) *jinja.Dict {
	d, _ := v.(*jinja.Dict)
	return d
}

// listOf returns the items of a list. A single value is its only one.
func listOf(v jinja.Value) []jinja.Value {
	switch v := v.(type) {
	case nil, jinja.Undefined:
		return nil
	case *jinja.List:
		return v.Items
	}
	return []jinja.Value{v}
}

// textOf returns a string, a number or the like as text.
func textOf(v jinja.Value) string {
	switch v := v.(type) {
	case string:
		return v
	case int, float64, bool, fmt.Stringer:
		return fmt.Sprint(v)
	}
	return ""
}

func textsOf(v jinja.Value) (texts []string) {
	for _, item := range listOf(v) {
		if text := textOf(item); text != "" {
			texts = append(texts, text)
		}
	}
	return texts
}

// isOff reports whether a setting is false, also as the text that a template gives.
func isOff(v jinja.Value) bool {
	on, err := strconv.ParseBool(strings.TrimSpace(textOf(v)))
	return err == nil && !on
}

// mapLeaves returns a copy of nested lists and dictionaries in which f has replaced all other values. The copy is charged to s.
func mapLeaves(s *jinja.State, v jinja.Value, f func(jinja.Value) jinja.Value) jinja.Value {
	const bytesPerItem = 64
	s.Budget.Step(1)
	s.Budget.Retain(bytesPerItem)
	s.Budget.Enter(1)
	defer s.Budget.Leave(1)
	switch v := v.(type) {
	case *jinja.List:
		items := make([]jinja.Value, len(v.Items))
		for i, item := range v.Items {
			items[i] = mapLeaves(s, item, f)
		}
		return &jinja.List{Items: items, Tuple: v.Tuple}
	case *jinja.Dict:
		return v.Map(func(item jinja.Value) jinja.Value { return mapLeaves(s, item, f) })
	}
	return f(v)
}

// plainMeta returns metadata as JSON would decode it.
func plainMeta(d *jinja.Dict) map[string]any {
	meta, _ := plain(d).(map[string]any)
	return meta
}

// plain returns a value as JSON would decode it. It is cut off if a template has made it hold itself.
func plain(v jinja.Value) any {
	left := budget.YAMLValues.Max()
	return plainWithin(v, 0, &left)
}

func plainWithin(v jinja.Value, depth int, left *int) any {
	if *left--; *left < 0 || depth > budget.ConfigDepth.Max() {
		return nil
	}
	switch v := v.(type) {
	case *jinja.List:
		items := make([]any, len(v.Items))
		for i, item := range v.Items {
			items[i] = plainWithin(item, depth+1, left)
		}
		return items
	case *jinja.Dict:
		if v.Len() == 0 {
			return nil
		}
		m := make(map[string]any, v.Len())
		for key, item := range v.All() {
			m[textOf(key)] = plainWithin(item, depth+1, left)
		}
		return m
	case int:
		return float64(v)
	case bool, float64:
		return v
	case string, fmt.Stringer:
		return withoutMarks(textOf(v))
	}
	return nil
}

// merged returns a new dictionary with the entries of some. Later ones take precedence.
func merged(all ...jinja.Value) *jinja.Dict {
	d := new(jinja.Dict)
	for _, from := range all {
		for key, v := range dictOf(from).All() {
			d.Set(textOf(key), v)
		}
	}
	return d
}

// firstOf returns the first value that is not none.
func firstOf(values ...jinja.Value) jinja.Value {
	for _, v := range values {
		if v != nil {
			return v
		}
	}
	return nil
}
