package layers

import (
	"fmt"
	"slices"
	"strings"

	"headwater/analysis/report"
	"headwater/graph/snapshot"
)

func filter(nodes []snapshot.Node, keep func(snapshot.Node) bool) (kept []snapshot.Node) {
	for _, n := range nodes {
		if keep(n) {
			kept = append(kept, n)
		}
	}
	return kept
}

// apply applies a rule that looks only at the neighbours of a model or source. It returns those that are involved.
func (c *checker) apply(r rule, n snapshot.Node, inputs, outputs []snapshot.Node) (involved []snapshot.Node, broken bool) {
	s, layer, allowed := c.graph, c.layer[n], 0
	if (r == sourceFanOut) == c.isModel(n) {
		return nil, false
	}
	switch r {
	case backward:
		involved = filter(inputs, func(in snapshot.Node) bool { return c.layer[in] > layer })
	case skip:
		joins := slices.ContainsFunc(inputs, c.isModel) // then a source is a direct join
		involved = filter(inputs, func(in snapshot.Node) bool {
			return (c.isModel(in) || c.isSource(in) && !joins) && c.skipped(in, n) != nil
		})
	case directJoin:
		if slices.ContainsFunc(inputs, c.isModel) {
			involved = filter(inputs, c.isSource)
		}
	case stagingOnStaging:
		// An ods layer merges increments and shards within itself.
		involved = filter(inputs, func(in snapshot.Node) bool {
			return layer == 0 && c.layerName(n) != "ods" && c.layer[in] == 0 && !c.isHelperOf(in, n)
		})
	case rejoin:
		involved = filter(inputs, func(in snapshot.Node) bool { return c.rejoined(in, inputs) != snapshot.None })
	case rootModel:
		return nil, layer > 0 && len(inputs) == 0
	case multipleSources:
		involved, allowed = filter(inputs, c.isSource), 1
	case sourceFanOut:
		involved, allowed = filter(outputs, c.isModel), 1
	case modelFanOut:
		isLeaf := func(out snapshot.Node) bool { return report.IsStorage(s.Kind(out)) && len(s.Targets(out)) == 0 }
		involved, allowed = filter(outputs, isLeaf), c.MaxLeaves
	case manyInputs:
		involved, allowed = inputs, c.MaxInputs
	}
	return involved, len(involved) > allowed
}

// isHelperOf reports whether an input of a model is a mere step of it: it feeds nothing else, and has the model's name with a
// suffix, as in stg_orders_tmp.
func (c *checker) isHelperOf(input, model snapshot.Node) bool {
	return c.hasOneOutput[input] && strings.HasPrefix(c.graph.Name(input).Name, c.graph.Name(model).Name+"_")
}

// skipped returns the layers between a model or source and a model that are not optional.
func (c *checker) skipped(from, to snapshot.Node) (names []string) {
	for layer := c.layer[from] + 1; layer < c.layer[to]; layer++ {
		if !c.Scheme[layer].Optional {
			names = append(names, c.Scheme[layer].Name)
		}
	}
	return names
}

// rejoined returns a model among the inputs of a node that also feeds via, which is another input and feeds nothing else.
func (c *checker) rejoined(via snapshot.Node, inputs []snapshot.Node) snapshot.Node {
	first := snapshot.None
	if !c.isModel(via) || !c.hasOneOutput[via] {
		return first
	}
	for _, n := range c.graph.Inputs(nil, via) {
		if _, ok := slices.BinarySearch(inputs, n); ok && c.isModel(n) && (first == snapshot.None || report.CompareNames(c.graph, n, first) < 0) {
			first = n
		}
	}
	return first
}

