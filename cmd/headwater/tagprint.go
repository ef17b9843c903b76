package main

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"headwater/internal/apiclient"
)

type tagSettings struct {
	apiclient.TagDefinitions
	rules []apiclient.TagRule
}

// definition returns that of a tag, or nil.
func (s *tagSettings) definition(name string) *apiclient.TagDefinition {
	if i := slices.IndexFunc(s.Definitions, func(d apiclient.TagDefinition) bool { return strings.EqualFold(d.Name, name) }); i >= 0 {
		return &s.Definitions[i]
	}
	return nil
}

func (s *tagSettings) print(out io.Writer) error {
	fmt.Fprintf(out, "levels: %s\n\n", escapeControls(strings.Join(s.Levels, " < ")))
	if len(s.Definitions) == 0 {
		fmt.Fprintln(out, "No tag is defined. To make a tag propagate downstream, run `headwater tag define TAG`.")
	}
	var definitions, rules [][]any
	for _, d := range s.Definitions {
		definitions = append(definitions, []any{d.Name, cmp.Or(d.Level, "-"), map[bool]string{true: "yes", false: "no"}[d.Propagates], d.Why})
	}
	for _, r := range s.rules {
		var conditions []string
		for _, c := range [][2]string{{"namespace", r.Match.Namespace}, {"name", r.Match.Name}, {"tagged", r.Match.Tag},
			{"column", r.Column}, {"except", r.Except}, {"type", r.Type}, {"description", r.Description}} {
			if c[1] != "" {
				conditions = append(conditions, fmt.Sprintf("--%s '%s'", c[0], c[1]))
			}
		}
		rules = append(rules, []any{r.Name, tagText(r.Tag, r.Value), strings.Join(conditions, " ")})
	}
	if err := printTable(out, "TAG\tLEVEL\tPROPAGATES\tWHY", definitions); err != nil || len(rules) == 0 {
		return err
	}
	fmt.Fprintln(out)
	return printTable(out, "RULE\tTAG\tCONDITIONS", rules)
}

func tagText(name, value string) string { return strings.TrimSuffix(name+"="+value, "=") }

type tagDryRun apiclient.TagRuleDryRunAnswer

func (r *tagDryRun) print(out io.Writer) error {
	var rows [][]any
	for _, m := range r.Matches {
		rows = append(rows, []any{m.Rule, shortName(m.Node), m.Node.Namespace})
	}
	slices.SortFunc(rows, func(a, b []any) int { return strings.Compare(fmt.Sprintln(a...), fmt.Sprintln(b...)) })
	err := printTable(out, "RULE\tNODE\tNAMESPACE", rows)
	fmt.Fprintf(out, "%d found in %d data stores; nothing was changed\n", r.TotalCount, r.Examined)
	if r.TotalCount > len(rows) {
		fmt.Fprintf(out, "only %d are shown; raise --max\n", len(rows))
	}
	printCoverage(out, r.Complete, r.Gaps, r.Doubts)
	return err
}

type taggedPlaces struct {
	apiclient.TaggedAnswer
	withPaths bool
	// tag is the one that was asked for, or empty.
	tag string
	// full is set if the places in which a probe has not seen the values are listed too.
	full bool
}

func (r *taggedPlaces) print(out io.Writer) error {
	var rows [][]any
	var folded fold
	isShown := map[string]bool{} // endpoints, with the tag
	for _, p := range r.Places {
		store, _, _ := strings.Cut(shortName(p.Node), "#")
		key := p.Node.Namespace + " " + store + " " + p.Tag.Name
		switch {
		case r.withPaths || r.full || !isUnseen(p.Tag.Probe):
			isShown[key] = true
		case p.Tag.Exposure != "LOADS":
			folded.addPossible(store)
			continue
		default:
			if !isShown[key] {
				folded.addLoad(p.Tag.Probe, store)
			}
			continue
		}
		tag := tagText(p.Tag.Name, p.Tag.Value)
		if r.withPaths {
			fmt.Fprintf(out, "%s: %s, %s\n", shortName(p.Node), escapeControls(tag), escapeControls(p.Tag.Why))
			for i := 0; i < len(p.Path) && len(p.Path) > 1; i++ {
				fmt.Fprintf(out, "  %s %s\n", map[bool]string{true: " ", false: "→"}[i == 0], shortName(p.Path[i]))
			}
			continue
		}
		kind, why := strings.ToLower(cmp.Or(p.Node.Kind, p.Node.DataStore.Kind, p.Node.Type)), p.Tag.Why
		if !p.Node.DeletedAt.IsZero() {
			kind += ", deleted"
		}
		if hops := len(p.Path) - 1; hops > 0 {
			why = "from " + shortName(p.Path[0])
		}
		if p.Tag.Possible {
			why = "possibly " + why
		} else if p.Tag.Exposure == "LOADS" || p.Tag.Probe != "" {
			why = strings.ToLower(p.Tag.Exposure) + " " + shortName(p.Path[0])
		}
		if isUnseen(p.Tag.Probe) {
			why += " (" + verdictText(p.Tag.Probe) + ")"
		}
		rows = append(rows, []any{len(p.Path) - 1, shortName(p.Node), kind, tag, why})
	}
	err := printTable(out, "HOPS\tNODE\tTYPE\tTAG\tWHY", rows)
	printLines(out, folded.lines())
	switch {
	case r.TotalCount == 0 && r.tag != "":
		fmt.Fprintf(out, "nothing has the tag %s\n", escapeControls(r.tag))
	case r.TotalCount == 0:
		fmt.Fprintln(out, "no defined tag was found; run `headwater tag list` to see the definitions")
	case r.TotalCount > len(r.Places):
		fmt.Fprintf(out, "the first %d of %d are shown; raise --max\n", len(r.Places), r.TotalCount)
	}
	printCoverage(out, r.Complete, r.Gaps, r.Doubts)
	return err
}
