package layers

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"headwater/analysis/report"
	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/internal/keysort"
	"headwater/internal/parallel"
)

// A rule is an index of rules. The most serious come first.
type rule uint8

const (
	backward rule = iota
	redundant
	skip
	directJoin
	stagingOnStaging
	longChain
	chainedViews
	rejoin
	rootModel
	multipleSources
	sourceFanOut
	modelFanOut
	manyInputs
	unusedSource
)

var rules = []report.Kind{
	backward:         {Name: "backward", Finding: true, Description: "A model reads a later layer."},
	redundant:        {Name: "redundant", Finding: true, Description: "A data store has the same inputs as another, and equivalent SQL."},
	skip:             {Name: "skip", Finding: true, Description: "A model skips a required layer."},
	directJoin:       {Name: "direct-join-to-source", Finding: true, Description: "A model reads both a source and another model."},
	stagingOnStaging: {Name: "staging-on-staging", Finding: true, Description: "A first-layer model reads another model in the same layer."},
	longChain:        {Name: "long-chain", Finding: true, Description: "A data store is at the end of a dependency chain that is too long."},
	chainedViews:     {Name: "chained-views", Finding: true, Description: "A data store is at the end of a chain of views that is too long."},
	rejoin:           {Name: "rejoin", Description: "A model reads another model both directly and through an intermediate model that has no other readers."},
	rootModel:        {Name: "root-model", Description: "A model after the first layer has no known input."},
	multipleSources:  {Name: "multiple-sources", Description: "A model reads several sources."},
	sourceFanOut:     {Name: "source-fan-out", Description: "Several models read a source."},
	modelFanOut:      {Name: "model-fan-out", Description: "A model is read by many models that have nothing downstream."},
	manyInputs:       {Name: "many-inputs", Description: "A model has many inputs."},
	unusedSource:     {Name: "unused-source", Description: "No model reads this table, although other tables in its schema are used."},
}

// Options say what a check allows.
type Options struct {
	// Scheme may be empty. Only the rules that need no layers then apply.
	Scheme Scheme
	// MaxChain and MaxViews are the most flows in a chain, and in a chain of views. MaxInputs is the most inputs of a model, and
	// MaxLeaves the most models that read it and feed no other.
	MaxChain, MaxViews, MaxInputs, MaxLeaves int
	// Definitions returns a Definition for those of some data stores that have one. It is called once.
	Definitions func([]snapshot.Node) (map[snapshot.Node]Definition, error)
}

// A finding is a row. Its texts are made on demand.
type finding struct {
	node snapshot.Node
	rule rule
	// count is the number of the other nodes that take part, or of the flows of a chain.
	count int32
}

// A checker holds the findings of a snapshot, and implements report.Rows.
type checker struct {
	Options
	graph *snapshot.Snapshot
	layer []int8 // by node
	// These are by node too. Rules ask for them about each neighbour.
	source, hasOneOutput []bool
	findings             []finding
	// chains and views have the node before each one on its longest chain.
	chains, views []snapshot.Node
	// twins has the other data stores that are like a redundant one.
	twins map[snapshot.Node][]snapshot.Node
}

