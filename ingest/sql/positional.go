package sql

import "headwater/ingest/sql/syntax"

// declareFills records which of some new columns of a table the database fills by itself.
func (info *tableInfo) declareFills(columns []syntax.ColumnDef) {
	for i := range columns {
		c := &columns[i]
		if c.Fill == syntax.FillGiven && info.fills == nil {
			continue
		}
		if info.fills == nil {
			info.fills = map[string]syntax.Fill{}
		}
		info.fills[lower(lastPart(c.Name))] = c.Fill
	}
}

// positional returns those of some columns of a table that get the values of an INSERT without a list of columns. values is their
// number, or 0 if that is not known.
func (info *tableInfo) positional(columns []string, values int) []string {
	if info.fills == nil {
		return columns
	}
	return syntax.Positional(columns, func(name string) syntax.Fill { return info.fills[lower(name)] }, values)
}
