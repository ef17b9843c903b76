package heat

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"math"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"headwater/analysis/report"
	"headwater/graph/snapshot"
	"headwater/internal/testkit/snapshottest"
)

// pageRank is the power iteration of the textbook. Each edge is a flow, and so a reference from its target to its source.
func pageRank(weights []float64, edges [][2]int) []float64 {
	n, sum := len(weights), 0.0
	inputs := make([]float64, n)
	for _, e := range edges {
		inputs[e[1]]++
	}
	for _, w := range weights {
		sum += w
	}
	rank := slices.Repeat([]float64{1 / float64(n)}, n)
	for range 200 {
		next, jumps := make([]float64, n), 0.15
		for _, e := range edges {
			next[e[0]] += 0.85 * rank[e[1]] / inputs[e[1]]
		}
		for i := range rank {
			if inputs[i] == 0 {
				jumps += 0.85 * rank[i]
			}
		}
		for i := range next {
			next[i] += jumps * weights[i] / sum
		}
		rank = next
	}
	return rank
}

// wantRanks compares the heat of the data stores 0, 1 … with their ranks.
func wantRanks(t *testing.T, g *snapshottest.Graph, s *snapshot.Snapshot, d *report.Demand, ranks []float64) {
	t.Helper()
	h, err := Compute(t.Context(), s, d)
	if err != nil {
		t.Fatal(err)
	}
	worst := 0.0
	for i, want := range ranks {
		worst = max(worst, math.Abs(h.Of(s.Find(g.Store(fmt.Sprint(i)).ID))/float64(len(ranks))-want))
	}
	if t.Logf("%d data stores, the largest difference is %.2g", len(ranks), worst); !(worst < 1e-8) || h.Len() != len(ranks) {
		t.Fail()
	}
}

func TestHubsCyclesAndReads(t *testing.T) {
	var g snapshottest.Graph
	var ins, outs string
	edges := [][2]int{{20, 0}, {21, 40}, {40, 41}, {41, 40}, {41, 22}}
	for _, e := range edges {
		g.Flow(fmt.Sprint(e[0]), fmt.Sprint(e[1]))
	}
	for i := range 20 {
		ins, outs = fmt.Sprint(ins, " ", i), fmt.Sprint(outs, " ", 20+i)
		for j := range 20 {
			edges = append(edges, [2]int{i, 20 + j})
		}
	}
	g.Task("wide", ins, outs)
	s := g.Build()
	read, weights := s.Find(g.Store("41").ID), slices.Repeat([]float64{1}, 42)
	weights[41] = 11
	if s.Hubs() != 1 {
		t.Fatal("there is no hub")
	}
	d := &report.Demand{Reads: map[snapshot.Node]float64{read: 1000}, Calls: map[snapshot.Node]float64{read: 23}}
	wantRanks(t, &g, s, d, pageRank(weights, edges))
}

const networkx = `import json, sys, networkx
n, edges = json.load(sys.stdin)
g = networkx.DiGraph((to, source) for source, to in edges)
g.add_nodes_from(range(n))
rank = networkx.pagerank(g, tol=1e-15, max_iter=1000)
json.dump([rank[i] for i in range(n)], sys.stdout)`

func TestLargeDbtProject(t *testing.T) {
	var project struct {
		Nodes [][]string
		Edges [][2]int
	}
	file, err := gzip.NewReader(bytes.NewReader(snapshottest.Input(t, "large-dbt/spellbook.graph.json.gz")))
	if err == nil {
		err = json.NewDecoder(file).Decode(&project)
	}
	if err != nil {
		t.Fatal(err)
	}
	var g snapshottest.Graph
	for i := range project.Nodes {
		g.Store(fmt.Sprint(i))
	}
	for _, e := range project.Edges {
		g.Flow(fmt.Sprint(e[0]), fmt.Sprint(e[1]))
	}
	s := g.Build()
	t.Run("power iteration", func(t *testing.T) {
		wantRanks(t, &g, s, &report.Demand{}, pageRank(slices.Repeat([]float64{1}, len(project.Nodes)), project.Edges))
	})
	t.Run("networkx", func(t *testing.T) {
		input, _ := json.Marshal([]any{len(project.Nodes), project.Edges})
		var problem strings.Builder
		python := exec.CommandContext(t.Context(), "python3", "-c", networkx)
		python.Stdin, python.Stderr = bytes.NewReader(input), &problem
		output, err := python.Output()
		if python.Err != nil || strings.Contains(problem.String(), "ModuleNotFoundError") {
			t.Skip("it needs python3 with networkx and scipy")
		}
		var ranks []float64
		if err != nil || json.Unmarshal(output, &ranks) != nil {
			t.Fatal(err, problem.String())
		}
		wantRanks(t, &g, s, &report.Demand{}, ranks)
	})
}
