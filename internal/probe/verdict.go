package probe

import (
	"cmp"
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
	inputs map[*endpoint][]*source
	hits   map[match.Text][]hit
	controls
	// hasMatches is set once a value of a column has been found in a response, or one of a request in a column.
	hasMatches bool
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
	r.collectHits()
	r.findControls()

	report := &Report{Counts: p.counts}
	for _, e := range p.recorded() {
		report.Endpoints = append(report.Endpoints, r.judge(e))
	}
	report.LostWrites = r.lostWrites()
	return report, r.checkDatabases(databases, report)
}

func (r *run) findCandidates() {
	for _, e := range r.recorded() {
		r.candidates[e] = e.candidates(r.tables)
		written := map[*table]bool{}
		for _, c := range r.candidates[e] {
			if c.writes && c.written == nil {
				c.written = &target{name: c.name, samples: map[match.Text]*request{}, isColumn: true}
			}
			if c.writes && !written[c.table] {
				written[c.table], c.table.writes = true, c.table.writes+e.writes
			}
		}
	}
}

// collectHits looks up the values of the requests, and sorts the hits of all sources by their texts.
func (r *run) collectHits() {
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
	r.hits = map[match.Text][]hit{}
	for _, s := range all {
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
		return slices.ContainsFunc(e.Columns, func(c ColumnReport) bool { return c.Verdict == NotSeen })
	}
	switch {
	case r.counts.Tables == 0:
		return fmt.Errorf("%s: the user may read none of the columns that the requests use; grant it SELECT", where)
	case r.counts.Rows == 0:
		return fmt.Errorf("%s has no rows to compare: the tables that the requests use are empty or cannot be read; "+
			"probe it before the tests clean up", where)
	case !r.hasMatches && slices.ContainsFunc(report.Endpoints, hasTelling):
		return errors.New(where + " seems to be the wrong database: it has the right tables, but none of its values " +
			"is in a request or a response; name the database that the tests used, before they clean up")
	}
	return nil
}

// A judgement collects the findings about one endpoint.
type judgement struct {
	*run
	endpoint *endpoint
	report   EndpointReport
	// loaded are the columns that are sources, and reports has the verdicts on those that are loaded and written.
	loaded          []*source
	ofLoad, ofWrite map[*candidate]*ColumnReport
}

