// Package bitest tests the readers of package bi with files of cases.
package bitest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"headwater/ingest/dashboard"
	"headwater/ingest/internal/bi"
	"headwater/internal/problem"
)

// Databases takes a server that is not named for PostgreSQL at db.
var Databases = bi.Databases{Connect: func(_, platform, host, database string) (dashboard.Connection, problem.Value) {
	return dashboard.ParseConnection(cmp.Or(platform, "postgres") + "://" + cmp.Or(host, "db") + "/" + cmp.Or(database, "shop")), problem.Value{}
}}

// Run compares what a reader makes of the cases in the folder testdata. A case has files, each after == and its path. The reader must
// also survive each file being cut off anywhere.
func Run(t *testing.T, read func([]bi.File, bi.Databases) *bi.Project) {
	datadriven.Walk(t, "testdata", func(t *testing.T, file string) {
		datadriven.RunTest(t, file, func(_ *testing.T, d *datadriven.TestData) string {
			var files []bi.File
			for _, part := range strings.Split("\n"+d.Input, "\n== ")[1:] {
				name, text, _ := strings.Cut(part, "\n")
				files = append(files, bi.File{Path: name, Text: text + "\n"})
			}
			const step = 7
			for i, f := range files {
				for end := 0; end < len(f.Text); end += step {
					cut := slices.Clone(files)
					cut[i].Text = f.Text[:end]
					read(cut, Databases)
				}
			}
			return format(read(files, Databases))
		})
	})
}

func format(p *bi.Project) string {
	var b strings.Builder
	for _, m := range p.Metrics {
		fmt.Fprintf(&b, "metric %s: %s\n", m.ID, Format(m.Value))
	}
	for _, c := range p.Charts {
		fmt.Fprintf(&b, "%s %s\n", c.Type, c.ID)
		for _, column := range append(slices.Clone(c.Columns), bi.Column{Name: "(rows)", Value: c.Rows}) {
			fmt.Fprintf(&b, "  %s: %s\n", column.Name, Format(column.Value))
		}
	}
	for _, d := range p.Dashboards {
		var titles []string
		for _, why := range d.Problems {
			titles = append(titles, why.String())
		}
		for _, c := range d.Charts {
			titles = append(titles, c.Title)
		}
		fmt.Fprintf(&b, "dashboard %s: %s\n", d.ID, strings.Join(titles, ", "))
	}
	for _, problem := range p.Problems {
		fmt.Fprintln(&b, "unread:", problem)
	}
	return b.String()
}

// Format returns the sources of a value with their kinds, and its problems, each after an exclamation mark.
func Format(v bi.Value) string {
	var parts []string
	for _, s := range v.Sources {
		name := strings.TrimSuffix(s.Name+"#"+s.Column, "#")
		if s.Metric != nil {
			name = "{" + s.Metric.Name + "}"
		}
		kinds := s.Kinds.Names()
		if s.Masked {
			kinds = append(kinds, "masked")
		}
		parts = append(parts, strings.TrimSuffix(name+" "+strings.ToLower(strings.Join(kinds, "+")), " identity"))
	}
	slices.Sort(parts)
	for _, problem := range v.Problems {
		parts = append(parts, "! "+problem.String())
	}
	return cmp.Or(strings.Join(parts, ", "), "-")
}
