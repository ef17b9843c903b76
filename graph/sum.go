package graph

import (
	"slices"
	"strings"
)

// Sum returns what several runs of a process report together, in normal form: all that any of them reads and writes, with
// the inputs of each output being those of the runs that wrote it. The contents must be in normal form.
func Sum(runs ...*Content) *Content {
	var whole Content
	var ids IDCache
	var script []string
	statements := map[string]bool{} // without their literals
	var inputCount, outputCount int
	for _, run := range runs {
		inputCount, outputCount = inputCount+len(run.Reads), outputCount+len(run.Writes)
	}
	reads, writes := make([]Dataset, 0, inputCount), make([]Dataset, 0, outputCount)
	outputs := map[ID]int{} // the last index in writes
	for _, run := range runs {
		next := *run
		next.Processes = append(slices.Clip(whole.Processes), run.Processes...)
		next.SQL = ""
		if s := WithoutLiterals(run.SQL); s != "" && !statements[s] {
			statements[s], script, next.SQL = true, append(script, run.SQL), run.SQL
		}
		reads, writes = append(reads, run.Reads...), append(writes, run.Writes...)
		for i := len(writes) - len(run.Writes); i < len(writes); i++ {
			w := &writes[i]
			id := ids.ID(w.Name)
			if w.Lifecycle != LifecycleDrop {
				w.Lineage = run.InputsOf(w)
			}
			if at, ok := outputs[id]; ok {
				before := &writes[at]
				w.Lineage, w.Overruled = before.Lineage.plus(w.Lineage), before.Overruled.plus(w.Overruled)
				if w.Lifecycle == LifecycleKept {
					w.Lifecycle, w.RenamedFrom = before.Lifecycle, before.RenamedFrom
				} else if w.Lifecycle == LifecycleDrop && before.Lifecycle != LifecycleKept {
					w.Lifecycle = before.Lifecycle
				}
			}
			outputs[id] = i
		}
		next.Reads, next.Writes = nil, nil
		whole.add(&ids, &next)
	}

	// The lists and the script are put together once, which keeps the cost linear in the number of runs.
	whole.Reads, whole.Writes = addDatasets(&ids, nil, reads), addDatasets(&ids, nil, writes)
	for i := range len(script) - 1 {
		script[i] = terminated(script[i])
	}
	whole.SQL = strings.Join(script, "")
	for i := range whole.Writes {
		w := &whole.Writes[i]
		w.Lifecycle = writes[outputs[ids.ID(w.Name)]].Lifecycle
	}
	whole.normalize()
	return &whole
}

// terminated returns SQL with an end after which another statement can follow.
func terminated(sql string) string {
	sql = strings.TrimRight(sql, "; \n")
	if lastLine := sql[strings.LastIndexByte(sql, '\n')+1:]; strings.Contains(lastLine, "--") {
		sql += "\n"
	}
	return sql + ";\n"
}

// InputsOf returns the lineage of an output, with the inputs that it leaves to be understood.
func (c *Content) InputsOf(w *Dataset) *Lineage {
	if w.Lineage != nil && w.Lineage.Complete {
		return w.Lineage
	}
	l := Lineage{}
	if w.Lineage != nil {
		l = *w.Lineage
	}
	l.Complete = true
	l.Inputs = slices.Clip(l.Inputs)
	for i := range c.Reads {
		in, named := c.Reads[i].Name, false
		for j := range c.Writes {
			c.Writes[j].Lineage.EachSource(func(s *Source) { named = named || s.Name.DataStore() == in })
		}
		if !named || w.Lineage == nil {
			l.Inputs = append(l.Inputs, Source{Name: in})
		}
	}
	return &l
}

// plus returns a lineage with the sources of both. Either may be nil.
func (l *Lineage) plus(o *Lineage) *Lineage {
	if l == nil || o == nil {
		if l == nil {
			return o
		}
		return l
	}
	return &Lineage{Complete: l.Complete && o.Complete, BySQL: l.BySQL || o.BySQL,
		Columns: slices.Concat(l.Columns, o.Columns), Inputs: slices.Concat(l.Inputs, o.Inputs)}
}

// WithoutLiterals returns SQL without numbers and quoted text. What remains is the same for the statements that a loop over
// days runs.
func WithoutLiterals(sql string) string {
	b := make([]byte, 0, len(sql))
	quoted, word := false, false
	for i := range len(sql) {
		c := sql[i]
		digit := c >= '0' && c <= '9'
		word = c|0x20 >= 'a' && c|0x20 <= 'z' || c == '_' || c >= 0x80 || digit && word
		switch {
		case c == '\'':
			quoted = !quoted
		case !quoted && (!digit || word):
			b = append(b, c)
		}
	}
	return string(b)
}
