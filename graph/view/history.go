package view

import (
	"context"
	"errors"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
)

// A NameHistory is everything that has been reported about a name, whichever tables have had it.
type NameHistory struct {
	// Name is what aliases lead to, and IDs has it and them, sorted. Renames are not followed.
	Name graph.Name
	IDs  []graph.ID
	// Contributions are those that mention one of IDs, with the others of their subjects.
	Contributions []*plan.Contribution
	// Jobs has the job of each of their subjects that is another name of one.
	Jobs map[graph.ID]graph.ID
}

// ErrNoHistory means that a name has too many users to be read, or that the view is not that of a store.
var ErrNoHistory = errors.New("the history of the name is not available")

// withoutRenames has only the aliases that are reported as such.
type withoutRenames struct{ AliasReader }

func (withoutRenames) Deletions(graph.ID) (plan.Deletions, error) { return nil, nil }

// HistoryOf returns the history of a name that at most limit contributions mention.
func HistoryOf(ctx context.Context, v View, name graph.ID, limit int) (h NameHistory, err error) {
	return HistoryFrom(ctx, v, name, limit, nil)
}

// HistoryFrom is HistoryOf with a function that reads the contributions of one subject from a local store.
func HistoryFrom(ctx context.Context, v View, name graph.ID, limit int,
	read func(subject graph.ID) ([]*plan.Contribution, error)) (h NameHistory, err error) {
	own, ok := v.(*rowView)
	if !ok {
		return h, ErrNoHistory
	}
	r := NewResolver(withoutRenames{own.rows}, plan.Forever)
	if name, err = r.Node(name); err != nil {
		return h, err
	}
	if h.IDs, err = r.NamesOf(name); err != nil {
		return h, err
	}
	if err := own.rows.Names(ctx, []graph.ID{name}, func(_ graph.ID, n graph.Name) error {
		h.Name = n
		return nil
	}); err != nil {
		return h, err
	}
	var subjects []graph.Key
	if err := own.rows.Contributors(ctx, h.IDs, func(_ graph.ID, k graph.Key) error {
		if subjects = append(subjects, graph.Key{Subject: k.Subject}); len(subjects) > limit {
			return ErrNoHistory
		}
		return nil
	}); err != nil {
		return h, err
	}
	slices.SortFunc(subjects, graph.Key.Compare)
	subjects = slices.Compact(subjects)
	if read == nil || own.remote() { // one request is faster than many
		err = own.rows.Contributions(ctx, subjects, func(c *plan.Contribution) error {
			h.Contributions = append(h.Contributions, c)
			return ctx.Err()
		})
	} else {
		for i := 0; i < len(subjects) && err == nil; i++ {
			var some []*plan.Contribution
			some, err = read(subjects[i].Subject)
			h.Contributions = append(h.Contributions, some...)
		}
	}
	h.Jobs = map[graph.ID]graph.ID{}
	for _, c := range h.Contributions {
		if id := c.Record.Subject.ID(); c.Record.Origin == graph.JoinOrigin && err == nil {
			h.Jobs[id], err = v.Resolve(ctx, id)
		}
	}
	return h, err
}

// StoredContributions returns the contributions of one name, with all that they have reported.
func StoredContributions(ctx context.Context, v View, subject graph.ID) (all []*plan.Contribution, err error) {
	own, ok := v.(*rowView)
	if !ok {
		return nil, ErrNoHistory
	}
	err = own.rows.Contributions(ctx, []graph.Key{{Subject: subject}}, func(c *plan.Contribution) error {
		all = append(all, c)
		return ctx.Err()
	})
	return all, err
}

// StoredExtents is StoredContributions for some extent of each. See plan.ReadExtent for how long they are valid.
func StoredExtents(ctx context.Context, v View, subject graph.ID, e plan.Extent) (all []*plan.Contribution, err error) {
	own, ok := v.(*rowView)
	if !ok {
		return nil, ErrNoHistory
	}
	emit := func(c *plan.Contribution) error {
		if e == plan.DistinctRuns {
			c.Abridge()
		}
		all = append(all, c)
		return ctx.Err()
	}
	if quick, ok := own.rows.(headReader); ok {
		err = quick.Extents(ctx, []graph.Key{{Subject: subject}}, e, emit)
	} else {
		err = own.rows.Contributions(ctx, []graph.Key{{Subject: subject}}, emit)
	}
	return all, err
}

