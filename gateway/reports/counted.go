package reports

import (
	"headwater/analysis/report"
	"headwater/internal/noderows"
)

type keyedRows interface {
	report.Rows
	noderows.Rows
}

// countedRows implements noderows.Counted.
type countedRows struct {
	keyedRows
	counts map[string]int
}

func (c *countedRows) Count(kind string) int { return c.counts[kind] }

// withCounts counts the rows of a report about a snapshot once, for all requests. It returns other rows as they are.
func withCounts(rows report.Rows) report.Rows {
	keyed, ok := rows.(keyedRows)
	if !ok {
		return rows
	}
	c := &countedRows{keyed, map[string]int{}}
	for i := range keyed.Len() {
		_, kind := keyed.Key(i)
		c.counts[kind]++
	}
	return c
}