// Check returns the report on layers. It returns an error if ctx ends.
//
// A model is a data store in a layer. A source is one in no layer, without inputs.
func Check(ctx context.Context, s *snapshot.Snapshot, o Options) (*report.Report, error) {
	c := &checker{Options: o, graph: s}
	r := &report.Report{
		Columns: []report.Column{{Key: "layer", Title: "Layer", Type: report.Text}, {Key: "count", Title: "Count", Type: report.Number}},
		Kinds:   slices.Clone(rules), Rows: c,
	}

	// Chains and redundancy need no layers, so a second checker looks for them meanwhile.
	var sizes []int
	var others, uncompared int
	var err error
	second := &checker{Options: o, graph: s}
	parallel.Do(func() { sizes, others = c.applyRules(ctx) }, func() {
		c.chains = second.findChains(longChain, o.MaxChain, func(snapshot.Node) bool { return true })
		c.views = second.findChains(chainedViews, o.MaxViews, func(n snapshot.Node) bool { return s.Kind(n) == "VIEW" })
		uncompared, err = second.findRedundant()
	})
	if err := cmp.Or(err, ctx.Err()); err != nil {
		return nil, err
	}
	c.findings, c.twins = append(c.findings, second.findings...), second.twins

	if len(s.Gaps) > 0 {
		c.findings = slices.DeleteFunc(c.findings, func(f finding) bool { return f.rule.needsAllFlows() })
		r.Notes = append(r.Notes, "While a region is missing, the rules that check for missing edges are not applied.")
	}
	ranks := s.NameRanks()
	keysort.Sort(c.findings, func(f finding) (uint64, uint32) { // by rule, and the largest count first
		return uint64(f.rule)<<32 | uint64(^uint32(f.count)), ranks[f.node]
	})
	for i, l := range o.Scheme {
		r.Summary = append(r.Summary, report.Count("In layer "+l.Name, sizes[i]))
	}
	r.Summary = append(r.Summary, report.Count("In no layer", others))
	if len(sizes) == 0 || slices.Max(sizes) == 0 {
		for _, rule := range []rule{backward, skip, directJoin, stagingOnStaging} {
			r.Kinds[rule].Partial = true
		}
		r.Notes = append(r.Notes, "No data store is in a layer, so only chains and redundancy were checked. To "+
			"define layers, run `headwater admin layers set`.")
	}
	if uncompared > 0 {
		r.Kinds[redundant].Partial = true
		r.Notes = append(r.Notes, fmt.Sprintf("The SQL of %d more data stores that share their inputs with others was not compared.", uncompared))
	}
	return r, nil
}

// applyRules assigns the layers, and adds the findings that depend on them. It counts the data stores in each layer and
// in none. It returns early if ctx ends.
func (c *checker) applyRules(ctx context.Context) (sizes []int, others int) {
	s := c.graph
	c.layer = c.Scheme.assign(s)
	c.source, c.hasOneOutput = make([]bool, s.Len()), make([]bool, s.Len())
	for n := range s.DataStores() {
		c.source[n], c.hasOneOutput[n] = c.countsAsSource(n), s.OutputCount(n) == 1
	}
	sizes = make([]int, len(c.Scheme))
	var inputs, outputs []snapshot.Node
	for n := range s.DataStores() {
		if ctx.Err() != nil {
			return nil, 0
		}
		if c.isModel(n) {
			sizes[c.layer[n]]++
		} else if others++; len(c.Scheme) == 0 || !c.isSource(n) {
			continue
		}
		inputs, outputs = s.Inputs(inputs, n), s.Outputs(outputs, n)
		for rule := range rule(len(rules)) {
			if involved, broken := c.apply(rule, n, inputs, outputs); broken {
				c.findings = append(c.findings, finding{n, rule, int32(len(involved))})
			}
		}
	}
	c.findUnusedSources()
	return sizes, others
}

// needsAllFlows reports whether a missing flow can make a data store seem to break the rule.
func (r rule) needsAllFlows() bool {
	return r != backward && r != stagingOnStaging && r != longChain && r != chainedViews && r != manyInputs
}

func (c *checker) isModel(n snapshot.Node) bool { return c.layer[n] != noLayer }

func (c *checker) isSource(n snapshot.Node) bool { return c.source[n] }

func (c *checker) countsAsSource(n snapshot.Node) bool {
	// Any model may read a seed. One that no scan has tagged is what dbt builds from no input.
	isDbt := func(task snapshot.Node) bool { return c.graph.Kind(task) == "DBT" }
	return !c.isModel(n) && len(c.graph.Sources(n)) == 0 && report.IsStorage(c.graph.Kind(n)) &&
		!slices.Contains(c.graph.Tags(n), graph.SeedTag) && !slices.ContainsFunc(c.graph.Writers(n), isDbt)
}

// Len implements report.Rows.
func (c *checker) Len() int { return len(c.findings) }

// Key implements noderows.Rows.
func (c *checker) Key(row int) (snapshot.Node, string) {
	return c.findings[row].node, rules[c.findings[row].rule].Name
}

// Subject implements report.Rows.
func (c *checker) Subject(row int) report.Subject {
	return report.About(c.graph, c.findings[row].node, rules[c.findings[row].rule].Name)
}

// Cell implements report.Rows.
func (c *checker) Cell(row, column int) report.Cell {
	f := c.findings[row]
	if column == 0 {
		return report.TextCell(c.layerName(f.node))
	}
	return report.Cell{Number: float64(f.count), Known: f.count > 0}
}

func (c *checker) layerName(n snapshot.Node) string {
	if !c.isModel(n) {
		return ""
	}
	return c.Scheme[c.layer[n]].Name
}
