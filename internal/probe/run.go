package probe

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"headwater/internal/columntype"
	"headwater/internal/probe/database"
	"headwater/internal/probe/match"
	"headwater/internal/traced"
)

// A run is the state of one call of Probe.Run.
type run struct {
	*Probe
	tables     map[string]*table
	candidates map[*endpoint][]*candidate
	// inputs has the fields of each endpoint's requests, and hits those of all sources.
	inputs  map[*endpoint][]*source
	sources []*match.Source
	hits    map[match.Text][]hit
	controls
	// copies has the columns at both ends of the seen copies, and mutual those that were seen in both directions.
	copies, mutual map[[2]*column]bool
	// hasMatches is set once a value of a column has been found in a response, or one of a request in a column.
	hasMatches bool
	// shown has the columns that were seen in a response. mismatched has those whose fields have other values, although
	// the tests have not changed them.
	shown, mismatched map[*column]bool
}

// Run reads up to maxRows of each table that the recorded endpoints use, and returns the verdicts. It can be called
// once. It returns an error that names the cause if the recording, the traces and the databases do not fit together.
func (p *Probe) Run(ctx context.Context, databases []*database.DB, maxRows int) (*Report, error) {
	if err := p.counts.check(); err != nil {
		return nil, err
	}
	tables, err := p.findTables(databases)
	if err != nil {
		return nil, err
	}
	r := &run{Probe: p, tables: tables, candidates: map[*endpoint][]*candidate{}, inputs: map[*endpoint][]*source{}}
	r.mutual, r.shown, r.mismatched = map[[2]*column]bool{}, map[*column]bool{}, map[*column]bool{}
	r.findCandidates()
	for _, read := range []func(context.Context, *table, int) error{p.sampleWritten, p.lookUp} {
		for _, name := range slices.Sorted(maps.Keys(tables)) {
			if err := read(ctx, tables[name], maxRows); err != nil {
				return nil, err
			}
		}
	}
	for _, db := range databases {
		for _, t := range db.Tables {
			p.keys.addPublic(t.Name)
			for _, c := range t.Columns {
				p.keys.addPublic(c.Name)
			}
		}
	}
	r.lookUpRequests()

	// The copies of all endpoints help to tell which column a response shows.
	judgements := r.judgeAllWrites()
	for ends := range r.copies {
		if r.copies[[2]*column{ends[1], ends[0]}] {
			r.mutual[ends] = true
		}
	}
	if r.addFormerValues(judgements) || len(r.mutual) > 0 {
		judgements = r.judgeAllWrites()
	}
	report := &Report{Counts: p.counts, Began: p.index.Now[0]}
	for _, j := range judgements {
		report.Endpoints = append(report.Endpoints, j.judgeResponses())
	}
	report.LostWrites = r.lostWrites()
	return report, r.checkDatabases(databases, report)
}

func (r *run) judgeAllWrites() (judgements []*judgement) {
	r.copies = map[[2]*column]bool{}
	r.sortHits()
	r.findControls()
	for _, e := range r.recorded() {
		judgements = append(judgements, r.judgeWrites(e))
	}
	return judgements
}

func (r *run) findCandidates() {
	for _, e := range r.recorded() {
		r.candidates[e] = e.candidates(r.tables)
		written := map[*table]bool{}
		for _, c := range r.candidates[e] {
			if c.writes && c.written == nil {
				c.written = &target{name: c.name, samples: map[match.Text]*request{}, kind: writtenColumn}
			}
			if c.writes && !written[c.table] {
				written[c.table], c.table.writes = true, c.table.writes+e.writes
			}
		}
	}
}

// lookUpRequests looks up the values of the requests. All sources are then known, so it also checks the keys.
func (r *run) lookUpRequests() {
	var all []*match.Source
	for _, name := range slices.Sorted(maps.Keys(r.tables)) {
		columns, _ := r.tables[name].readable(func(*column) bool { return true })
		for _, c := range columns {
			all = append(all, c.values)
		}
	}
	for _, e := range r.recorded() {
		for _, field := range slices.Sorted(maps.Keys(e.inputs)) {
			s := &source{Place: traced.Place{Column: field}, values: r.index.NewSource(columntype.Unknown)}
			for _, value := range slices.Sorted(maps.Keys(e.inputs[field])) {
				s.values.AddAny(value, partsOf(value, columntype.Text))
			}
			r.inputs[e], all = append(r.inputs[e], s), append(all, s.values)
		}
	}
	r.keys.check(all)
	for _, e := range r.recorded() {
		for _, field := range e.fields {
			r.keys.checkSamples(field)
		}
	}
	r.sources = all
}

// sortHits sorts the hits of all sources by their texts.
func (r *run) sortHits() {
	r.hits = map[match.Text][]hit{}
	for _, s := range r.sources {
		for i := range s.Hits {
			r.hits[s.Hits[i].Text] = append(r.hits[s.Hits[i].Text], hit{&s.Hits[i], s})
		}
	}
	for _, list := range r.hits {
		slices.SortStableFunc(list, compareHits)
	}
}

// lostWrites returns Counts.LostWrites.
func (r *run) lostWrites() (n int) {
	for e, inputs := range r.inputs {
		if !slices.ContainsFunc(r.candidates[e], func(c *candidate) bool { return c.inserts }) {
			continue
		}
		for _, s := range inputs {
			isStored := func(h match.Hit) bool {
				return slices.ContainsFunc(r.candidates[e], func(c *candidate) bool {
					return c.inserts && c.written.samples[h.Text] != nil
				})
			}
			if slices.ContainsFunc(s.values.Hits, isStored) {
				return 0
			}
		}
		// One such field may be a password or a token, which is not stored as it is.
		if telling := keep(inputs, func(s *source) bool { return s.values.Telling > 0 }); len(telling) > 2 {
			n += e.writes
		}
	}
	return n
}

// checkDatabases returns an error if the databases are not those that the requests have used.
func (r *run) checkDatabases(databases []*database.DB, report *Report) error {
	var addresses []string
	for _, db := range databases {
		addresses = append(addresses, db.Address)
	}
	where := strings.Join(addresses, " and ")
	hasTelling := func(e EndpointReport) bool {
		return slices.ContainsFunc(e.Columns, func(c ColumnReport) bool {
			return c.Verdict == NotSeen || c.Reason == OtherValues
		})
	}
	var mismatched []string
	for c, isMismatched := range r.mismatched {
		if isMismatched && !r.shown[c] {
			mismatched = append(mismatched, c.place().String())
		}
	}
	const fewComputed = 2 // such as a masked card number
	switch {
	case r.counts.Tables == 0:
		return fmt.Errorf("%s: the user may read none of the columns that the requests use; grant it SELECT", where)
	case r.counts.Rows == 0:
		return fmt.Errorf("%s has no rows to compare: the tables that the requests use are empty or cannot be read; "+
			"probe it before the tests clean up", where)
	case !r.hasMatches && slices.ContainsFunc(report.Endpoints, hasTelling):
		return errors.New(where + " seems to be the wrong database: it has the right tables, but none of its values " +
			"is in a request or a response; name the database that the tests used, before they clean up")
	case len(mismatched) > max(fewComputed, len(r.shown)):
		return fmt.Errorf("%s seems to be the wrong database: it has the right tables, but the responses have other "+
			"values for %d columns, such as %s; name the database that the tests used, before they clean up",
			where, len(mismatched), slices.Min(mismatched))
	}
	return nil
}
