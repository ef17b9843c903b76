package dbcatalog

import (
	"cmp"
	"context"
	"regexp"
	"slices"

	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/ingest/redact"
	"headwater/internal/mention"
)

// dropUnopened replaces a table without columns by a problem, so that what an earlier scan has found stays.
func (s *mysqlServer) dropUnopened(t *metadata.DataStore) {
	s.tables = slices.DeleteFunc(s.tables, func(other *metadata.DataStore) bool { return other == t })
	reason := "the columns of the table were not read: " + cmp.Or(t.Description, "the user needs the privilege SELECT")
	s.unread(t.Name, "%s", reason)
	u := ingest.Unread{Where: t.Name, Reason: redact.Text(reason)}
	u.Mentions.Add(mention.Named(t.Name, mention.Reads|mention.Writes))
	s.unreadParts = append(s.unreadParts, u)
}

// showsRoutines matches the grants with which MySQL or MariaDB list routines.
var showsRoutines = regexp.MustCompile("ALL PRIVILEGES|EXECUTE|ROUTINE|SELECT.* ON (\\*\\.\\*|`mysql`\\.(\\*|`proc`))")

// noteHiddenRoutines casts doubt on all tables of a database if the user would see none of its routines. The server does not say so.
func (s *mysqlServer) noteHiddenRoutines(ctx context.Context, database string, tables mysqlTables) {
	grants, err := s.query(ctx, "SHOW GRANTS")
	if err != nil || len(tables) == 0 || slices.ContainsFunc(grants, func(row []string) bool { return showsRoutines.MatchString(row[0]) }) {
		return
	}
	u := ingest.Unread{Where: "the routines of " + database}
	u.Reason = "the user can't see whether there are any, and needs the privilege SHOW_ROUTINE in MySQL, or SELECT on mysql.proc in MariaDB"
	var all []mention.Table
	for _, t := range tables {
		all = append(all, mention.Named(t.Name, mention.Reads|mention.Writes))
	}
	u.Mentions.Add(all...)
	s.unreadParts, s.problems = append(s.unreadParts, u), append(s.problems, ingest.Problem{Where: u.Where, Reason: u.Reason})
}