// findUnusedSources finds the tables that nothing reads in the schemas of sources.
func (c *checker) findUnusedSources() {
	s := c.graph
	schemaOf := func(n snapshot.Node) [3]string {
		name := s.Name(n)
		return [3]string{name.Region, name.Namespace, name.Name[:strings.LastIndexAny(name.Name, "./")+1]}
	}
	var unread []snapshot.Node
	for n := range s.DataStores() {
		if c.isSource(n) && len(s.Targets(n))+len(s.Readers(n)) == 0 {
			unread = append(unread, n)
		}
	}
	if len(unread) == 0 {
		return
	}

	// A schema that has models, too, is not one of sources.
	read, mixed := map[[3]string]bool{}, map[[3]string]bool{}
	var outputs []snapshot.Node
	for n := range s.DataStores() {
		if c.isModel(n) {
			mixed[schemaOf(n)] = true
		} else if c.isSource(n) {
			if outputs = s.Outputs(outputs, n); slices.ContainsFunc(outputs, c.isModel) {
				read[schemaOf(n)] = true
			}
		}
	}
	for _, n := range unread {
		if read[schemaOf(n)] && !mixed[schemaOf(n)] {
			c.findings = append(c.findings, finding{node: n, rule: unusedSource})
		}
	}
}

// Explain implements report.Rows.
func (c *checker) Explain(row int) (e report.Explanation) {
	s, f := c.graph, c.findings[row]
	n, inputs := f.node, s.Inputs(nil, f.node)
	involved, _ := c.apply(f.rule, n, inputs, s.Outputs(nil, n))
	if f.rule == skip { // the reason is about those that skip the most
		earliest := slices.MinFunc(involved, func(a, b snapshot.Node) int { return int(c.layer[a] - c.layer[b]) })
		involved = filter(involved, func(in snapshot.Node) bool { return c.layer[in] == c.layer[earliest] })
	}
	first := snapshot.None
	if len(involved) > 0 {
		first = slices.MinFunc(involved, func(a, b snapshot.Node) int { return report.CompareNames(s, a, b) })
		if e.Path = s.IDs(first, n); f.rule == sourceFanOut || f.rule == modelFanOut {
			slices.Reverse(e.Path)
		}
	}
	names := e.Mention(s, involved...)
	switch f.rule {
	case backward:
		e.Reason = fmt.Sprintf("Belongs to layer %s but reads from a later layer: %s.", c.layerName(n), names)
	case redundant:
		e.Reason = fmt.Sprintf("Has the same inputs as %s and equivalent SQL.", e.Mention(s, filter(c.twins[n],
			func(o snapshot.Node) bool { return o != n })...))
	case skip:
		e.Reason = fmt.Sprintf("Belongs to layer %s but reads %s without going through %s.", c.layerName(n), names, report.Enumerate(c.skipped(first, n)))
	case directJoin:
		e.Reason = fmt.Sprintf("Reads from models, but also directly from source tables: %s.", names)
	case stagingOnStaging:
		e.Reason = fmt.Sprintf("Belongs to layer %s, which should read only source tables, but reads %s.", c.layerName(n), names)
	case longChain:
		chain := chainTo(c.chains, n)
		e.Path = s.IDs(chain...)
		e.Reason = fmt.Sprintf("Is %d steps downstream of %s; the limit is %d.", f.count, e.Mention(s, chain[0]), c.MaxChain)
	case chainedViews:
		chain := chainTo(c.views, n)
		e.Path = s.IDs(chain...)
		e.Reason = fmt.Sprintf("Reads a chain of %d views that begins with %s; the limit is %d.", f.count, e.Mention(s, chain[0]), c.MaxViews)
	case rejoin:
		parent := c.rejoined(first, inputs)
		e.Path = s.IDs(parent, first, n)
		e.Reason = fmt.Sprintf("Reads %s both directly and through %s, which has no other readers.", e.Mention(s, parent), e.Mention(s, first))
	case rootModel:
		e.Reason = fmt.Sprintf("Belongs to layer %s but has no known input.", c.layerName(n))
	case multipleSources:
		e.Reason = fmt.Sprintf("Reads %d source tables: %s.", f.count, names)
	case sourceFanOut:
		e.Reason = fmt.Sprintf("This source table is read by %d models: %s.", f.count, names)
	case modelFanOut:
		e.Reason = fmt.Sprintf("Feeds %s with nothing further downstream: %s.", report.Plural(int(f.count), "data store"), names)
	case manyInputs:
		e.Reason = fmt.Sprintf("Has %d inputs: %s.", f.count, names)
	case unusedSource:
		e.Reason = "No model reads this table, although other tables in its schema are used."
	}
	return e
}
