package tool

import (
	"cmp"
	"path"
	"strings"

	"headwater/ingest"
	"headwater/ingest/dashboard"
	"headwater/ingest/internal/bi"
	"headwater/ingest/internal/bi/lookml"
	"headwater/ingest/internal/bi/powerbi"
	"headwater/ingest/internal/bi/tableau"
	"headwater/ingest/task/parser"
	"headwater/internal/problem"
)

// The tools that are only read from files, as the schemes of their namespaces.
const (
	tableauTool = "tableau"
	lookerTool  = "looker"
	powerBITool = "powerbi"
)

// fileReaders read them, and extensions says whose a file is.
var (
	fileReaders = map[string]func([]bi.File, bi.Databases) *bi.Project{tableauTool: tableau.Read, lookerTool: lookml.Read, powerBITool: powerbi.Read}
	extensions  = map[string]string{".twb": tableauTool, ".tds": tableauTool, ".lkml": lookerTool, ".lookml": lookerTool}
)

// OfFile returns the tool to which a file belongs by its name, or an empty string. [Read] takes such files too.
func OfFile(file string) string {
	if powerbi.IsFile(file) {
		return powerBITool
	}
	return extensions[strings.ToLower(path.Ext(file))]
}

// readProject adds the items in the files of a tool that has no API here.
func readProject(to *ingest.Listing, tool string, files []File, o Options) {
	l := newLister(to, tool, nil, o)
	l.namespace, l.guessed = parser.StandIn(tool, o.Name), true // no server is needed, since files have no addresses there
	given := make([]bi.File, len(files))
	for i, f := range files {
		given[i] = bi.File(f)
	}
	project := fileReaders[tool](given, bi.Databases{Columns: o.Columns, Connect: func(name, platform, host, database string) (dashboard.Connection, problem.Value) {
		var it dashboard.Item
		c := l.connect(&it, name, address(platform, host, "", database))
		return c, cmp.Or(it.Reported()...)
	}})
	to.Problems = append(to.Problems, project.Problems...)
	to.Unread = append(to.Unread, project.Writes...)
	firstProblem := len(to.Problems)

	for _, m := range project.Metrics {
		it := l.itemOf(m.About)
		l.addField(&it, m.Column)
		l.emit(m.File, dashboard.Metric, &it)
	}
	charts := map[*bi.Chart]dashboard.Item{}
	for _, c := range project.Charts {
		it := l.itemOf(c.About)
		it.Tags = map[string]string{"type": c.Type}
		for _, column := range c.Columns {
			l.addField(&it, column)
		}
		it.Conditions = l.sourcesOf(&it, c.Rows)
		reference := l.emit(c.File, dashboard.Chart, &it)
		reference.As = c.Title
		charts[c] = reference
	}
	for _, d := range project.Dashboards {
		it := l.itemOf(d.About)
		for _, why := range d.Problems {
			it.Report(why)
		}
		for _, c := range d.Charts {
			it.Charts = append(it.Charts, charts[c])
		}
		l.emit(d.File, dashboard.Dashboard, &it)
	}
	to.Problems = append(to.Problems[:firstProblem], oncePerCause(to.Problems[firstProblem:])...)
}

// oncePerCause returns the first of the problems that differ only in their item, with the number of the others. All that uses a field
// has its problems.
func oncePerCause(problems []ingest.Problem) (first []ingest.Problem) {
	var others []int
	seen := map[problem.Value]int{}
	for _, p := range problems {
		ofItem, hasItem := p.Detail.Find(problem.OfItem)
		cause := ofItem.Arg(2)
		if i, ok := seen[cause]; ok && hasItem {
			others[i]++
			continue
		}
		seen[cause], first, others = len(first), append(first, p), append(others, 0)
	}
	for i, count := range others {
		if count > 0 {
			first[i] = first[i].Because(problem.RepeatedForItems.New(first[i].Why(), count))
		}
	}
	return first
}

// itemOf returns an item without sources. Its ID is also its name.
func (l *lister) itemOf(a bi.About) dashboard.Item {
	return dashboard.Item{Namespace: l.namespace, ID: a.ID, Description: a.Description}
}

func (l *lister) addField(it *dashboard.Item, c bi.Column) {
	it.Fields = append(it.Fields, dashboard.Field{Name: cmp.Or(c.Name, "value"), Expression: c.Formula, From: l.sourcesOf(it, c.Value)})
}

// sourcesOf returns the sources of a value, and gives its problems to an item.
func (l *lister) sourcesOf(it *dashboard.Item, v bi.Value) (sources []dashboard.Source) {
	for _, why := range v.Problems {
		it.Report(why)
	}
	for _, s := range v.Sources {
		source := dashboard.Source{Ref: s.Ref, Column: s.Column, Kinds: s.Kinds.Names(), Masking: s.Masked}
		if s.Metric != nil {
			metric := l.itemOf(s.Metric.About)
			source.Ref, source.Column = metric.Store(dashboard.Metric), cmp.Or(s.Metric.Name, "value")
		}
		sources = append(sources, source)
	}
	return sources
}
