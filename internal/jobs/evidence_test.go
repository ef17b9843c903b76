package jobs

import (
	"testing"
	"time"

	"headwater/graph"
	"headwater/internal/sqlshape"
)

func tableID(name string) graph.ID {
	return graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "db", Name: name}.ID()
}

// writer returns a process that fills the table t from a source, in runs of a minute that start at some hours.
func writer(c class, system, name, source, sql string, hours ...int) *process {
	o := &output{names: []string{"t"}, sources: []graph.ID{tableID(source)}, scripts: []sqlshape.Script{sqlshape.Of(sql, "")}}
	p := &process{
		member: member{name: graph.Name{Namespace: system, Name: name}}, class: c, system: system, short: shortName(name),
		outputs: map[graph.ID]*output{tableID("t"): o}, tables: []graph.ID{tableID("t")},
	}
	for _, hour := range hours {
		start := int64(time.Duration(hour) * time.Hour)
		p.runs, p.last = append(p.runs, period{start, start + int64(time.Minute)}), start+int64(time.Minute)
	}
	return p
}

func TestEvidence(t *testing.T) {
	const sql, other = "insert into t select a from s", "insert into t select b from s"
	job := writer(scheduledClass, "airflow", "night.fill", "s", sql, 1, 25, 49)
	neighbour := writer(definedClass, "repo", "neighbour.sql", "u", "insert into t select a from u")
	for name, c := range map[string]struct {
		p     *process
		alone bool
		want  evidence
	}{
		"its file":                       {p: writer(definedClass, "repo", "x.sql", "s", sql), want: sameText},
		"a file of its name":             {p: writer(definedClass, "repo", "sql/fill.sql", "s", other), want: sameName},
		"the only file":                  {p: writer(definedClass, "repo", "x.sql", "s", other), alone: true, want: onlyWriters},
		"one of two files":               {p: writer(definedClass, "repo", "x.sql", "s", other)},
		"a statement during its runs":    {p: writer(statementClass, "log", "INSERT t", "s", other, 1, 25), want: coincide},
		"one that coincides by chance":   {p: writer(statementClass, "log", "INSERT t", "s", other, 1, 2, 3, 4)},
		"one with another source":        {p: writer(statementClass, "log", "INSERT t", "u", "insert into t select a from u", 1, 25)},
		"a task of the same scheduler":   {p: writer(scheduledClass, "airflow", "day.fill", "s", sql, 1, 25, 49)},
		"the same text at other times":   {p: writer(engineClass, "spark", "app.insert", "s", sql, 2, 26)},
		"the engine that the task calls": {p: writer(engineClass, "spark", "app.insert", "s", sql, 1, 25), want: sameText | coincide},
	} {
		writers := []*process{job, c.p, neighbour}
		if c.alone {
			writers = writers[:2]
		}
		if got := compare(c.p, job, tableID("t"), writers); got != c.want {
			t.Errorf("%s: the evidence is %08b, want %08b", name, got, c.want)
		}
	}
}