func (r *run) judge(e *endpoint) EndpointReport {
	j := judgement{run: r, endpoint: e, report: EndpointReport{Name: e.Name, Requests: e.requests}}
	j.report.hasSucceeded = len(e.examined) > 0
	j.ofLoad, j.ofWrite = map[*candidate]*ColumnReport{}, map[*candidate]*ColumnReport{}
	for _, c := range r.candidates[e] {
		if c.loads {
			j.ofLoad[c] = newColumnReport(c, Loaded, len(e.examined), e.unread)
		}
		if c.loads && c.values != nil && c.table.unread == "" {
			j.loaded = append(j.loaded, &source{Place: c.place(), values: c.values, candidate: c})
		}
		if c.writes {
			j.ofWrite[c] = newColumnReport(c, Written, e.writes, NoResponse)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(e.fields)) {
		j.judgeField(e.fields[name])
	}
	maps.DeleteFunc(e.keys.samples, func(key match.Text, _ *request) bool {
		return !slices.ContainsFunc(match.Words(r.index.String(key)), r.keys.isPrivate)
	})
	j.judgeField(&e.keys)
	for _, c := range r.candidates[e] {
		if c.writes && e.writes > 0 {
			j.judgeWrite(c)
		}
	}
	for _, c := range r.candidates[e] {
		for _, report := range []*ColumnReport{j.ofLoad[c], j.ofWrite[c]} {
			if report != nil {
				j.report.Columns = append(j.report.Columns, *report)
			}
		}
	}
	return j.report
}

// newColumnReport returns the verdict on a column in which nothing is found, given how many requests were examined.
func newColumnReport(c *candidate, role Role, requests int, whyNone Reason) *ColumnReport {
	r := &ColumnReport{Place: c.place(), Role: role, Verdict: Undecided}
	switch v := c.values; {
	case c.table.unread != "":
		r.Reason, r.Detail = Unread, c.table.unread
	case v == nil:
		r.Reason, r.Detail = Unread, "it is binary, the database lacks it, or the user may not select it"
	case v.Values == 0:
		r.Reason = NoRows
	case c.family == columntype.Boolean:
		r.Reason = Boolean
	case 2*v.Filled < v.Values:
		r.Reason = Empty
	case 2*v.Telling < v.Values && v.Recent > 0:
		r.Reason = Recent
	case 2*v.Telling < v.Values:
		r.Reason = Common
	case requests == 0:
		r.Reason = whyNone
	case c.table.isCut && role == Loaded:
		r.Reason = ManyRows
	case v.IsCut || c.isCut:
		r.Reason = LargeResponse
	default:
		// It is not known which rows a request has loaded, so it counts as much as the rows that would have told.
		r.Verdict, r.Samples = NotSeen, max(1, requests*v.Telling/v.Values)
	}
	return r
}

// weigh returns the evidence that a target gives for some sources.
func (j *judgement) weigh(t *target, sources []*source) map[*source]*evidence {
	w := weigher{run: j.run, target: t, sources: map[*match.Source]*source{}}
	for _, s := range sources {
		w.sources[s.values] = s
	}
	return w.weigh()
}

func (j *judgement) judgeField(t *target) {
	found := j.weigh(t, j.loaded)
	for _, s := range j.loaded {
		if e := found[s]; e != nil {
			j.hasMatches = j.hasMatches || e.isSeen || e.rival != nil || e.isEcho
			j.note(j.ofLoad[s.candidate], e, found)
			j.addFlow(s.Place, traced.Place{Column: j.keys.safeName(t.name)}, e)
		}
	}
}

// judgeWrite finds the sources of a column that the endpoint writes.
func (j *judgement) judgeWrite(c *candidate) {
	// A placeholder that has the value of a loaded column has only selected the row.
	sources := keep(j.inputs[j.endpoint], func(s *source) bool {
		return !c.loads || !slices.Contains(j.endpoint.placeholders, s.Column)
	})
	for _, s := range j.loaded {
		isReadBefore := c.lastWrite == 0 || s.candidate.firstRead <= c.lastWrite
		if s.candidate != c && isReadBefore && s.candidate.family.MayFill(c.family) {
			sources = append(sources, s)
		}
	}
	found := j.weigh(c.written, sources)

	// The samples have older rows too, whose values may have come another way. So they show no copy if the request
	// fills the column, if the endpoint may only write back what it has loaded from there, or if it writes both
	// columns of one row.
	isFilledByRequest := slices.ContainsFunc(j.inputs[j.endpoint], func(s *source) bool {
		return found[s] != nil && found[s].isSeen
	})
	isWrittenBack := c.loads && !c.inserts
	for _, s := range sources {
		e := found[s]
		switch {
		case e == nil:
		case isRequest(s):
			j.hasMatches = j.hasMatches || e.isSeen
			j.note(j.ofWrite[c], e, found)
			j.addFlow(traced.Place{Column: traced.RequestPrefix + j.keys.safeName(s.Column)}, c.place(), e)
		default:
			isSibling := s.candidate.table == c.table && s.candidate.writes
			if !e.isBesideRequest && (isFilledByRequest || isWrittenBack || isSibling) {
				e.isSeen, e.isOld = false, true
			}
			j.note(j.ofWrite[c], e, found)
			j.addFlow(s.Place, c.place(), e)
			if load := j.ofLoad[s.candidate]; !e.isSeen {
				j.note(load, e, found)
			}
		}
	}
}

// note updates the verdict on a column by the evidence for one of its flows.
func (j *judgement) note(r *ColumnReport, e *evidence, found map[*source]*evidence) {
	switch {
	case r.Verdict == Seen && e.isSeen:
		r.Samples = max(r.Samples, len(e.bits))
	case r.Verdict == Seen:
	case e.isSeen:
		*r = ColumnReport{Place: r.Place, Role: r.Role, Verdict: Seen, Samples: len(e.bits)}
	case e.isExplained && found[e.rival].isSeen && len(e.bits) == 0:
		// Another source explains these samples.
	case e.isOld:
		r.undecide(OldRows, "")
	case e.rival != nil:
		r.undecide(SameValues, j.nameOf(e.rival))
	case len(e.bits) > 0:
		r.undecide(FewValues, "")
	case e.isEcho:
		r.undecide(Echo, "")
	default:
		r.undecide(Static, "")
	}
}

func (j *judgement) nameOf(s *source) string {
	if isRequest(s) {
		return traced.RequestPrefix + j.keys.safeName(s.Column)
	}
	return s.String()
}

// undecide records a reason. Of several, the one whose remedy is most specific stays.
func (r *ColumnReport) undecide(reason Reason, detail string) {
	if reason > r.Reason {
		r.Verdict, r.Samples, r.Reason, r.Detail = Undecided, 0, reason, detail
	}
}

// addFlow adds a flow if it is seen. Fields may have become one by losing their keys.
func (j *judgement) addFlow(from, to traced.Place, e *evidence) {
	if !e.isSeen {
		return
	}
	flows := &j.report.Flows
	at, exists := slices.BinarySearchFunc(*flows, [2]traced.Place{from, to}, func(f FlowReport, ends [2]traced.Place) int {
		return cmp.Or(cmp.Compare(f.From.String(), ends[0].String()), cmp.Compare(f.To.String(), ends[1].String()))
	})
	if !exists {
		*flows = slices.Insert(*flows, at, FlowReport{Flow: traced.Flow{From: from, To: to, Exact: true}})
	}
	f := &(*flows)[at]
	f.Exact, f.Samples = f.Exact && !e.isChanged, f.Samples+len(e.bits)
}
