package sql

import (
	"slices"
)

// ClipSteps returns clips of all statements that one output of a Flow passes through: those that
// fill temporary tables, in the order of the script, then the one that writes the output. If
// several columns of a step are needed, it has one clip for each distinct text. A step without
// output columns, such as a DELETE, is returned whole, and so are all that remain when the time is up.
func (a *Analysis) ClipSteps(t *Target, output int, o Options) []Clip {
	ctx, cancel := new(stopwatch).start(&o, TimeLimit)
	defer cancel()
	o.Context = ctx
	last := a.Clip(t, output, o)
	if len(t.Steps) < 2 {
		return []Clip{last}
	}
	o.Dialect, o.Catalog = a.Dialect, analysisCatalog{a, o.Catalog}
	needed := neededColumns{}
	needed.addText(last.Text, o)
	clipsByStep := [][]Clip{{last}}
	for i := len(t.Steps) - 2; i >= 0; i-- {
		step := t.Steps[i]
		columns := needed.find(step.Table)
		if ctx.Err() != nil { // needed may lack columns
			columns = map[string]bool{"*": true}
		}
		if columns == nil {
			continue
		}
		var clips []Clip
		for k := range step.Outputs {
			name := step.Outputs[k].Name
			if !columns["*"] && name != "*" && !columns[lower(name)] {
				continue
			}
			clip := a.Clip(step, k, o)
			same := slices.IndexFunc(clips, func(c Clip) bool { return c.Text == clip.Text })
			if same < 0 {
				clips = append(clips, clip)
				continue
			}
			clips[same].Columns = append(clips[same].Columns, name)
		}
		if len(step.Outputs) == 0 {
			clips = []Clip{a.wholeClip(step)}
		}
		for _, c := range clips {
			needed.addText(c.Text, o)
		}
		clipsByStep = append(clipsByStep, clips)
	}
	slices.Reverse(clipsByStep)
	return slices.Concat(clipsByStep...)
}

// neededColumns collects the columns that clips read, by table.
type neededColumns struct{ tables []neededTable }

// A neededTable has the columns that are read of one table, in lower case.
type neededTable struct {
	parts   []string
	columns map[string]bool
}

// addText adds the columns that a script reads.
func (n *neededColumns) addText(text string, o Options) {
	a := Analyze(text, o)
	for _, in := range a.Inputs {
		n.columnsOf(in)
	}
	for _, t := range a.Targets {
		for _, out := range t.Outputs {
			n.addSources(out.Sources)
		}
		n.addSources(t.Dependencies)
	}
}

// addSources adds the columns in list.
func (n *neededColumns) addSources(list []Source) {
	for _, s := range list {
		if s.Table != nil {
			n.columnsOf(s.Table)[lower(s.Column)] = true
		}
	}
}

// columnsOf returns the set of columns that are read of a table. It adds the table if it is new,
// and the caller may add columns.
func (n *neededColumns) columnsOf(t *Table) map[string]bool {
	if columns := n.find(t); columns != nil {
		return columns
	}
	n.tables = append(n.tables, neededTable{t.Parts, map[string]bool{}})
	return n.tables[len(n.tables)-1].columns
}

// find returns the set of columns that are read of a table, or nil. A clip does not include the USE
// statements before it, so that a suffix of the name is sufficient.
func (n *neededColumns) find(t *Table) map[string]bool {
	for _, x := range n.tables {
		if sameSuffix(x.parts, t.Parts) || sameSuffix(t.Parts, x.parts) {
			return x.columns
		}
	}
	return nil
}