// StoredRecords calls emit with the records of one name.
func StoredRecords(ctx context.Context, v View, subject graph.ID, emit func(*plan.Record) error) error {
	own, ok := v.(*rowView)
	if !ok {
		return ErrNoHistory
	}
	return own.rows.Records(ctx, subject, emit)
}

// StoredHeads is like StoredRecords, but may leave out the older runs of long records; see plan.Record.IsHead.
func StoredHeads(ctx context.Context, v View, subject graph.ID, emit func(*plan.Record) error) error {
	own, ok := v.(*rowView)
	if !ok {
		return ErrNoHistory
	}
	return heads(ctx, own.rows, subject, emit)
}

// A headReader is a RowReader that can read records without their archived runs.
type headReader interface {
	Heads(ctx context.Context, subject graph.ID, emit func(*plan.Record) error) error
	Extents(ctx context.Context, keys []graph.Key, e plan.Extent, emit func(*plan.Contribution) error) error
}

func heads(ctx context.Context, rows RowReader, subject graph.ID, emit func(*plan.Record) error) error {
	if quick, ok := rows.(headReader); ok {
		return quick.Heads(ctx, subject, emit)
	}
	return rows.Records(ctx, subject, emit)
}

// StoredDeletions returns the deletions of one name, whichever node that resolves to.
func StoredDeletions(v View, name graph.ID) (plan.Deletions, error) {
	own, ok := v.(*rowView)
	if !ok {
		return nil, ErrNoHistory
	}
	return own.rows.Deletions(name)
}

// StoredAliases returns the aliases of a store as they were reported.
func StoredAliases(v View) (AliasReader, error) {
	own, ok := v.(*rowView)
	if !ok {
		return nil, ErrNoHistory
	}
	return own.rows, nil
}

// StoredNames returns the names with some IDs, whichever nodes they resolve to.
func StoredNames(ctx context.Context, v View, ids []graph.ID) (map[graph.ID]graph.Name, error) {
	own, ok := v.(*rowView)
	if !ok {
		return nil, ErrNoHistory
	}
	names := map[graph.ID]graph.Name{}
	return names, own.rows.Names(ctx, graph.SortedSet(slices.Clone(ids)), func(id graph.ID, n graph.Name) error {
		names[id] = n
		return nil
	})
}

// StoredTablesIn returns the names of data stores that begin with a prefix, also deleted ones and aliases, in order.
// If the prefix has no namespace, it may be anywhere in a name.
func StoredTablesIn(ctx context.Context, v View, prefix graph.Name) (tables []graph.Name, _ error) {
	own, ok := v.(*rowView)
	if !ok {
		return nil, ErrNoHistory
	}
	var ids []graph.ID
	err := own.rows.Search(ctx, FoldText(prefix.Name), Rank{}, func(r Rank) (bool, error) {
		if r.ID.Kind() == graph.DataStoreKind && !r.ID.IsColumn() {
			ids = append(ids, r.ID)
		}
		return true, ctx.Err()
	})
	if err != nil {
		return nil, err
	}
	names, err := StoredNames(ctx, v, ids)
	for _, n := range names {
		begins := n.Namespace == prefix.Namespace && strings.HasPrefix(n.Name, prefix.Name)
		if n.Region == prefix.Region && (begins || prefix.Namespace == "") {
			tables = append(tables, n)
		}
	}
	slices.SortFunc(tables, graph.Name.Compare)
	return tables, err
}

// StoredFacet returns the latest facet of one name, whichever node that resolves to, or nil.
func StoredFacet(ctx context.Context, v View, name graph.ID, facet string) ([]byte, error) {
	own, ok := v.(*rowView)
	if !ok {
		return nil, ErrNoHistory
	}
	facets, err := own.rows.Observed(ctx, name)
	return facets[facet], err
}
