package view

import (
	"cmp"
	"encoding/json"
	"maps"
	"math"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
)

// authority returns that of the report.
func (p *ReportedFacts) authority() graph.Authority {
	if p.Contribution.Subject.Kind() == graph.ProcessKind && p.Rank != plan.RankSelf {
		return graph.AuthorityOf(p.Contribution.Origin, "") // the kind is that of a data store
	}
	return graph.AuthorityOf(p.Contribution.Origin, p.Facts.Kind)
}

// ofProcess reports whether the facts are about a process.
func (p *ReportedFacts) ofProcess() bool {
	return p.Rank == plan.RankSelf && p.Contribution.Subject.Kind() == graph.ProcessKind
}

// withoutStatements removes what a log says about the statements of a job, if another source describes the job. It reuses the list.
func withoutStatements(pieces []ReportedFacts) []ReportedFacts {
	isStatement := func(p ReportedFacts) bool {
		return !p.Alias.IsZero() && p.ofProcess() && p.authority() == graph.ByObservation
	}
	if slices.ContainsFunc(pieces, func(p ReportedFacts) bool { return p.ofProcess() && !isStatement(p) }) {
		return slices.DeleteFunc(pieces, isStatement)
	}
	return pieces
}

// lastLoggedAlteration returns when a query log last showed a change of the table's columns, or math.MinInt64. The
// columns of earlier reports are outdated, whatever their rank or authority.
func lastLoggedAlteration(pieces []ReportedFacts) int64 {
	last := int64(math.MinInt64)
	for i := range pieces {
		if p := &pieces[i]; p.Contribution.Origin == graph.LoggedSchemaOrigin && p.Facts.IsAltered() {
			last = max(last, p.From)
		}
	}
	return last
}

// applyAuthorities replaces merged facts by those of the sources that know them best. pieces are in the order of their precedence.
//
//   - The catalog of a database has the kind of a table, and its columns unless they were altered after its report.
//   - A definition has the description and the owners, also for columns. The owner in a catalog is a role, and counts last.
//   - A job has the kind that goes with its name.
func applyAuthorities(f *graph.Facts, pieces []ReportedFacts, altered int64) {
	if len(pieces) < 2 {
		return
	}
	var state, definitions, others []*ReportedFacts
	var ownKind string
	for i := range pieces {
		p := &pieces[i]
		if p.Rank > plan.RankWriter || isDropped(p.Contribution.Origin) {
			continue
		}
		if p.ofProcess() && p.Alias.IsZero() {
			ownKind = cmp.Or(ownKind, p.Facts.Kind)
		}
		switch p.authority() {
		case graph.ByState:
			state = append(state, p)
		case graph.ByDefinition:
			definitions = append(definitions, p)
		default:
			others = append(others, p)
		}
	}
	f.Kind = cmp.Or(ownKind, f.Kind)
	if len(state)+len(definitions) == 0 {
		return
	}

	// The best report comes last, and so has the last word.
	for _, reported := range slices.Backward(state) {
		f.Kind = cmp.Or(ownKind, reported.Facts.Kind, f.Kind)
		if len(reported.Facts.Columns) > 0 && reported.From >= altered {
			f.Columns, f.Deleted = slices.Clone(reported.Facts.Columns), nil
		}
	}
	for _, reported := range slices.Backward(slices.Concat(definitions, others)) {
		if len(reported.Facts.Owners) > 0 {
			f.Owners = reported.Facts.Owners
		}
	}
	for _, reported := range slices.Backward(slices.Concat(definitions, state, others)) {
		f.Description = cmp.Or(reported.Facts.Description, f.Description)
		describeColumns(f.Columns, reported.Facts.Columns)
	}
}

