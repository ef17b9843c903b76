package scan

import (
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/ingest/sql"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// A SELECT * over a table with unknown columns becomes a table-level edge. Column lineage follows that edge only if no
// column-level edge joins the same tables. Otherwise the columns behind the star would seem to have no source.

// An openStar copies unknown columns from one table to another.
type openStar struct {
	from, to graph.Name
	line     int
	// keepsNames is set if the columns have the same names in both tables.
	keepsNames bool
}

// openStars returns the stars of a script that could not be expanded.
func (c analyzedScript) openStars(lineOf func(int) int) (stars []openStar) {
	for _, f := range c.analysis.Flows {
		to, ok := c.names.DataStore(f.Table)
		if !isWrite(f) && len(c.script.Outputs) == 1 {
			to, ok = nameOf(c.script.Outputs[0].Ref), true
		}
		creates := !isWrite(f) || f.Mode == "CREATE" || strings.HasSuffix(f.Mode, "VIEW")
		for _, out := range f.Outputs {
			if !ok || !out.Star || f.Statement == nil {
				continue
			}
			for _, s := range out.Sources {
				if from, ok := c.names.DataStore(s.Table); ok && from != to && s.Kinds&sql.Direct != 0 {
					line := lineOf(int(f.Statement.Start))
					stars = append(stars, openStar{from, to, line, creates && s.Column == "*"})
				}
			}
		}
	}
	return stars
}

// A starGraph follows columns through open stars. Names of columns are outermost ones.
type starGraph struct {
	catalog *catalog
	// stars has the stars that fill each table.
	stars map[graph.Name][]openStar
	// read has the columns of those tables that a script reads, and written those that one writes by name.
	read, written map[graph.Name][]string
	// hasColumnEdge has the pairs of a source and a target that a column-level edge joins.
	hasColumnEdge map[[2]graph.Name]bool
}

func (s *scanner) newStarGraph() *starGraph {
	g := &starGraph{
		catalog: s.catalog, stars: map[graph.Name][]openStar{}, hasColumnEdge: map[[2]graph.Name]bool{},
		read: map[graph.Name][]string{}, written: map[graph.Name][]string{},
	}
	for _, j := range s.jobs {
		for _, star := range j.stars {
			g.stars[star.to] = append(g.stars[star.to], star)
		}
	}
	add := func(columns map[graph.Name][]string, table graph.Name, path string) {
		if g.stars[table] != nil {
			columns[table] = appendMissing(columns[table], []string{graph.OutermostColumn(path)})
		}
	}
	for _, j := range s.jobs {
		for w := range j.derivedWrites {
			for i := 0; w.Lineage != nil && i < len(w.Lineage.Columns); i++ {
				add(g.written, w.Name, w.Lineage.Columns[i].Column)
			}
			w.Lineage.EachSource(func(from *graph.Source) {
				if from.Name.Column != "" {
					table := from.Name.DataStore()
					add(g.read, table, from.Name.Column)
					g.hasColumnEdge[[2]graph.Name{table, w.Name}] = true
				}
			})
		}
	}
	return g
}

func containsFold(names []string, name string) bool {
	return slices.ContainsFunc(names, func(other string) bool { return strings.EqualFold(name, other) })
}

// isNamed reports whether a writer of a table names one of its columns.
func (g *starGraph) isNamed(n graph.Name, column string) bool {
	return containsFold(g.written[n], column) || containsFold(g.catalog.some[n], column)
}

// origin returns the partly documented table from which all unknown columns of a table come, or nil.
func (g *starGraph) origin(n graph.Name) *table {
	for range len(g.stars) { // stars may form a cycle
		stars := g.stars[n]
		if len(stars) != 1 || !stars[0].keepsNames {
			return nil
		}
		n = stars[0].from
		if t := g.catalog.described[n]; g.stars[n] == nil && t != nil && t.Partial {
			return t
		}
	}
	return nil
}

// isDeadEnd reports whether column lineage stops at a star, or at one that is further upstream.
func (g *starGraph) isDeadEnd(star openStar, visited map[graph.Name]bool) bool {
	if g.hasColumnEdge[[2]graph.Name{star.from, star.to}] {
		return true
	}
	if visited[star.from] {
		return false
	}
	visited[star.from] = true
	return slices.ContainsFunc(g.stars[star.from], func(next openStar) bool { return g.isDeadEnd(next, visited) })
}

// untraced returns the columns of a table that can only come from a star, and whose source is not known.
func (g *starGraph) untraced(n graph.Name) []string {
	var traced []string
	if t := g.origin(n); t != nil {
		traced = t.names()
	}
	known, _ := g.catalog.knownColumns(n)
	return slices.DeleteFunc(slices.Concat(g.read[n], known), func(path string) bool {
		column := graph.OutermostColumn(path)
		return column == "*" || g.isNamed(n, column) || containsFold(traced, column)
	})
}

// followStars adds the columns that are read behind stars to the only table that can have them, so that a region
// derives their lineage. It returns an unread part for each star that still hides the source of a column.
func (s *scanner) followStars() (list []ingest.Unread) {
	g := s.newStarGraph()
	for _, n := range slices.SortedFunc(maps.Keys(g.read), graph.Name.Compare) {
		t := g.origin(n)
		for _, column := range g.read[n] {
			if t != nil && !g.isNamed(n, column) && !containsFold(t.names(), column) {
				t.Columns = append(t.Columns, metadata.Column{Name: column})
			}
		}
	}
	for _, j := range s.jobs {
		for _, star := range j.stars {
			columns := wordsOfColumns(g.untraced(star.to))
			if len(columns) == 0 || !g.isDeadEnd(star, map[graph.Name]bool{}) {
				continue
			}
			u := ingest.Unread{
				Where:          j.File,
				Line:           star.line,
				Extent:         ingest.UnreadColumns,
				Job:            &ingest.UnreadJob{Namespace: j.Namespace, Name: j.ID},
				WrittenColumns: columns,
			}.Because(problem.StarWithoutDefinition.New())
			u.Mentions.Add(mention.Named(star.from.Name, mention.Reads), mention.Named(star.to.Name, mention.Writes))
			if star.keepsNames {
				u.Mentions.Columns = columns
			}
			list = append(list, u)
		}
	}
	return list
}
