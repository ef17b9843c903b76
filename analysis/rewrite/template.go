package rewrite

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A model of dbt is switched as its author wrote it. Its tags are replaced by placeholders, the result is edited like any
// script, and the tags are put back. Nothing is rendered, so the branch for incremental runs is edited too.

var (
	jinjaTag = regexp.MustCompile(`(?s)\{\{.*?\}\}|\{%.*?%\}|\{#.*?#\}`)
	// referenceTag matches a tag with only ref('model'), ref('package', 'model') or source('source', 'table').
	referenceTag = regexp.MustCompile(`^\{\{-?\s*(ref|source)\(\s*(?:['"]([^'"]+)['"]\s*,\s*)?['"]([^'"]+)['"]\s*\)\s*-?\}\}$`)
	silentTag    = regexp.MustCompile(`^\{[%#]|^\{\{-?\s*config\s*\(`)
)

// withoutTags returns a model's template as SQL, and the edits that put its tags back in place of their placeholders.
func withoutTags(t *Task) (string, []edit) {
	var b strings.Builder
	var tags []edit
	at := 0
	for _, found := range jinjaTag.FindAllStringIndex(t.Template, -1) {
		text, sql := t.Template[found[0]:found[1]], "template_expression"
		if m := referenceTag.FindStringSubmatch(text); m != nil {
			if sql = m[3]; m[1] == "source" && len(named(t.Reads, m[2:4])) > 0 {
				sql = m[2] + "." + m[3]
			}
		} else if silentTag.MatchString(text) {
			sql = " "
		}
		b.WriteString(t.Template[at:found[0]])
		tags = append(tags, edit{syntax.Span{Start: int32(b.Len()), End: int32(b.Len() + len(sql))}, text})
		b.WriteString(sql)
		at = found[1]
	}
	return b.String() + t.Template[at:], tags
}

// rewriteTemplate returns the switched template of a task, with a note. compiled is the result for its SQL.
func (m *migration) rewriteTemplate(t *Task, compiled switched) (text, note string, r *refusal) {
	plain := *t
	var tags []edit
	plain.SQL, tags = withoutTags(t)
	s, r := parse(&plain)
	if r != nil {
		return "", "", r
	}
	result, r := m.rewrite(s)
	if r != nil {
		return "", "", r
	}

	// What a macro adds can't be edited. It shows in edits that only the compiled SQL has.
	oldName, newName := last(m.from.parts()), last(m.to.parts())
	table := regexp.MustCompile("(?i)(^|FROM )(?:[^\\s()]+\\.)?[\"`\\[]?" + regexp.QuoteMeta(newName) + "[\"`\\]]?($|[ )])")
	made := map[string]int{}
	for _, e := range result.edits {
		made[table.ReplaceAllString(e.text, "$1$2")]++
	}
	for _, e := range compiled.edits {
		key := table.ReplaceAllString(e.text, "$1$2")
		if made[key]--; made[key] < 0 {
			return "", "", refuse(nowhere, "a macro or a loop uses %s or its columns", oldName)
		}
	}

	edits := result.edits
	for _, tag := range tags {
		i := slices.IndexFunc(result.edits, func(e edit) bool { return e.Start < tag.End && tag.Start < e.End })
		reference := referenceTag.FindStringSubmatch(tag.text)
		switch {
		case i < 0 && !strings.HasPrefix(tag.text, "{#") && reference == nil && strings.Contains(strings.ReplaceAll(tag.text, `"`, "'"), "'"+oldName+"'"):
			return "", "", refuse(tag.Start, "a macro or a setting names %s", oldName)
		case i < 0:
			edits = append(edits, tag)
		case reference == nil || edits[i].Start != tag.Start || !table.MatchString(edits[i].text):
			return "", "", refuse(tag.Start, "a tag is in the way")
		default:
			call := fmt.Sprintf("ref('%s')", newName)
			if note = "The project needs a model called " + newName + "."; reference[1] == "source" {
				call, note = fmt.Sprintf("source('%s', '%s')", reference[2], newName), "The source "+reference[2]+" needs a table called "+newName+"."
			}
			at := table.FindStringSubmatchIndex(edits[i].text)
			edits[i].text = edits[i].text[:at[3]] + "{{ " + call + " }}" + edits[i].text[at[4]:]
		}
	}
	return apply(plain.SQL, s.whole(), edits), note, nil
}

// readsThroughEphemeral reports whether a model reads a table only through an ephemeral model, which is switched in its place.
func readsThroughEphemeral(t *Task, table *Table) bool {
	isNamed := strings.Contains(strings.ToLower(t.Template+" "+t.SQL), strings.ToLower(last(table.parts())))
	return t.Template != "" && !isNamed && slices.ContainsFunc(t.Reads, func(read *Table) bool { return strings.EqualFold(read.Kind, "ephemeral") })
}
