package openlineage

import (
	"strings"

	"headwater/graph"
)

// columnLineageMember reads a member of the columnLineage facet (version 1-2-0).
func columnLineageMember(r *reader, l *graph.Lineage) {
	switch string(r.name) {
	case "fields":
		l.Columns = r.columns((*reader).column)
	case "dataset":
		l.Inputs = l.Inputs[:0]
		if r.array() {
			for r.nextElement() {
				l.Inputs = r.source(l.Inputs, false)
			}
		}
		l.Inputs = mergeSources(setDefaultKinds(dropDirectKinds(l.Inputs)))
	default:
		r.skip()
	}
}

// columns reads an object whose members are output columns. If a column is repeated, the last one counts.
func (r *reader) columns(inputs func(*reader) []graph.Source) []graph.ColumnLineage {
	if !r.object() {
		return nil
	}
	var list []graph.ColumnLineage
	for r.nextMember() {
		name := r.intern(r.name)
		if len(name) > graph.MaxName {
			r.fail(tooLong(len(name)))
		}
		list = append(list, graph.ColumnLineage{Column: name, Inputs: inputs(r)})
	}
	return lastOfEach(list, func(c *graph.ColumnLineage) string { return c.Column })
}

// column reads the sources of a field of columnLineage. The field's deprecated transformationType applies to inputs
// that have no transformations.
func (r *reader) column() []graph.Source {
	if !r.object() {
		return nil
	}
	var sources []graph.Source
	var oldType, oldDescription string
	for r.nextMember() {
		switch string(r.name) {
		case "inputFields":
			sources = nil
			if r.array() {
				for r.nextElement() {
					sources = r.source(sources, false)
				}
			}
		case "transformationType":
			oldType = r.str()
		case "transformationDescription":
			oldDescription = r.str()
		default:
			r.skip()
		}
	}
	for i := range sources {
		s := &sources[i]
		if s.Kinds == 0 {
			s.Kinds, s.Detail, s.Masking = parseDeprecatedKind(oldType)
		}
		if s.Expression == "" && s.Kinds&graph.DirectKinds != 0 {
			s.Expression = oldDescription
		}
	}
	return mergeSources(sources)
}

// parseDeprecatedKind parses a transformationType. If it is empty, the column depends on its inputs in an unknown way.
func parseDeprecatedKind(s string) (k graph.Kinds, detail string, masking bool) {
	if strings.EqualFold(s, "MASKED") {
		return graph.Transformation, "", true
	}
	if k = graph.ParseKind(s); k&graph.DirectKinds != 0 {
		return k, "", false
	}
	return graph.Transformation, s, false
}

// source reads one input of the columnLineage or lineage facet and appends it, once for each combination of
// expression and masking in its transformations. Kinds is 0 if there are no transformations. Name.Kind is ProcessKind
// for a job, whose empty name is that of the event's own job.
func (r *reader) source(list []graph.Source, explicit bool) []graph.Source {
	if !r.object() {
		return list
	}
	first := len(list)
	var namespace, name, field, kind untypedString
	for r.nextMember() {
		switch string(r.name) {
		case "namespace":
			namespace = r.untyped()
		case "name":
			name = r.untyped()
		case "field":
			field = r.untyped()
		case "type":
			kind = r.untyped()
		case "transformations":
			list = list[:first]
			if r.array() {
				for r.nextElement() {
					list = r.transformation(list, first)
				}
			}
		default:
			r.skip()
		}
	}
	if len(list) == first {
		list = append(list, graph.Source{})
	}
	var n graph.Name
	if explicit {
		n = r.entity(namespace, name, kind)
	} else {
		n = r.dataStore(namespace, name)
	}
	if n.Kind == graph.DataStoreKind {
		n.Column = r.optional(field, "field")
	}
	for i := first; i < len(list); i++ {
		list[i].Name = n
	}
	return list
}

// named returns the name that the object that just ended gives.
func (r *reader) named(kind graph.Kind, namespace, name untypedString) graph.Name {
	n := graph.Name{Kind: kind, Region: r.region}
	n.Namespace = r.required(namespace, "namespace")
	n.Name = r.required(name, "name")
	return n
}

// dataStore returns the name of the data store that the object that just ended gives.
func (r *reader) dataStore(namespace, name untypedString) graph.Name {
	return r.named(graph.DataStoreKind, namespace, name)
}

// transformation reads one transformation of the source that begins at list[first]. It merges it into the last element
// if that has the same expression and masking, and appends it otherwise.
func (r *reader) transformation(list []graph.Source, first int) []graph.Source {
	if !r.object() {
		return list
	}
	var kind, subtype string
	var s graph.Source
	for r.nextMember() {
		switch string(r.name) {
		case "type":
			kind = r.str()
		case "subtype":
			subtype = r.str()
		case "description":
			s.Expression = r.str()
		case "masking":
			s.Masking = r.boolean()
		default:
			r.skip()
		}
	}
	s.Kinds, s.Detail = parseKind(kind, subtype)
	if n := len(list); n > first && sameKey(&list[n-1], &s) {
		addKinds(&list[n-1], &s)
		return list
	}
	return append(list, s)
}

