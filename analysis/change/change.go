// Package change finds how nodes differ from what they were at an earlier time: their schemas, tags, descriptions and SQL.
package change

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/columntype"
	"headwater/internal/mention"
	"headwater/internal/phrase"
)

// A Kind says what has changed.
type Kind string

// The kinds of changes.
const (
	Schema      Kind = "CHANGED_SCHEMA"
	Tags        Kind = "CHANGED_TAGS"
	Description Kind = "CHANGED_DESCRIPTION"
	SQL         Kind = "CHANGED_SQL"
)

// A Change is a difference between two states of a node. A node that is new has none.
type Change struct {
	Node graph.ID
	Kind Kind
	// Time is when the node got its later state: for a process, when the run began that brought it.
	Time time.Time
	// Evidence says it to people, without the node as its subject: "lost the column email".
	Evidence string
	// Columns has, in lower case, those that were removed, have another type, or are computed differently. Rows is set if SQL
	// may write other rows, which concerns all columns.
	Columns []string
	Rows    bool
	// Echo is set if another source of the job had the new SQL before, as when a commit is deployed.
	Echo bool
	// Fingerprint identifies the kind and the later state.
	Fingerprint uint64
	// Phrase is Evidence for translation.
	Phrase phrase.Phrase `json:"-"`
}

// Instant is how close updates of a node are if they follow from one report, as when its SQL is analyzed again. Only
// the state after the last of them counts.
const Instant = time.Microsecond

// Harms reports whether the change can alter what existing readers get.
func (c *Change) Harms() bool { return c.Rows || len(c.Columns) > 0 }

// Find returns the changes of nodes since a time, sorted by time. The nodes are data stores and processes of the view now, which
// may be one of the past. reader opens earlier views, and only if any node has been updated.
func Find(ctx context.Context, reader view.Reader, now view.View, nodes []*view.Node, since time.Time) (_ []Change, _ []view.Gap, err error) {
	updated := map[graph.ID]*view.Node{}
	var ids, processes []graph.ID
	for _, n := range nodes {
		if n.Updated <= since.UnixNano() && len(n.Declared) == 0 {
			continue
		}
		if updated[n.ID], ids = n, append(ids, n.ID); n.ID.Kind() == graph.ProcessKind {
			processes = append(processes, n.ID)
		}
	}
	if len(ids) == 0 {
		return nil, nil, nil
	}
	then, err := reader.View(ctx, view.At{AsOf: since})
	if err != nil {
		return nil, nil, err
	}
	defer func() { err = errors.Join(err, then.Close()) }()
	var changes []Change
	var bare []graph.ID
	var existing []*view.Node
	gaps, err := then.Nodes(ctx, ids, 0, func(was view.Node) error {
		switch n := updated[was.ID]; {
		case n == nil || was.Deleted != 0:
		case was.Updated == 0:
			bare = append(bare, was.ID)
		default:
			changes, existing = append(changes, compareFacts(&was, n)...), append(existing, n)
		}
		return nil
	})
	// A node without facts did exist if it was read or written.
	for _, dir := range []graph.Direction{graph.Upstream, graph.Downstream} {
		if err != nil || len(bare) == 0 {
			break
		}
		var uses map[graph.ID][]graph.ID
		var more []view.Gap
		uses, more, err = view.Uses(ctx, then, bare, dir)
		for id := range uses {
			changes = append(changes, compareFacts(&view.Node{}, updated[id])...)
		}
		gaps, bare = append(gaps, more...), slices.DeleteFunc(bare, func(id graph.ID) bool { return uses[id] != nil })
	}
	for i := 0; i < len(changes) && err == nil; i++ {
		err = date(ctx, reader, &changes[i], updated[changes[i].Node], since)
	}
	if err != nil {
		return nil, nil, err
	}
	changes, more, err := sinceCatalogued(ctx, reader, then, now, changes, existing, since)
	if err != nil {
		return nil, nil, err
	}
	gaps = append(gaps, more...)
	scripts, more, err := compareScripts(ctx, then, now, processes)
	changes = append(changes, scripts...)
	slices.SortFunc(changes, func(a, b Change) int {
		return cmp.Or(a.Time.Compare(b.Time), a.Node.Compare(b.Node), cmp.Compare(a.Kind, b.Kind))
	})
	return changes, append(gaps, more...), err
}

// maxUpdates is through how many updates of a node date goes back.
const maxUpdates = 8

// date sets the time of a change of facts. A node is also updated when something else about it is reported, so that is the last
// update before which the facts differed.
func date(ctx context.Context, reader view.Reader, c *Change, n *view.Node, since time.Time) error {
	at := n.Updated
	for range maxUpdates {
		before, err := reader.View(ctx, view.At{AsOf: time.Unix(0, at-1)})
		if err != nil {
			return err
		}
		var earlier int64
		_, err = before.Nodes(ctx, []graph.ID{n.ID}, 0, func(was view.Node) error {
			if !slices.ContainsFunc(compareFacts(&was, n), func(o Change) bool { return o.Kind == c.Kind }) {
				earlier = was.Updated
			}
			return nil
		})
		if err = errors.Join(err, before.Close()); err != nil {
			return err
		}
		if earlier <= since.UnixNano() {
			break
		}
		at = earlier
	}
	c.Time = time.Unix(0, max(at, since.UnixNano())).UTC()
	return nil
}

