package impact

import (
	"slices"
	"strings"

	"headwater/internal/columntype"
)

// An outcome is the net effect of the new statements of a replay.
type outcome struct {
	changes []Change
	// decided has the keys of the tables and columns whose fate the statements state.
	decided map[string]bool
	// altered has the resolved names of the tables that existed before, and are altered.
	altered map[string]bool
	// defaulted has the keys of the required columns that have a default.
	defaulted map[string]bool
	// lost has the changes for the tables and columns that are created again after they are dropped. One that is
	// created first, under another name, is usually filled from the one that it replaces.
	lost []Change
}

// addLost adds a change to lost.
func (o *outcome) addLost(c Change, at sourceLine) {
	c.Path, c.Line = at.file.Path, at.line
	o.lost = append(o.lost, c)
}

func (o *outcome) add(c Change, at sourceLine) {
	if at.file != nil {
		c.Path, c.Line = at.file.Path, at.line
		o.changes = append(o.changes, c)
	}
}

// changes compares the tables with their state at beginChange. A name that is dropped and then used again is not gone.
func (p *replay) changes() *outcome {
	o := &outcome{decided: map[string]bool{}, altered: map[string]bool{}, defaulted: map[string]bool{}}
	resolve := p.revision.resolve
	replaces := map[*replayedTable]bool{}
	for _, t := range p.all {
		now := p.tables[resolve(t.was)]
		switch {
		case t.was == "":
		case t.isDropped && now != nil:
			replaces[now] = true
			if t.isMigrated && now.isComplete && now.was == "" {
				o.compareReplaced(t, now, resolve(t.was))
				if len(t.columns) > 0 && slices.Contains(p.all[t.firstLater:], now) {
					const how = "lost, since the table is dropped and created again"
					o.addLost(Change{Kind: RowsChanged, Table: now.name, Now: how}, t.at)
				}
			}
		case t.isDropped:
			o.decided[key(resolve(t.was), "")] = true
			o.add(Change{Kind: TableRemoved, Table: t.was}, t.at)
		default:
			o.compareKept(t, resolve)
		}
	}

	// A table that only lives between two statements is no change.
	for _, t := range p.all {
		if t.was != "" || replaces[t] {
			continue
		}
		o.decided[key(resolve(t.name), "")] = o.decided[key(resolve(t.name), "")] || t.isDropped
		if !t.isDropped {
			o.add(Change{Kind: TableAdded, Table: t.name}, t.at)
		}
	}
	if p.repeatsHistory {
		o.lost = nil
	}
	return o
}

// compareKept adds the changes of a table that existed before, and still does.
func (o *outcome) compareKept(t *replayedTable, resolve func(string) string) {
	name := resolve(t.name)
	o.altered[name] = true
	if resolve(t.was) != name {
		o.decided[key(resolve(t.was), "")], o.decided[key(name, "")] = true, true
		o.add(Change{Kind: TableRenamed, Table: t.name, Was: t.was, To: t.name}, t.at)
	}
	if t.isMigrated || !t.isCreated {
		o.compareColumns(t, name)
		return
	}

	// The revisions show best what ordinary scripts do to their own tables. They only lack the constraints.
	for _, c := range t.columns {
		if !c.isDropped {
			o.addRequired(t, c, c.was)
		}
	}
}

// compareReplaced adds the changes of a table that was dropped and created again.
func (o *outcome) compareReplaced(old, now *replayedTable, name string) {
	if len(old.columns) == 0 { // DROP TABLE IF EXISTS often precedes a new table
		return
	}
	both := &replayedTable{name: now.name, columns: now.columns}
	for _, c := range old.columns {
		if c.was != nil {
			both.columns = append(both.columns, &replayedColumn{was: c.was, isDropped: true, namedAt: old.at})
		}
	}
	o.altered[name] = true
	o.compareColumns(both, name)
}

// compareColumns adds the changes of the columns of a table with a resolved name.
func (o *outcome) compareColumns(t *replayedTable, name string) {
	replaced := map[*replayedColumn]*columnState{}
	for _, c := range t.columns {
		if c.namedAt.file != nil || c.typedAt.file != nil {
			o.decided[key(name, c.name)] = c.name != ""
			if c.was != nil {
				o.decided[key(name, c.was.name)] = true
			}
		}
		if !c.isDropped || c.was == nil {
			continue
		}
		if successor := t.find(c.was.name); successor != nil {
			replaced[successor] = c.was
			isLater := c.firstLater > 0 && slices.Contains(t.columns[c.firstLater:], successor)
			if isLater && successor.was == nil {
				o.addLost(Change{Kind: ColumnReplaced, Table: t.name, Column: c.was.name}, c.namedAt)
			}
		} else {
			o.add(Change{Kind: ColumnRemoved, Table: t.name, Column: c.was.name, Was: c.was.typ}, c.namedAt)
		}
	}

	for _, c := range t.columns {
		if c.isDropped {
			continue
		}
		was := c.was
		if was == nil {
			was = replaced[c]
		}
		if was == nil {
			o.add(Change{Kind: ColumnAdded, Table: t.name, Column: c.name, Now: c.typ}, c.namedAt)
		} else if !strings.EqualFold(was.name, c.name) {
			o.add(Change{Kind: ColumnRenamed, Table: t.name, Column: was.name, To: c.name}, c.namedAt)
		}
		if was != nil && c.isRetyped(was) {
			o.add(Change{Kind: TypeChanged, Table: t.name, Column: c.name, Was: was.typ, Now: c.typ}, c.typedAt)
		}
		o.addRequired(t, c, was)
	}
}

func (c *replayedColumn) isRetyped(was *columnState) bool {
	if c.typedAt.file == nil {
		return false
	}
	platform := c.typedAt.file.Script.Dialect.Name
	return columntype.Canonical(platform, was.typ) != columntype.Canonical(platform, c.typ)
}

// addRequired adds a change if writers must now give a column a value. was is nil for a new column.
func (o *outcome) addRequired(t *replayedTable, c *replayedColumn, was *columnState) {
	isRequired := !c.hasDefault
	if was != nil {
		isRequired = !was.notNull || was.hasDefault && !c.hasDefault
	}
	if c.notNull && isRequired {
		o.defaulted[key(t.name, c.name)] = c.hasDefault
		o.add(Change{Kind: ColumnRequired, Table: t.name, Column: c.name}, c.constrainedAt)
	}
}