// isPartial reports whether a report has only some columns of a data store, and another one has all: it is a contract, more columns
// were derived from its own SQL, or it only documents some, without their types.
func isPartial(p *ReportedFacts, pieces []ReportedFacts) bool {
	if p.Rank > plan.RankWriter || len(pieces) < 2 {
		return false
	}
	_, ofSQL := graph.SourceOrigin(p.Contribution.Origin) // a statement that creates a table has all its columns, often without types
	ofSQL = ofSQL || p.Contribution.Origin == graph.LoggedSchemaOrigin
	return slices.ContainsFunc(pieces, func(other ReportedFacts) bool {
		if other.Rank > plan.RankWriter || len(other.Facts.Columns) == 0 {
			return false
		}
		if graph.IsContract(p.Contribution.Origin) {
			return !graph.IsContract(other.Contribution.Origin)
		}
		if !ofSQL && documentsSome(p.Facts.Columns, other.Facts.Columns) {
			return true
		}
		source, isDerived := graph.SourceOrigin(other.Contribution.Origin)
		return isDerived && source == p.Contribution.Origin && other.Contribution.Subject == p.Contribution.Subject &&
			len(other.Facts.Columns) > len(p.Facts.Columns)
	})
}

// documentsSome reports whether a list of columns has no types, and only a part of another.
func documentsSome(columns, all []graph.Field) bool {
	if len(columns) >= len(all) || slices.ContainsFunc(columns, func(c graph.Field) bool { return c.Type != "" }) {
		return false
	}
	paths := make(map[string]bool, len(all))
	for _, c := range all {
		paths[strings.ToLower(c.Path)] = true
	}
	return !slices.ContainsFunc(columns, func(c graph.Field) bool { return !paths[strings.ToLower(c.Path)] })
}

// describeColumns gives columns the descriptions that another list has for them.
func describeColumns(columns, described []graph.Field) {
	var descriptions map[string]string
	for _, c := range described {
		if c.Description != "" {
			if descriptions == nil {
				descriptions = map[string]string{}
			}
			descriptions[strings.ToLower(c.Path)] = c.Description
		}
	}
	for i := 0; i < len(columns) && descriptions != nil; i++ {
		columns[i].Description = cmp.Or(descriptions[strings.ToLower(columns[i].Path)], columns[i].Description)
	}
}

// withDocumented adds the columns of a report with less precedence to a list, or what that lacks about them.
func withDocumented(list, more []graph.Field) []graph.Field {
	at := make(map[string]int, len(list))
	for i, c := range list {
		at[strings.ToLower(c.Path)] = i
	}
	for _, c := range more {
		if i, ok := at[strings.ToLower(c.Path)]; ok {
			list[i].Type, list[i].Description = cmp.Or(list[i].Type, c.Type), cmp.Or(list[i].Description, c.Description)
		} else {
			c.Ordinal = 0
			list = append(list, c)
		}
	}
	return list
}

// documentColumns gives columns their documented descriptions, and their documented types if they have none.
func documentColumns(columns, documented []graph.Field) {
	if len(documented) == 0 {
		return
	}
	byPath := make(map[string]graph.Field, len(documented))
	for _, c := range documented {
		byPath[strings.ToLower(c.Path)] = c
	}
	for i := range columns {
		c, d := &columns[i], byPath[strings.ToLower(columns[i].Path)]
		c.Type, c.Description = cmp.Or(c.Type, d.Type), cmp.Or(d.Description, c.Description)
	}
}

// fieldsWithin returns those of some documented columns that are nested in a column of a schema. SQL does not tell them.
func fieldsWithin(schema, documented []graph.Field) []graph.Field {
	return slices.DeleteFunc(documented, func(d graph.Field) bool {
		outer, _, nested := strings.Cut(d.Path, ".")
		return !nested || !slices.ContainsFunc(schema, func(c graph.Field) bool { return strings.EqualFold(c.Path, outer) })
	})
}

// withMissingMembers returns a facet of a job with the members that only another of its names has: a view in a catalog has no file.
func withMissingMembers(facet, other []byte) []byte {
	var members, others map[string]json.RawMessage
	if json.Unmarshal(facet, &members) != nil || json.Unmarshal(other, &others) != nil || len(others) == 0 {
		return facet
	}
	maps.Copy(others, members)
	merged, _ := json.Marshal(others) // they have just been decoded
	return merged
}
