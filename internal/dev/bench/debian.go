package main

import (
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"

	"headwater/graph"
	"headwater/internal/testkit/graphtest"
)

// debian builds a store with the package graph of Debian, in which each package is a job that reads the packages it
// depends on. It returns the folder and the packages to query, or an empty folder if the graph is not available.
func (r *suite) debian(ctx context.Context) (dir string, roots []graph.ID, err error) {
	f, err := os.Open(filepath.Join(r.Inputs, "graphs", "debian-bookworm", "edges.csv.gz"))
	if errors.Is(err, os.ErrNotExist) {
		r.report("skipping the package graph of Debian: not found in %s", r.Inputs)
		return "", nil, nil
	}
	if err != nil {
		return "", nil, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	z, err := gzip.NewReader(f)
	if err != nil {
		return "", nil, err
	}
	deltas, err := graphtest.Packages(z)
	if err != nil {
		return "", nil, err
	}
	b, err := os.ReadFile(filepath.Join(r.Inputs, "graphs", "debian-bookworm", "expected.json"))
	if err != nil {
		return "", nil, err
	}
	var expected struct {
		Answers []struct {
			Start, Direction string
			MaxHops          *int `json:"max_hops"`
			Reachable        int
		} `json:"answers_hard_edges_only"`
	}
	if err := json.Unmarshal(b, &expected); err != nil {
		return "", nil, err
	}
	for _, a := range expected.Answers {
		threeHops := a.Direction == "downstream" && a.MaxHops != nil && *a.MaxHops == 3
		if id := graphtest.Package(a.Start).ID(); threeHops && a.Reachable > 0 && !slices.Contains(roots, id) {
			roots = append(roots, id)
		}
	}
	dir, err = r.buildStore(ctx, "debian", len(deltas), func(i int) graph.Delta { return deltas[i] })
	return dir, roots, err
}
