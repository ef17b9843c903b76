// Package lifetime tells apart the tables that have had one name. It forwards to region/internal/lifetime, which
// explains the rules.
package lifetime

import (
	"headwater/graph"
	"headwater/graph/view"
	"headwater/region/internal/lifetime"
)

// Origin is that of the reports which mark earlier tables as deleted.
const Origin = lifetime.Origin

// Replaces returns the data stores that the SQL of a content certainly creates, rather than adds to.
type Replaces func(subject graph.Name, c *graph.Content) []graph.Name

// A Conclusion is what follows from the history of a name.
type Conclusion struct {
	// Bindings are all that the contributions are to have for the name.
	Bindings map[graph.Key][]graph.Binding
	// Reports are to be applied before them. They may have been applied already.
	Reports []graph.Delta
	// Related are names that tables had before they got this one. Their lineage is needed under this name.
	Related []graph.ID
}

// Conclude examines a name. related is set if it is among the Related of another one.
func Conclude(h view.NameHistory, replaces Replaces, related bool) (Conclusion, error) {
	c, err := lifetime.Conclude(h, lifetime.Options{Replaces: lifetime.Replaces(replaces), IsRelated: related})
	return Conclusion{c.Bindings, c.Reports, c.Related}, err
}
