package walk

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"maps"
	"slices"

	"headwater/graph"
)

// A cursor is the end of a page: the level and ID of its last node, with hashes of the query and of the state of the
// graph.
type cursor struct {
	Level int    `json:"l"`
	ID    string `json:"i"`
	Query uint64 `json:"q"`
	Marks uint64 `json:"m"`
}

// hash identifies a query regardless of pages. The text that it hashes must not change for existing queries: during an
// upgrade, a client may get its next page from a gateway of another release.
func (q *LineageQuery) hash() uint64 {
	h, f := fnv.New64a(), &q.Filter
	fmt.Fprintf(h, "{Root:%v Direction:%v Granularity:%v Depth:%v Kinds:%v ",
		q.Root, q.Direction, q.Granularity, q.Depth, q.Kinds)
	fmt.Fprintf(h, "Filter:{Namespaces:%v Regions:%v DataStoreKinds:%v ProcessKinds:%v Platforms:%v Owners:%v Tags:%v ",
		f.Namespaces, f.Regions, f.DataStoreKinds, f.ProcessKinds, f.Platforms, f.Owners, f.Tags)
	fmt.Fprintf(h, "Origins:%v PassThrough:%v} Limit:0 After: NodesOnly:false}", f.Origins, f.PassThrough)
	if f.Deleted != SkipDeleted {
		fmt.Fprintf(h, " Deleted:%d", f.Deleted)
	}
	if f.ActiveOnly || len(f.Environments) > 0 {
		fmt.Fprintf(h, " ActiveOnly:%v Environments:%q", f.ActiveOnly, f.Environments)
	}
	if f.SkipUnseen {
		fmt.Fprint(h, " SkipUnseen")
	}
	for _, r := range q.allRoots()[1:] {
		fmt.Fprintf(h, " Root:%v", r.ID)
	}
	return h.Sum64()
}

// hashState identifies what, apart from the query, determines its answer.
func (q *LineageQuery) hashState(marks map[string]graph.Mark) uint64 {
	h := fnv.New64a()
	for _, region := range slices.Sorted(maps.Keys(marks)) {
		fmt.Fprintf(h, "%s#%d ", region, marks[region].Revision)
	}
	if q.Hiding != nil {
		fmt.Fprint(h, q.Hiding.Version)
	}
	return h.Sum64()
}

func (c cursor) String() string {
	b, err := json.Marshal(c)
	if err != nil {
		panic(err) // cannot fail for these fields
	}
	return base64.RawURLEncoding.EncodeToString(b)
}

func parseCursor(s string, query uint64) (c cursor, id graph.ID, err error) {
	bad := &graph.BadInputError{What: "after: not a cursor that this query returned"}
	b, err := base64.RawURLEncoding.DecodeString(s)
	if err != nil || json.Unmarshal(b, &c) != nil || c.Query != query {
		return c, id, bad
	}
	if id, err = graph.ParseID(c.ID); err != nil {
		return c, id, bad
	}
	return c, id, nil
}
