// Package fieldpath has the rules for the dotted paths of nested fields, such as member.email. Case is ignored.
// docs/reference/nested-columns.md is the manual.
package fieldpath

import (
	"iter"
	"strings"
)

const (
	// MaxDepth is the number of segments to which copies can lengthen a path.
	MaxDepth = 32
	// MaxGrown is how many fields of one data store a search may reach by lengthening paths.
	MaxGrown = 10_000
	// maxRepeats is how often a lengthened path may have one segment. More than that suggests a cycle.
	maxRepeats = 3
)

// IsNested reports whether a path has several segments.
func IsNested(path string) bool { return strings.Contains(path, ".") }

// Within reports whether a path is outer, or one of its fields at any depth.
func Within(path, outer string) bool {
	n := len(outer)
	return n > 0 && (len(path) == n || len(path) > n && path[n] == '.') && strings.EqualFold(path[:n], outer)
}

// Overlap reports whether one of two paths is within the other.
func Overlap(a, b string) bool { return Within(a, b) || Within(b, a) }

// IsKeyIn reports whether an expression has the column of a path but not the whole path, as when it reads a key of
// JSON. The path is then no flat name with a dot.
func IsKeyIn(path, expression string) bool {
	column, _, isNested := strings.Cut(path, ".")
	has := func(name string) bool { return strings.Contains(strings.ToLower(expression), strings.ToLower(name)) }
	return isNested && column != "" && has(column) && !has(column+".")
}

// Outers yields the paths that contain a path, the column first.
func Outers(path string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for i := 1; i < len(path); i++ {
			if path[i] == '.' && !yield(path[:i]) {
				return
			}
		}
	}
}

// A Carrier computes the paths at which copies put fields into one data store. It limits their growth, so that a search
// ends although jobs pack a value into itself. The zero value is ready for use.
type Carrier struct{ grown map[string]bool }

// A Flow leads from the column From to the column To, which is empty if that is unknown or a whole data store.
type Flow struct {
	From, To    string
	KeepsFields bool
}

// An Arrival is the field at which a flow puts a path. Path is empty if it affects the flow's whole target instead.
type Arrival struct {
	Path string
	// Exact is set if the field has nothing but the values of that path.
	Exact bool
}

// Follow returns where a path within f.From arrives. Walks and tags both follow this rule.
func (c *Carrier) Follow(path string, f Flow) (a Arrival) {
	if f.KeepsFields && f.To != "" {
		a.Path, a.Exact = c.Carry(path, f.From, f.To)
	}
	return a
}

// Carry returns where a path within from arrives if from is copied to to. At a limit it returns a path that contains
// the right one, and false.
func (c *Carrier) Carry(path, from, to string) (arrives string, exact bool) {
	whole := to + path[len(from):]
	if strings.Count(to, ".") <= strings.Count(from, ".") {
		return whole, true
	}

	end, depth, counts := -1, 0, map[string]int{}
	for segment := range strings.SplitSeq(whole, ".") {
		key := strings.ToLower(segment)
		depth++
		counts[key]++
		if end >= len(to) && (depth > MaxDepth || counts[key] > maxRepeats) {
			break
		}
		end += 1 + len(segment)
	}
	arrives = whole[:end]
	if c.grown == nil {
		c.grown = map[string]bool{}
	}
	if len(c.grown) < MaxGrown {
		c.grown[arrives] = true
	} else if !c.grown[arrives] {
		arrives = to
	}
	return arrives, arrives == whole
}