func fingerprint(kind Kind, state any) uint64 {
	h := fnv.New64a()
	fmt.Fprintf(h, "%s %q", kind, state)
	return h.Sum64()
}

// compareFacts returns the changes between two states of a node, without their times.
func compareFacts(was, now *view.Node) (changes []Change) {
	add := func(kind Kind, state any, columns []string, parts ...phrase.Phrase) {
		if evidence := join("; ", parts...); evidence != "" {
			changes = append(changes, Change{
				Node: now.ID, Kind: kind, Evidence: evidence.String(), Phrase: evidence,
				Columns: columns, Fingerprint: fingerprint(kind, state),
			})
		}
	}
	a, b, platform := &was.Facts, &now.Facts, view.DefaultPlatform(now.Name.Namespace)
	old := make(map[string]*graph.Field, len(a.Columns))
	for i := range a.Columns {
		old[strings.ToLower(a.Columns[i].Path)] = &a.Columns[i]
	}
	var descriptions, added, removed, retyped, described, harmed []string
	for _, c := range b.Columns {
		path := strings.ToLower(c.Path)
		descriptions = append(descriptions, c.Description)
		o := old[path]
		if delete(old, path); o == nil {
			added = append(added, c.Path)
			continue
		}
		if columntype.Differ(platform, o.Type, c.Type) {
			retyped, harmed = append(retyped, fmt.Sprintf("%s (%s to %s)", c.Path, o.Type, c.Type)), append(harmed, path)
		}
		if o.Description != c.Description {
			described = append(described, c.Path)
		}
	}
	for _, c := range a.Columns {
		if path := strings.ToLower(c.Path); old[path] != nil {
			removed, harmed = append(removed, c.Path), append(harmed, path)
		}
	}
	if known := len(a.Columns) > 0 && len(b.Columns) > 0; known && len(removed)+len(retyped)+len(added) > 0 {
		var schema []string
		for _, c := range b.Columns {
			schema = append(schema, strings.ToLower(c.Path), columntype.Canonical(platform, c.Type))
		}
		add(Schema, schema, harmed,
			ifAny(removed, phrase.New("LOST", "lost {0}", theColumns(removed))),
			ifAny(retyped, phrase.New("RETYPED", "changed the type of {0}", theColumns(retyped))),
			ifAny(added, phrase.New("GOT", "gained {0}", theColumns(added))))
	}
	lost, got := missingTags(a.Tags, b.Tags), missingTags(b.Tags, a.Tags)
	add(Tags, b.Tags, nil,
		ifAny(lost, phrase.New("LOST", "lost {0}", theTags(lost))),
		ifAny(got, phrase.New("GOT", "gained {0}", theTags(got))))
	var own phrase.Phrase
	wasMerged := a.Kind == "QUERY" && b.Kind != a.Kind // a log's note on a statement is not the description of its job
	if a.Description != b.Description && !wasMerged {
		own = phrase.New("NEW_DESCRIPTION", "has a new description")
	}
	add(Description, append(descriptions, b.Description), nil, own,
		ifAny(described, phrase.New("NEW_DESCRIPTION_OF", "has a new description for {0}", theColumns(described))))
	return changes
}

// missingTags returns the tags that others lacks, as text, except those of the analysis.
func missingTags(tags, others []graph.Tag) (missing []string) {
	for _, t := range tags {
		if mention.IsAnalysisTag(t.Name) || slices.Contains(others, t) {
			continue
		}
		text := t.Name
		if t.Value != "" {
			text += "=" + t.Value
		}
		if t.Column != "" {
			text += " on " + t.Column
		}
		missing = append(missing, text)
	}
	return missing
}

// maxListed is how many names a sentence has.
const maxListed = 5

func theColumns(names []string) phrase.Phrase {
	if len(names) == 1 {
		return phrase.New("THE_COLUMN", "the column {0}", names[0])
	}
	return phrase.New("THE_COLUMNS", "the columns {0}", phrase.List(names, maxListed))
}

func theTags(names []string) phrase.Phrase {
	if len(names) == 1 {
		return phrase.New("THE_TAG", "the tag {0}", names[0])
	}
	return phrase.New("THE_TAGS", "the tags {0}", phrase.List(names, maxListed))
}

// ifAny returns a phrase about some names, or "" if there are none.
func ifAny(names []string, p phrase.Phrase) phrase.Phrase {
	if len(names) == 0 {
		return ""
	}
	return p
}

// join joins the parts that are not empty.
func join(separator phrase.Phrase, parts ...phrase.Phrase) (all phrase.Phrase) {
	for _, p := range parts {
		if all != "" && p != "" {
			all += separator
		}
		all += p
	}
	return all
}
