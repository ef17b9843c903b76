package impact

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// outsideDefinitions matches what changes data although no definition of a column or of rows has it.
var outsideDefinitions = regexp.MustCompile(`(?i)\$\{[^}]*\}|\btablesample\s*\w*\s*\([^)]*\)|\b\w+\s+terminated\s+by\s+'[^']*'|` +
	`\b(set\s+schema|drop\s+(schema|database)(\s+if\s+exists)?)\s+\w+|\binsert\s+overwrite\b`)

// storageComment matches the comment with the settings of a DataFrame's writer, for which its SQL has no clauses.
var storageComment = regexp.MustCompile(`/\* stored: (.*?) \*/`)

// settings returns how a file stores or removes data, apart from what it computes.
func (f *analyzed) settings() []string {
	list := slices.Clone(f.Settings)
	add := func(text string) { list = append(list, strings.ToLower(strings.Join(strings.Fields(text), " "))) }
	for _, s := range f.Statements {
		for _, found := range outsideDefinitions.FindAllString(s.In(f.SQL), -1) {
			add(found)
		}
		if m := storageComment.FindStringSubmatch(s.In(f.SQL)); m != nil {
			list = append(list, strings.Split(m[1], "; ")...)
		}
	}
	for _, c := range f.Changes {
		switch {
		case slices.Contains([]string{"TRUNCATE", "DROP PARTITION", "EXCHANGE PARTITION", "SWAP"}, c.Verb):
			add(strings.ReplaceAll(c.Statement.In(f.SQL), ",", " , "))
		case c.Location != "": // the fields of files go to columns by their position
			var columns []string
			for _, s := range c.Columns {
				columns = append(columns, s.Name)
			}
			add(c.Table.String() + " (" + strings.Join(columns, ", ") + ") at " + c.Location)
		}
	}
	return list
}

// compareSettings adds a change for each file whose settings differ, unless it only adds tables.
func (c *comparison) compareSettings() {
	before, texts := map[[2]string]*analyzed{}, map[[2]string]bool{}
	for _, f := range c.old.files {
		before[[2]string{f.Path, f.Table}], texts[[2]string{f.Path, f.SQL}] = f, true
	}
	for _, f := range c.new.files {
		if f.hasRun() {
			continue
		}
		// A script may have several texts of SQL.
		old := before[[2]string{f.Path, f.Table}]
		if f.Step > 0 {
			old = nil
		}
		if old != nil && old.SQL != f.SQL && texts[[2]string{f.Path, f.SQL}] {
			continue
		}
		if old != nil && old.SQL == f.SQL && slices.Equal(old.Settings, f.Settings) || f.Problem != "" && (f.Table == "" || f.SQL == "") {
			continue
		}
		if old == nil && slices.ContainsFunc(c.old.files, func(moved *analyzed) bool { return moved.SQL == f.SQL && moved.Table == f.Table }) {
			continue
		}
		// The other changes of a script explain most of what differs here, such as a new variable.
		reported := slices.ContainsFunc(c.changes, func(change Change) bool { return change.Path == f.Path })
		if reported && (old == nil || slices.Equal(old.Settings, f.Settings)) || old == nil && len(f.Settings) > 0 {
			continue
		}
		was, now := []string(nil), f.settings()
		if old != nil {
			was = old.settings()
		}
		change := Change{Kind: SettingChanged, Table: cmp.Or(f.Table, f.Path), Was: onlyIn(was, now), Now: onlyIn(now, was), Path: f.Path, Line: 1}
		if tables := slices.Compact(slices.Clone(f.outputs)); len(tables) == 1 {
			change.Table = tables[0]
		} else if len(f.Changes) == 1 {
			change.Table = c.new.resolve(f.nameOf(f.Changes[0].Table))
		}
		if change.Was != change.Now {
			c.add(change)
		}
	}
}

// onlyIn lists what one list has more often than another.
func onlyIn(list, other []string) string {
	list = slices.Clone(list)
	for _, s := range other {
		if i := slices.Index(list, s); i >= 0 {
			list = slices.Delete(list, i, i+1)
		}
	}
	return strings.Join(list, "; ")
}
