package sql

import (
	"slices"
	"strings"
)

// pseudoColumns are words that have a value of their own unless a column has the name.
// barePseudoColumns are words that have one only in dialects where these functions need no
// parentheses. dialectPseudoColumns are ordinary names of columns in all dialects but those listed.
var (
	pseudoColumns = wordSet(`
CURRENT_DATE CURRENT_TIMESTAMP CURRENT_TIME CURRENT_USER LOCALTIME LOCALTIMESTAMP CURRENT_ROLE CURRENT_CATALOG
CURRENT_SCHEMA CURRENT_DATABASE DEFAULT TRUE FALSE NULL UTC_DATE UTC_TIME UTC_TIMESTAMP GROUPING__ID UNKNOWN
METADATA$ACTION METADATA$ISUPDATE METADATA$ROW_ID METADATA$FILENAME METADATA$FILE_ROW_NUMBER
_CHANGE_TYPE _COMMIT_VERSION _COMMIT_TIMESTAMP
`)
	barePseudoColumns    = wordSet(`SYSDATE SYSTIMESTAMP SESSION_USER SYSTEM_USER GETDATE SQLCODE SQLERRM CURRVAL NEXTVAL`)
	dialectPseudoColumns = map[string][]string{
		"USER":       {"oracle", "db2", "teradata", "tsql", "postgres", "redshift", "vertica", "exasol", "h2"},
		"LEVEL":      {"oracle", "exasol"}, // reserved there; see also isHierarchyColumn
		"ROWNUM":     {"oracle", "db2", "exasol", "h2", "ansi"},
		"ROWID":      {"oracle", "db2", "teradata", "exasol", "sqlite", "duckdb"},
		"ORA_ROWSCN": {"oracle"},
		"UID":        {"oracle"},
		"TODAY":      {"h2"},
	}
	hiveVirtualColumns = wordSet(`
INPUT__FILE__NAME BLOCK__OFFSET__INSIDE__FILE ROW__OFFSET__INSIDE__BLOCK RAW__DATA__SIZE ROW__ID ROW__IS__DELETED
PARTITION__SPEC__ID PARTITION__HASH PARTITION__PROJECTION FILE__PATH ROW__POSITION SNAPSHOT__ID
`)
)

// isPseudoColumn reports whether a name is a pseudo-column in the dialect. It does not allocate.
func (r *resolver) isPseudoColumn(name string) bool {
	var buf [32]byte
	if len(name) > len(buf) {
		return false
	}
	for i := 0; i < len(name); i++ {
		c := name[i]
		if 'a' <= c && c <= 'z' {
			c -= 'a' - 'A'
		}
		buf[i] = c
	}
	word := buf[:len(name)]
	if pseudoColumns[string(word)] || r.rules.name == "hive" && hiveVirtualColumns[string(word)] {
		return true
	}
	if dialects, ok := dialectPseudoColumns[string(word)]; ok {
		return slices.Contains(dialects, r.rules.name)
	}
	return r.rules.barePseudoColumns && barePseudoColumns[string(word)]
}

// isPseudoColumnOfTable is isPseudoColumn for a name that follows that of a table. Functions without parentheses can't: t.user is a column.
func (r *resolver) isPseudoColumnOfTable(name string) bool {
	word := strings.ToUpper(name)
	return r.isPseudoColumn(name) && (dialectPseudoColumns[word] == nil || word == "ROWID" || word == "ORA_ROWSCN")
}

// isHierarchyColumn reports whether a name is one of the pseudo-columns that CONNECT BY gives to the query of a scope.
func (s *scope) isHierarchyColumn(name string) bool {
	if s.sel == nil || s.sel.tree.ConnectBy == nil {
		return false
	}
	return slices.Contains([]string{"LEVEL", "CONNECT_BY_ISLEAF", "CONNECT_BY_ISCYCLE"}, strings.ToUpper(name))
}

// hasStoredColumn reports whether the schema of a table in scope lists a column.
func (s *scope) hasStoredColumn(r *resolver, name string) bool {
	for ; s != nil; s = s.parent {
		for _, b := range s.tables {
			if b.rel.table >= 0 && r.findColumn(b.rel, name) >= 0 {
				return true
			}
		}
	}
	return false
}
