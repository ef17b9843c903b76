package graph

import "slices"

// Equal reports whether two contents in normal form are equal, as their binary forms would be.
func (c *Content) Equal(o *Content) bool {
	return c.Streaming == o.Streaming && c.Parent == o.Parent && c.SQL == o.SQL && c.Dialect == o.Dialect && c.Database == o.Database && c.Facts.Equal(&o.Facts) &&
		slices.Equal(c.Writable, o.Writable) &&
		slices.EqualFunc(c.Reads, o.Reads, Dataset.equal) && slices.EqualFunc(c.Writes, o.Writes, Dataset.equal) &&
		slices.Equal(c.Processes, o.Processes) && (c.JobAlias == o.JobAlias || c.JobAlias != nil && o.JobAlias != nil && *c.JobAlias == *o.JobAlias) &&
		(c.Declaration == o.Declaration || c.Declaration != nil && o.Declaration != nil && *c.Declaration == *o.Declaration)
}

func (d Dataset) equal(o Dataset) bool {
	return d.Name == o.Name && d.Lifecycle == o.Lifecycle && d.RenamedFrom == o.RenamedFrom && slices.Equal(d.Aliases, o.Aliases) &&
		d.Facts.Equal(&o.Facts) && d.Lineage.equal(o.Lineage) && d.Overruled.equal(o.Overruled) && d.SQLName == o.SQLName
}

func (l *Lineage) equal(o *Lineage) bool {
	if l == nil || o == nil {
		return l == o
	}
	return l.Complete == o.Complete && l.BySQL == o.BySQL && slices.Equal(l.Inputs, o.Inputs) &&
		slices.EqualFunc(l.Columns, o.Columns, func(a, b ColumnLineage) bool {
			return a.Column == b.Column && slices.Equal(a.Inputs, b.Inputs)
		})
}

// Equal reports whether two sets of facts in normal form are equal.
func (f *Facts) Equal(o *Facts) bool {
	return f.Kind == o.Kind && f.Platform == o.Platform && f.URL == o.URL && f.Description == o.Description && f.Display == o.Display &&
		slices.Equal(f.Owners, o.Owners) && slices.Equal(f.Tags, o.Tags) && slices.Equal(f.Columns, o.Columns) && slices.Equal(f.Deleted, o.Deleted)
}
