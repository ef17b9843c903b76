package score

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"sort"
	"strings"

	"headwater/ingest/sql"
)

// A SessionCase is one line of a file of sessions, which come from tests of DataHub: a sequence of
// steps, and the expected sources of each table at the end.
type SessionCase struct {
	ID      string `json:"id"`
	Dialect string `json:"dialect"`
	Steps   []struct {
		Op   string            `json:"op"`
		Args []json.RawMessage `json:"args"`
	} `json:"steps"`
	Expected map[string]struct {
		Upstreams []string    `json:"upstreams"`
		Columns   [][2]string `json:"columns"`
	} `json:"expected"`
}

// A stepArgument is the argument of a step: a query, a rename or a swap.
type stepArgument struct {
	Query         string `json:"query"`
	QueryText     string `json:"query_text"`
	DefaultDB     string `json:"default_db"`
	DefaultSchema string `json:"default_schema"`
	Downstream    string `json:"downstream"`
	Original      string `json:"original_urn"`
	NewURN        string `json:"new_urn"`
	URN1          string `json:"urn1"`
	URN2          string `json:"urn2"`
}

// tableOfURN returns the parts of the table name in a URN.
func tableOfURN(urn string) []string {
	parts := strings.Split(urn, ",")
	if len(parts) < 3 {
		return nil
	}
	return strings.Split(parts[1], ".")
}

// RunSessions analyzes sessions. The source tables of each table must equal the expected ones, and
// the result must contain the expected columns. A session that expects nothing only has to run.
// Written tables that are not expected are treated as temporary, because the original tests define
// temporary tables by a pattern of names that is not part of the case.
func RunSessions(r io.Reader) (Tally, []Miss, error) {
	var t Tally
	var misses []Miss
	scan := bufio.NewScanner(r)
	scan.Buffer(nil, 64<<20)
	for scan.Scan() {
		var s SessionCase
		if err := json.Unmarshal(scan.Bytes(), &s); err != nil {
			return t, misses, fmt.Errorf("read session: %w", err)
		}
		want, got, right, err := s.run()
		if err != nil {
			return t, misses, fmt.Errorf("session %s: %w", s.ID, err)
		}
		t.add(right)
		if !right {
			misses = append(misses, Miss{ID: s.ID, Dialect: s.Dialect, What: "session", Want: want, Got: got})
		}
	}
	return t, misses, scan.Err()
}

// run runs the steps of a session and compares the flows.
func (s *SessionCase) run() (want, got []string, right bool, err error) {
	known := sql.Schema{}
	session := sql.NewSession(sql.Options{Dialect: s.Dialect, Catalog: known})
	var written []*sql.Table
	for _, step := range s.Steps {
		if len(step.Args) == 0 {
			continue
		}
		if step.Op == "add_raw_schema_info" {
			var urn string
			if err := json.Unmarshal(step.Args[0], &urn); err != nil {
				return nil, nil, false, err
			}
			one := sql.Schema{}
			if err := json.Unmarshal([]byte(`{"t":`+string(step.Args[1])+`}`), &one); err != nil {
				return nil, nil, false, err
			}
			known[strings.Join(tableOfURN(urn), ".")] = one["t"]
			continue
		}
		var o stepArgument
		if err := json.Unmarshal(step.Args[0], &o); err != nil {
			return nil, nil, false, err
		}
		switch step.Op {
		case "add_observed_query":
			d := sql.Defaults{Catalog: o.DefaultDB, Database: o.DefaultSchema}
			written = append(written, session.Add(o.Query, d).Outputs...)
		case "add_preparsed_query":
			d := sql.Defaults{}
			if n := tableOfURN(o.Downstream); len(n) == 3 {
				d = sql.Defaults{Catalog: n[0], Database: n[1]}
			}
			written = append(written, session.Add(o.QueryText, d).Outputs...)
		case "add_table_rename":
			session.Rename(tableOfURN(o.Original), tableOfURN(o.NewURN))
		case "add_table_swap":
			session.Swap(tableOfURN(o.URN1), tableOfURN(o.URN2))
		}
	}
	if len(s.Expected) > 0 {
		for _, t := range written {
			if _, ok := s.Expected[fold(t.String())]; !ok {
				session.Temporary(t.Parts...)
			}
		}
	}
	want, got, right = s.compare(session.Flows())
	return want, got, right, nil
}

// compare compares the flows of a session with the expected ones.
func (s *SessionCase) compare(flows []*sql.Target) (want, got []string, right bool) {
	type table struct{ up, pairs []string }
	ours := make(map[string]*table)
	for _, f := range flows {
		name := fold(f.Table.String())
		t := ours[name]
		if t == nil {
			t = new(table)
			ours[name] = t
		}
		for _, in := range f.Inputs {
			if n := fold(in.String()); !slices.Contains(t.up, n) {
				t.up = append(t.up, n)
			}
		}
		for _, o := range f.Outputs {
			for _, src := range o.Sources {
				if src.Kinds&sql.Direct != 0 {
					t.pairs = append(t.pairs, fold(src.Table.String()+"."+src.Column)+" -> "+name+"."+fold(o.Name))
				}
			}
		}
	}
	right = true
	for _, name := range sortedKeys(s.Expected) {
		e := s.Expected[name]
		want = append(want, name+" <- "+strings.Join(foldAll(e.Upstreams), " "))
		t := ours[name]
		if t == nil || !sameSet(t.up, e.Upstreams) {
			right = false
			continue
		}
		for _, p := range e.Columns {
			if line := fold(p[0] + " -> " + p[1]); !slices.Contains(t.pairs, line) {
				want, right = append(want, line), false
			}
		}
	}
	for name, t := range ours {
		if len(t.up) == 0 {
			continue
		}
		sort.Strings(t.up)
		got = append(got, name+" <- "+strings.Join(t.up, " "))
		got = append(got, t.pairs...)
		if _, ok := s.Expected[name]; !ok && len(s.Expected) > 0 {
			right = false
		}
	}
	sort.Strings(got)
	return want, got, right
}
