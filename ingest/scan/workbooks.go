package scan

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"headwater/ingest"
	"headwater/ingest/dashboard"
	"headwater/ingest/dashboard/tool"
	"headwater/ingest/metadata"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// workbookKind is the kind of the files of Tableau, Power BI and Looker.
const workbookKind = "workbook"

// isPackagedWorkbook reports whether a file is an archive with such files. It may also have large extracts of data.
func isPackagedWorkbook(file string) bool {
	return hasExtension(file, ".twbx", ".tdsx", ".pbit", ".pbix")
}

// readWorkbooks lists their calculated fields, charts and dashboards. It needs the columns of the tables that the folder makes.
func (s *scanner) readWorkbooks() {
	groups := map[string][]tool.File{}
	add := func(file string, f tool.File) {
		key := strings.Join(append([]string{tool.OfFile(f.Path)}, s.settings.of(file).Namespaces...), "\n")
		groups[key] = append(groups[key], f)
	}
	for _, f := range s.files {
		if f.kind == workbookKind {
			add(f.path, tool.File{Path: f.path, Text: f.text})
		}
	}
	kept := 0 // bytes of the files in archives
	for _, archive := range s.all.Paths {
		if !isPackagedWorkbook(archive) {
			continue
		}
		err := s.unpack(archive, kept, func(name string) bool { return tool.OfFile(archive+"/"+name) != "" }, func(f tool.File) {
			add(archive, f)
			kept += len(f.Text)
		})
		if s.files = append(s.files, &file{path: archive, kind: workbookKind}); err != nil {
			s.listing.Problems = append(s.listing.Problems,
				ingest.Problem{Where: archive, Unread: true}.Because(problem.Of(err)))
		}
	}
	for _, key := range slices.Sorted(maps.Keys(groups)) {
		parts := strings.Split(key, "\n")
		var found ingest.Listing
		tool.Read(&found, parts[0], groups[key], tool.Options{Name: s.name, Namespaces: parts[1:], Columns: s.catalog.columns})
		isBroken := func(p ingest.Problem) bool { return p.Unread && tool.OfFile(p.Where) == parts[0] }
		hasLine := func(p ingest.Problem) bool { return isBroken(p) && p.Line > 0 } // others are not of a kind that is read
		if i := slices.IndexFunc(s.listing.Problems, isBroken); i >= 0 {
			withhold(&found, s.listing.Problems[i].Where)
		} else if i := slices.IndexFunc(found.Problems, hasLine); i >= 0 {
			withhold(&found, found.Problems[i].Where)
		}
		s.workbookWrites = append(s.workbookWrites, found.Unread...)
		s.reports, s.listing.Problems = append(s.reports, found.Items...), append(s.listing.Problems, found.Problems...)
	}
}

// confineWorkbooks makes the files of dashboards that were not understood count only as readers of the tables that they mention.
// They only write what their initial SQL is known to.
func (s *scanner) confineWorkbooks() {
	l, seen := &s.listing, map[string]bool{}
	isWorkbook := func(file string) bool { return tool.OfFile(file) != "" || isPackagedWorkbook(file) }
	for _, u := range l.Unread {
		seen[u.Where] = true
	}
	for _, p := range l.Problems {
		if p.Unread && isWorkbook(p.Where) && !seen[p.Where] {
			u := ingest.Unread{Where: p.Where, Line: p.Line, Mentions: mention.Set{Tables: mention.OfPath(p.Where)}}.
				Because(p.Why())
			l.Unread, seen[p.Where] = append(l.Unread, u), true
		}
	}
	for i := range l.Unread {
		if m := &l.Unread[i].Mentions; isWorkbook(l.Unread[i].Where) {
			for j := range m.Tables {
				m.Tables[j].Use = mention.Reads
			}
			m.Unnamed &= mention.Reads
		}
	}
	l.Unread = append(l.Unread, s.workbookWrites...)
}

func lacksDefinition(why problem.Value) bool { return why.Has(problem.LacksDefinition) }

// withhold takes the items out of a listing that may lack what a broken file defines. What an earlier scan has found for them then stays.
func withhold(l *ingest.Listing, broken string) {
	seen := map[string]bool{}
	l.Items = slices.DeleteFunc(l.Items, func(item ingest.Item) bool {
		var members map[dashboard.Kind]dashboard.Item
		_ = json.Unmarshal(item.Body, &members) // it has just been made
		for _, it := range members {
			if !slices.ContainsFunc(it.Reported(), lacksDefinition) {
				return false
			}
		}
		if !seen[item.Where] {
			seen[item.Where] = true
			l.Problems = append(l.Problems,
				ingest.Problem{Where: item.Where, Unread: true}.Because(problem.ItemsWithheld.New(broken)))
		}
		return true
	})
}

// A Report is a dashboard of Tableau, Power BI or Looker, or a chart that is on none.
type Report struct {
	Kind, Name string
	// Columns has those that it uses, by the name of their table. An empty one stands for its rows, and * for any column.
	Columns map[string][]string
}

// Reports returns those in some files, with the tables behind all their fields.
func Reports(ctx context.Context, files Files, o Options) ([]Report, error) {
	files.Paths = slices.DeleteFunc(slices.Clone(files.Paths), func(file string) bool { return tool.OfFile(file) == "" && !isPackagedWorkbook(file) })
	s, err := newScanner(ctx, files, o)
	if err != nil || len(files.Paths) == 0 {
		return nil, err
	}
	s.read()

	// Items come after those that they use.
	var reports []Report
	byName, shown := map[string]Report{}, map[string]bool{}
	for _, message := range s.reports {
		var members map[dashboard.Kind]dashboard.Item
		if err := json.Unmarshal(message.Body, &members); err != nil {
			return nil, err
		}
		for kind, it := range members {
			r := reportOf(kind, &it, byName)
			for _, chart := range it.Charts {
				shown[chart.ID] = true
			}
			if byName[it.Store(kind).Name] = r; kind != dashboard.Metric {
				reports = append(reports, r)
			}
		}
	}
	return slices.DeleteFunc(reports, func(r Report) bool { return r.Kind == string(dashboard.Chart) && shown[r.Name] }), ctx.Err()
}

// reportOf returns an item as a report. others has those that it may use, by the names of their data stores.
func reportOf(kind dashboard.Kind, it *dashboard.Item, others map[string]Report) Report {
	r := Report{Kind: string(kind), Name: it.ID, Columns: map[string][]string{}}
	sources := slices.Clone(it.Conditions)
	for _, f := range it.Fields {
		sources = append(sources, f.From...)
	}
	for _, chart := range it.Charts {
		sources = append(sources, dashboard.Source{Ref: metadata.Ref{Namespace: it.Namespace, Name: chart.Store(dashboard.Chart).Name}})
	}
	for _, s := range sources {
		switch {
		case s.Namespace == it.Namespace:
			for table, columns := range others[s.Name].Columns {
				r.Columns[table] = append(r.Columns[table], columns...)
			}
		case s.Column == "" && len(it.Problems) > 0:
			r.Columns[s.Name] = append(r.Columns[s.Name], "*")
		default:
			r.Columns[s.Name] = append(r.Columns[s.Name], strings.ToLower(s.Column))
		}
	}
	for table, columns := range r.Columns {
		r.Columns[table] = slices.Compact(slices.Sorted(slices.Values(columns)))
	}
	return r
}
