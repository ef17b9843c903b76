package derivation

import (
	"context"
	"errors"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/naming"
	"headwater/internal/identity/sametable"
)

// maxCandidates is how many data stores with a similar name FindTable looks at, and how many of their users.
const maxCandidates = 100

// FindTable returns the data store that a job means by the name of a table, if the graph has one whose name ends with it.
// Of several, that one counts which jobs close to this one use: those with the same parent come first, by their names, then
// those of the same namespace. It returns false if none or several are left.
func FindTable(ctx context.Context, v view.View, job graph.Name, dialect string, table []string) (graph.Name, bool, error) {
	page, err := v.Search(ctx, view.SearchQuery{Text: strings.Join(table, "."), DataStores: true, Limit: maxCandidates})
	if err != nil {
		return graph.Name{}, false, err
	}
	var names []graph.Name
	nodes := map[graph.Name]graph.ID{}
	if _, err := v.Nodes(ctx, page.IDs, 0, func(n view.Node) error {
		// The job may be the one that has renamed the table.
		for _, name := range append([]graph.Name{n.Name}, n.Aliases...) {
			isOwn := name.Namespace == n.Name.Namespace
			if isOwn && endsWith(naming.Parts(name.Name), table) && runsOn(name.Namespace, dialect) {
				names, nodes[name] = append(names, name), n.ID
				break
			}
		}
		return nil
	}); err != nil {
		return graph.Name{}, false, err
	}
	best, most, several := graph.Name{}, -1, false
	for _, n := range names {
		near, err := nearness(ctx, v, job, nodes[n], false)
		if err != nil {
			return graph.Name{}, false, err
		}
		if near == 0 && len(table) == 1 {
			continue // too many tables have a name like this one
		}
		if near == most {
			several = true
		} else if near > most {
			best, most, several = n, near, false
		}
	}
	return best, most >= 0 && !several, nil
}

// findSchema returns the prefix of the tables in the schema that a job means by the end of such a prefix. Jobs close
// to it must use that schema, and no other of its name. Otherwise it returns false.
func findSchema(
	ctx context.Context, v view.View, job graph.Name, dialect string, end graph.Name,
) (prefix graph.Name, ok bool, _ error) {
	tables, err := view.StoredTablesIn(ctx, v, end)
	if err != nil {
		return prefix, false, err
	}
	schema := naming.Parts(strings.TrimSuffix(end.Name, "."))
	most, tried := 0, map[graph.Name]int{}
	for _, table := range tables {
		parts, candidate := naming.Parts(table.Name), table
		candidate.Name = table.Name[:strings.LastIndexByte(table.Name, '.')+1]
		fits := endsWith(parts[:len(parts)-1], schema) && runsOn(table.Namespace, dialect)
		if !fits || tried[candidate] == maxCandidates {
			continue
		}
		tried[candidate]++

		// After the statement, the name is an alias of the table in its new schema.
		id, err := v.Resolve(ctx, table.ID())
		if err != nil {
			return prefix, false, err
		}
		near, err := nearness(ctx, v, job, id, true)
		if err != nil {
			return prefix, false, err
		}
		if near > most {
			prefix, most, ok = candidate, near, true
		} else if near == most && candidate != prefix {
			ok = false
		}
	}
	return prefix, ok, nil
}

// endsWith reports whether the name of a data store ends with the parts of a table's name.
func endsWith(name, table []string) bool {
	from := len(name) - len(table)
	if from < 0 {
		return false
	}
	for i := range table {
		if !strings.EqualFold(name[from+i], table[i]) {
			return false
		}
	}
	return true
}

// runsOn reports whether SQL in a dialect may read tables of a namespace. An empty dialect may read all.
func runsOn(namespace, dialect string) bool {
	own := naming.PlatformOf(namespace).Dialect
	shared := own == "" || own == "hive" || own == "trino" // other engines read these tables too
	return dialect == "" || shared || own == dialect || own == naming.PlatformOf(sametable.PlatformOf(dialect)).Dialect
}

// nearness says how close the jobs that use a data store are to another job: 2 if one of them has the same parent, 1 if one
// is in the same namespace, otherwise 0. The names of jobs with a common parent begin with its name: shop.load, shop.report.
func nearness(ctx context.Context, v view.View, job graph.Name, store graph.ID, mayBeDeleted bool) (near int, err error) {
	var users []graph.ID
	for _, dir := range [...]graph.Direction{graph.Upstream, graph.Downstream} {
		query := view.FlowQuery{Layer: graph.UseLayer, Dir: dir, FromDeleted: mayBeDeleted}
		_, err := v.Flows(ctx, []graph.ID{store}, query, func(flows []view.Flow) error {
			for _, f := range flows {
				if users = append(users, f.To); len(users) >= maxCandidates {
					return errStop
				}
			}
			return nil
		})
		if err != nil && !errors.Is(err, errStop) {
			return 0, err
		}
	}
	parent, _, _ := strings.Cut(job.Name, ".")
	_, err = v.Nodes(ctx, users, 0, func(n view.Node) error {
		if n.Name.Namespace == job.Namespace {
			near = max(near, 1)
			if other, _, _ := strings.Cut(n.Name.Name, "."); other == parent {
				near = 2
			}
		}
		return nil
	})
	return near, err
}
