package nebula

import (
	"strings"
	"testing"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/declared"
	"headwater/internal/testkit/graphtest"
)

func tableNamed(name string) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Region: "local", Namespace: "ns", Name: name}
}

func jobNamed(name string) graph.Name {
	return graph.Name{Kind: graph.ProcessKind, Region: "local", Namespace: "ns", Name: name}
}

// copyDelta returns a run of a job that copies a column from one table to another.
func copyDelta(run int, job, from, to, column string) graph.Delta {
	d := jobDelta(run, from)
	d.Subject = jobNamed(job)
	d.Content.Writes[0] = graph.Dataset{Name: tableNamed(to), Lineage: &graph.Lineage{Columns: []graph.ColumnLineage{
		{Column: column, Inputs: []graph.Source{{Name: tableNamed(from).Of(column), Kinds: graph.Identity}}},
	}}}
	return d
}

// aliasDelta returns a run of a job that reports aliases, such as "a>b b>c".
func aliasDelta(run int, aliases string) graph.Delta {
	d := jobDelta(run, "in")
	out := &d.Content.Writes[0]
	for alias := range strings.FieldsSeq(aliases) {
		from, to, _ := strings.Cut(alias, ">")
		out.Aliases = append(out.Aliases, graph.Alias{From: tableNamed(from), To: tableNamed(to)})
	}
	return d
}

func joinDelta(at int64, action graph.DeclarationAction) graph.Delta {
	join := graph.Declaration{Kind: graph.JobDeclaration, Action: action, Of: jobNamed("one"), From: jobNamed("two")}
	return declared.Delta(join, at)
}

func TestModelFollowsIndirectChanges(t *testing.T) {
	const conflicts = "t>a t>b w>a w>p p>y y>a y>t"
	removal := graph.Declaration{
		Kind: graph.FlowDeclaration, Action: graph.Remove, From: tableNamed("p"), Of: tableNamed("copy"),
	}
	for name, deltas := range map[string][]graph.Delta{
		"withdrawn alias":    {aliasDelta(0, "p>t"), aliasDelta(1, "")},
		"moved alias":        {aliasDelta(0, "p>t"), aliasDelta(1, "p>u")},
		"broken chain":       {aliasDelta(0, "p>t t>u u>v"), aliasDelta(1, "p>t u>v")},
		"conflict":           {aliasDelta(0, "p>t"), aliasDelta(1, "p>t p>u")},
		"indirect conflict":  {aliasDelta(0, "p>t p>u t>u"), aliasDelta(1, "p>t p>u")},
		"cycle of conflicts": {aliasDelta(0, conflicts), aliasDelta(1, conflicts+" t>w"), aliasDelta(2, conflicts)},
		"join and split": {
			copyDelta(0, "two", "q", "other", "id"), joinDelta(10, graph.Declare), joinDelta(11, graph.Remove),
		},
		"column of a removed flow": {declared.Delta(removal, 2), copyDelta(5, "one", "p", "copy", "key")},
	} {
		t.Run(name, func(t *testing.T) {
			r := startRegion(t, openOnFakeServer(t, modes["topology"], func(*Options) {}))
			r.send(copyDelta(0, "one", "p", "copy", "id"))
			for _, d := range deltas {
				r.send(d)
				r.checkModel()
			}
		})
		t.Run(name+" before a takeover", func(t *testing.T) {
			r := startRegion(t, openOnFakeServer(t, modes["topology"], func(*Options) {}))
			r.send(copyDelta(0, "one", "p", "copy", "id"))
			r.checkModel()
			for _, d := range deltas {
				r.send(d)
				r.whileStopped(func() { mustClose(t, r.takeOver(t)) })
				r.checkModel()
			}
		})
	}
}

func TestJoinedJobOutlivesOneOfItsNames(t *testing.T) {
	p := openOnFakeServer(t, modes["topology"], func(*Options) {})
	one, join := jobNamed("one"), graph.Content{JobAlias: &graph.JobAlias{Job: jobNamed("two")}}
	graphtest.Feed(t, p.store, copyDelta(0, "one", "a", "b", "id"), copyDelta(0, "two", "c", "b", "id"),
		graph.Delta{Subject: one, Origin: graph.JoinOrigin, Time: 2, Content: join},
		graph.Delta{Subject: one, Origin: "openlineage", Time: 3, State: graph.Deleting})
	v, err := p.store.View(t.Context(), view.At{})
	must(t, err)
	defer func() { must(t, v.Close()) }()
	var job view.Node
	_, err = v.Nodes(t.Context(), []graph.ID{one.ID()}, 0, func(n view.Node) error {
		job = n
		return nil
	})
	if err != nil || job.Name.Name != "two" || job.Deleted != 0 {
		t.Errorf("got job %q, deleted at %d, and error %v; want the live job two", job.Name.Name, job.Deleted, err)
	}
}