// parseKind returns the kind of a transformation: one of the kinds of package graph, or Other with the original text.
// If type and subtype contradict each other the subtype counts, as it is more specific, and the original text is
// returned as well.
func parseKind(kind, subtype string) (k graph.Kinds, detail string) {
	direct, indirect := strings.EqualFold(kind, "DIRECT"), strings.EqualFold(kind, "INDIRECT")
	known := graph.ParseKind(subtype) & (graph.DirectKinds | indirectKinds)
	switch {
	case subtype == "" && (direct || kind == ""):
		return graph.Transformation, ""
	case subtype == "":
		return graph.Other, kind
	case kind == "" && known != 0, direct && known&graph.DirectKinds != 0, indirect && known&indirectKinds != 0:
		return known, ""
	case kind == "":
		return graph.Other, subtype
	case known != 0 && (direct || indirect):
		return known, kind + "/" + subtype
	}
	return graph.Other, kind + "/" + subtype
}

const indirectKinds = graph.RowKinds | graph.Window | graph.Conditional

// dropDirectKinds removes the direct kinds from columns that a whole dataset depends on. Spark reports a join key or a
// filtered column as DIRECT if it was read over JDBC or computed on the way, but no value of the output comes from it.
func dropDirectKinds(list []graph.Source) []graph.Source {
	for i := range list {
		if s := &list[i]; s.Name.Column != "" {
			s.Kinds &^= graph.DirectKinds
		}
	}
	return list
}

// setDefaultKinds sets the kind of the sources of a whole data store that have none: Other for a column, which affects
// the rows in an unknown way, and Transformation for a data store.
func setDefaultKinds(list []graph.Source) []graph.Source {
	for i := range list {
		if s := &list[i]; s.Kinds == 0 {
			s.Kinds = graph.Transformation
			if s.Name.Column != "" {
				s.Kinds = graph.Other
			}
		}
	}
	return list
}

func sameKey(a, b *graph.Source) bool {
	return a.Masking == b.Masking && a.Expression == b.Expression && a.Name == b.Name
}

// addKinds merges the kinds and details of other into s, which has the same key. The length of the details is limited;
// the first ones are kept.
func addKinds(s, other *graph.Source) {
	const most = 256
	s.Kinds |= other.Kinds
	switch {
	case other.Detail == "":
	case s.Detail == "":
		s.Detail = other.Detail
	case len(s.Detail)+len(other.Detail) < most:
		for d := range strings.SplitSeq(s.Detail, ", ") {
			if d == other.Detail {
				return
			}
		}
		s.Detail += ", " + other.Detail
	}
}

// A sourceKey distinguishes the sources of one output.
type sourceKey struct {
	name       graph.Name
	expression string
	masking    bool
}

// mergeSources merges, in place, the sources of one output that have the same key.
func mergeSources(list []graph.Source) []graph.Source {
	if len(list) < 2 {
		return list
	}
	var at map[sourceKey]int
	if len(list) > linearMax {
		at = make(map[sourceKey]int, len(list))
	}
	result := list[:0]
next:
	for i := range list {
		s := list[i]
		if at != nil {
			f := sourceKey{s.Name, s.Expression, s.Masking}
			if j, ok := at[f]; ok {
				addKinds(&result[j], &s)
				continue
			}
			at[f] = len(result)
		} else {
			for j := range result {
				if sameKey(&result[j], &s) {
					addKinds(&result[j], &s)
					continue next
				}
			}
		}
		result = append(result, s)
	}
	return result
}

// hoistRowDependencies moves to l.Inputs every dependency that affects whole rows (JOIN, FILTER, GROUP_BY, SORT) and
// that all columns of l have: Spark reports such a dependency of the whole dataset once for each column. Other kinds of
// the same source stay with the columns.
func hoistRowDependencies(l *graph.Lineage) {
	if len(l.Columns) == 0 {
		return
	}
	rowKinds := [...]graph.Kinds{graph.Join, graph.Filter, graph.GroupBy, graph.Sort}
	// counts has, by source and kind, how many columns have the dependency, counting from the first without a gap.
	var counts map[sourceKey]*[len(rowKinds)]int
	for i := range l.Columns {
		for j := range l.Columns[i].Inputs {
			s := &l.Columns[i].Inputs[j]
			if s.Kinds&graph.RowKinds == 0 {
				continue
			}
			f := sourceKey{s.Name, s.Expression, s.Masking}
			n := counts[f]
			if n == nil {
				if i > 0 {
					continue
				}
				if counts == nil {
					counts = map[sourceKey]*[len(rowKinds)]int{}
				}
				n = new([len(rowKinds)]int)
				counts[f] = n
			}
			for b, k := range rowKinds {
				if s.Kinds&k != 0 && n[b] == i {
					n[b]++
				}
			}
		}
		if counts == nil {
			return
		}
	}
	for i := range l.Columns {
		c := &l.Columns[i]
		result := c.Inputs[:0]
		for _, s := range c.Inputs {
			var hoisted graph.Kinds
			if s.Kinds&graph.RowKinds != 0 {
				if n := counts[sourceKey{s.Name, s.Expression, s.Masking}]; n != nil {
					for b, k := range rowKinds {
						if n[b] == len(l.Columns) {
							hoisted |= k & s.Kinds
						}
					}
				}
			}
			if i == 0 && hoisted != 0 {
				shared := graph.Source{Name: s.Name, Kinds: hoisted, Expression: s.Expression, Masking: s.Masking}
				l.Inputs = append(l.Inputs, shared)
			}
			if s.Kinds &^= hoisted; s.Kinds != 0 {
				result = append(result, s)
			}
		}
		c.Inputs = result
	}
	l.Inputs = mergeSources(l.Inputs)
}
