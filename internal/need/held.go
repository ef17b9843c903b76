package need

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
	"headwater/ingest/sql"
	"headwater/internal/phrase"
)

// Held returns the needs of what is reported with a data store: tests, and the objects that a database holds. n must
// have its facets. path is that of a column or a field, or empty for the data store itself.
func Held(n *view.Node, path string) []Need {
	if n.Deleted != 0 {
		return nil
	}
	return append(ofTests(n, path), ofDependents(n, path)...)
}

// EachStore calls each with some data stores, as Held takes them.
func (f *Finder) EachStore(ctx context.Context, stores []graph.ID, each func(store *view.Node)) error {
	var ids []graph.ID
	var withDependents []*view.Node
	err := f.eachNode(ctx, stores, view.WantObserved, func(n *view.Node) {
		if hasFileDependents(n) || f.policy != nil && n.Observed[metadata.DependentsFacet] != nil {
			ids, withDependents = append(ids, n.ID), append(withDependents, n)
		} else {
			each(n)
		}
	})
	if err != nil || len(ids) == 0 {
		return err
	}

	// A policy withholds the facets as a whole, although their objects tell what visible columns are needed for.
	whole, inner := f.unrestricted(ids...)
	lists, err := f.dependentsOf(ctx, whole, inner)
	for i := 0; err == nil && i < len(withDependents); i++ {
		n, list := withDependents[i], lists[inner[i]]
		if f.policy != nil {
			f.removeHiddenNames(list.Objects)
		}
		n.Observed = maps.Clone(n.Observed)
		n.Observed[metadata.DependentsFacet], _ = json.Marshal(list) // it has just been decoded
		each(n)
	}
	return err
}

func hasFileDependents(n *view.Node) bool {
	for facet := range n.Observed {
		if _, ok := metadata.OriginOfDependents(facet); ok {
			return true
		}
	}
	return false
}

// dependentsOf returns the dependents of some data stores: those that their databases list, and those that only files
// define.
func (f *Finder) dependentsOf(
	ctx context.Context, v view.View, stores []graph.ID,
) (map[graph.ID]metadata.DependentList, error) {
	described := map[graph.Key]int64{} // with the time of the last report
	gaps, err := v.Contributions(ctx, graph.SortedSet(slices.Clone(stores)), func(c plan.Version) error {
		if c.Content != nil {
			key := graph.Key{Subject: c.Record.Subject.ID(), Origin: c.Record.Key().AsReported().Origin}
			described[key], _ = c.Record.LastEvents()
		}
		return nil
	})
	f.Gaps = append(f.Gaps, gaps...)
	if err != nil {
		return nil, err
	}

	lists := map[graph.ID]metadata.DependentList{}
	return lists, f.eachNodeOf(ctx, v, stores, view.WantObserved, func(n *view.Node) {
		var all metadata.DependentList
		_ = json.Unmarshal(n.Observed[metadata.DependentsFacet], &all) // a producer may have its own of that name
		isListed := func(d metadata.Dependent) bool {
			return slices.ContainsFunc(all.Objects, func(o metadata.Dependent) bool { return isSameObject(d, o) })
		}
		for _, facet := range slices.Sorted(maps.Keys(n.Observed)) {
			var list metadata.LoggedDependents
			origin, ok := metadata.OriginOfDependents(facet)
			_, isCurrent := described[graph.Key{Subject: n.ID, Origin: origin}]
			if ok && isCurrent && json.Unmarshal(n.Observed[facet], &list) == nil {
				scanned := described[graph.Key{Subject: n.ID, Origin: metadata.CatalogOrigin}]
				objects := withoutDropped(list, n.Name, scanned)
				all.Objects = append(all.Objects, slices.DeleteFunc(objects, isListed)...)
			}
		}
		lists[n.ID] = all
	})
}

// withoutDropped returns the objects of a table that were logged after the last scan of its database. That scan has
// listed the others, unless they had been dropped.
func withoutDropped(list metadata.LoggedDependents, table graph.Name, scanned int64) (objects []metadata.Dependent) {
	isScanWhole := slices.Contains([]string{"postgres", "mysql"}, naming.PlatformOf(table.Namespace).Scheme)
	for i, d := range list.Objects {
		isOlder := i < len(list.Times) && list.Times[i] != 0 && list.Times[i] < scanned
		if !isScanWhole || !isOlder {
			objects = append(objects, d)
		}
	}
	return objects
}

// isSameObject reports whether two sources list the same object. They may qualify the table in its name differently.
func isSameObject(a, b metadata.Dependent) bool {
	short := func(name string) string {
		object, table, _ := strings.Cut(name, " on table ")
		return object + " " + strings.Trim(table[strings.LastIndexByte(table, '.')+1:], `"`)
	}
	return a.Kind == b.Kind && strings.EqualFold(short(a.Name), short(b.Name))
}

// partsOfTables begin the names of the other dependents that are often named after columns.
var partsOfTables = []string{"index", "constraint", "statistics", "projection"}

