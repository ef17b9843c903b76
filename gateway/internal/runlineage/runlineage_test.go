package runlineage

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"headwater/analysis/health"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/derive"
	"headwater/internal/jobs/runuse"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/statetest"
)

type state struct{ statetest.Map }

func (state) Err() error { return nil }

func jobName(name string) graph.Name {
	return graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: name}
}

// parseRun returns the end of a run from "JOB-N INPUTS > OUTPUTS; SQL". A data store is NAME or NAME@PARTITION.
func parseRun(line string, at time.Time) graph.Delta {
	line, sql, _ := strings.Cut(line, ";")
	words := strings.Fields(line)
	job, _, _ := strings.Cut(words[0], "-")
	d := graph.Delta{Subject: jobName(job), Origin: "openlineage", Run: words[0], State: graph.Completed}
	d.Time, d.Content.SQL = at.UnixNano(), sql
	list := &d.Content.Reads
	for _, word := range words[1:] {
		if word == ">" {
			list = &d.Content.Writes
			continue
		}
		name, partition, _ := strings.Cut(word, "@")
		store := graph.Dataset{Name: graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: name}}
		if name == "view" {
			store.Facts.Kind = "VIEW"
		}
		*list = append(*list, store)
		seen := graph.Observation{Name: store.Name, Partitions: strings.Fields(partition)}
		if list == &d.Content.Reads {
			seen.Facets, seen.Partitions = fmt.Appendf(nil, `{"readPartitions": %q}`, seen.Partitions), nil
		}
		d.Observed = append(d.Observed, seen)
	}
	return d
}

func TestConsumers(t *testing.T) {
	const rest = "|r-1 t > u|w-2 a > t; %s select * from a|r-2 t > u"
	for name, c := range map[string]struct {
		runs, want, doubt string
		old, joined       bool
	}{
		"overwritten": {runs: "w-1 a > t" + fmt.Sprintf(rest, "insert overwrite table t"), want: "r-1 TIME"},
		"appended":    {runs: "w-1 a > t" + fmt.Sprintf(rest, "insert into t"), want: "r-1 TIME, r-2 TIME"},
		"truncated": {
			runs: "w-1 a > t" + fmt.Sprintf(rest, "truncate table t; insert into t"),
			want: "r-1 TIME", doubt: "assumed",
		},
		"updated": {runs: "w-1 a > t|d-1 t > t|r-1 t > u", want: "d-1 TIME, r-1 TIME"},
		"view":    {runs: "w-1 a > t|v-1 t > view|r-1 view > u", want: "r-1 TIME"},
		"dated":   {runs: "w-1 a > t@2026-03-01|r-1 t@2026-02-28 > u|r-2 t@2026-03-01 > u", want: "r-2 PARTITION"},
		"old":     {runs: "w-1 a > t|r-1 t > u", old: true, want: "r-1 JOB", doubt: "not recorded"},
		"joined":  {runs: "w-1|spark-1 a > t|r-1 t > u", joined: true, want: "r-1 TIME"},
		"limit":   {runs: "w-1 a > t|r-1 t|r-2 t|r-3 t", want: "r-1 TIME, r-2 TIME, cut"},
		"broken":  {runs: "w-1; insert into t select * from a; insert ) ( x|r-1 t", want: "r-1 TIME", doubt: "unknown"},
	} {
		t.Run(name, func(t *testing.T) {
			model, store, stored := graphtest.NewModel("local"), health.NewStore(24*time.Hour), state{statetest.Map{}}
			for i, line := range strings.Split(c.runs, "|") {
				d := parseRun(line, time.Now().Add(time.Duration(i)*10*time.Second-time.Hour))
				graphtest.Feed(t, model, d)
				if c.old {
					d.Content = graph.Content{}
				}
				store.Record(stored, [][]graph.Delta{{d}})()
			}
			deriver := &derive.Deriver{Naming: derive.Naming{{Tables: []derive.TableRule{{Namespace: "db"}}}}}
			sql := func(job graph.Name, c *graph.Content) (runuse.Set, error) {
				return deriver.Uses(t.Context(), job, c, nil), nil
			}
			source := func(ctx context.Context, q health.Question) (a health.Answer, _ []view.Gap, err error) {
				if q.Topic.IsLineage() {
					a, err = store.AnswerLineage(ctx, stored, q, time.Now(), sql)
				} else {
					a, err = store.Answer(ctx, stored, q, time.Now())
				}
				return a, nil, err
			}
			v, err := model.View(t.Context(), view.At{})
			if err != nil {
				t.Fatal(err)
			}
			job := &view.Node{ID: jobName("w").ID(), Name: jobName("w")}
			if c.joined {
				job.Aliases = []graph.Name{jobName("spark")}
			}

			q := Query{Job: job, Run: "w-1", Consumers: true, Limit: 2}
			a, err := Find(t.Context(), Sources{v, model, source, nil}, q)
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, l := range a.Consumers {
				got = append(got, l.Reader.ID+" "+string(l.Evidence))
			}
			if a.Cut {
				got = append(got, "cut")
			}
			if strings.Join(got, ", ") != c.want {
				t.Errorf("got %q, want %s", got, c.want)
			}
			if (c.doubt == "") != (len(a.Doubts) == 0) || !strings.Contains(fmt.Sprint(a.Doubts), c.doubt) {
				t.Errorf("got the doubts %v, want %q", a.Doubts, c.doubt)
			}
		})
	}
}