// removeHiddenNames removes the texts from dependents that the reader may not see. Finder.Shown removes the hidden
// columns.
func (f *Finder) removeHiddenNames(objects []metadata.Dependent) {
	for i := range objects {
		d := &objects[i]
		d.Definition = ""

		// Keys and files are named after tables and columns, which a search for whole words would not find.
		if _, table, ok := strings.Cut(d.Name, " on table "); ok {
			d.Name = "on table " + table
		}
		if kind, _, _ := strings.Cut(d.Name, " "); slices.Contains(partsOfTables, kind) {
			d.Name = kind
		}
		d.Name = f.policy.Text(d.Name)
		if Kind(d.Kind) != Model || f.policy.Text(d.File) != d.File {
			d.File = ""
		}
	}
}

func isWithheld(facet []byte) bool { return strings.Trim(string(facet), `"`) == graph.Withheld }

// TestsWithheld is the doubt of the one need that stands in for tests which the reader may not see.
var TestsWithheld = phrase.New("TESTS_WITHHELD", "you do not have permission to see its tests")

func ofTests(store *view.Node, path string) (needs []Need) {
	var facet struct {
		Tests []metadata.Test
		Reads []metadata.TestRead
	}
	text := store.Observed[metadata.TestsFacet]
	if isWithheld(text) {
		return []Need{{Kind: Test, Name: graph.Withheld, Store: store.ID, Use: sql.UseRead, Doubt: TestsWithheld}}
	}
	if json.Unmarshal(text, &facet) != nil { // there is none, or a producer has its own of that name
		return nil
	}

	// A test for which nothing else is reported reads its own column.
	reads := slices.Clip(facet.Reads)
	for _, t := range facet.Tests {
		if !slices.ContainsFunc(facet.Reads, func(r metadata.TestRead) bool { return r.Test == t.Name }) {
			reads = append(reads, metadata.TestRead{Test: t.Name, Columns: []string{t.Column}, Partial: t.Column == ""})
		}
	}
	for _, read := range reads {
		n := Need{Kind: Test, Name: read.Test, Store: store.ID, Use: sql.UseRead}
		isNamed := slices.ContainsFunc(read.Columns, func(name string) bool { return hasParts(name, path) })
		switch {
		case path == "":
			for _, name := range read.Columns {
				n.add(name, sql.UseRead)
			}
		case isNamed && read.Ambiguous:
			n.Doubt = phrase.New("TEST_OTHER_TABLE", "the column that the test references may belong to another table")
			fallthrough
		case isNamed:
			n.add(path, sql.UseRead)
		case read.Partial:
			n.add("*", sql.UseRead)
			n.Doubt = phrase.New("TEST_COLUMNS_UNKNOWN", "Headwater cannot tell which columns the test reads")
		default:
			continue
		}
		needs = append(needs, n)
	}
	return needs
}

// hasParts reports whether a name in SQL has the path of a column, perhaps after a qualifier or before a field.
func hasParts(name, path string) bool {
	return strings.Contains("."+strings.ToLower(name)+".", "."+strings.ToLower(path)+".")
}

// OnlyNamed is the doubt of an object whose text has the name of a column.
var OnlyNamed = phrase.New("ONLY_NAMED", "its text has the column's name, which may mean something else")

func ofDependents(store *view.Node, path string) (needs []Need) {
	text := store.Observed[metadata.DependentsFacet]
	if isWithheld(text) {
		doubt := phrase.New("DEPENDENTS_WITHHELD", "you do not have permission to see what depends on the table")
		return []Need{{Kind: OtherObject, Name: graph.Withheld, Store: store.ID, Use: sql.UseRead, Doubt: doubt}}
	}
	var facet metadata.DependentList
	if json.Unmarshal(text, &facet) != nil {
		return nil
	}
	for _, d := range facet.Objects {
		n := Need{Kind: Kind(d.Kind), Name: d.Name, Store: store.ID, Statement: d.Definition, File: d.File}
		if !slices.Contains([]Kind{ForeignKey, GeneratedColumn, Policy, Trigger, Model}, n.Kind) {
			n.Kind = OtherObject
		}
		if d.Possible {
			n.Doubt = OnlyNamed
		}
		use := sql.UseFilter
		if n.Kind == GeneratedColumn || n.Kind == Trigger || n.Kind == Model {
			use = sql.UseRead
		}
		if path == "" {
			n.add("", use)
		}
		for _, name := range d.Columns {
			if path == "" || strings.EqualFold(name, path) {
				n.add(name, use)
			}
		}
		if n.Use == 0 && slices.Contains(d.Columns, "*") {
			n.add("*", use)
			n.Doubt = phrase.New("OBJECT_COLUMNS_UNKNOWN", "Headwater cannot tell which columns it needs")
		}
		if n.Use != 0 {
			n.IsOwn, n.OnlyDrop = d.Own, d.OnlyDrop
			needs = append(needs, n)
		}
	}
	return needs
}

func compareColumns(a, b Column) int { return cmp.Compare(a.Name, b.Name) }
