package score

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"headwater/ingest/sql"
)

// A Case is one line of a JSON file: a script with its expected lineage. Only id, dialect, sql, and
// one of expected_tables and expected_columns are required.
type Case struct {
	// ID is a unique name. Suite selects the rules for the comparison, see Suites. By default, it
	// is the part of ID before the first slash.
	ID      string `json:"id"`
	Suite   string `json:"suite"`
	Dialect string `json:"dialect"`
	SQL     string `json:"sql"`
	// Schema lists the columns of tables. A table is either a list of names, or an object that maps
	// names to types.
	Schema sql.Schema `json:"schema"`
	// Defaults has the current catalog as default_db, and the current database as default_schema.
	Defaults map[string]string `json:"defaults"`
	// ExpectedTables are the tables that the script reads and writes.
	ExpectedTables struct {
		In  []string `json:"in"`
		Out []string `json:"out"`
	} `json:"expected_tables"`
	// ExpectedColumns are pairs of a source, as table.column, and an output, as table.column or
	// <query>.column. The source ?.c means column c of an unknown table, and t.* means any column
	// of t.
	ExpectedColumns [][2]string `json:"expected_columns"`
	// UseFor selects what is compared: "tables", "columns" or both. By default, everything that is
	// expected.
	UseFor []string `json:"use_for"`
	// AskedColumns are the only outputs that ExpectedColumns covers. If empty, it covers all.
	AskedColumns []string          `json:"asked_columns"`
	Views        map[string]string `json:"views"`
	// Flags describe the case. With struct_path, a source is a path into a column; otherwise paths count as the column.
	Flags []string `json:"flags"`
	// RowCountSources are pairs of a table and an output that depends on its rows, but on no column that the tool names.
	RowCountSources [][2]string `json:"row_count_sources"`
	// Transformations and DatasetEdges are the dependencies that OpenLineage reports for columns
	// and for rows.
	Transformations []TypedEdge `json:"transformations"`
	DatasetEdges    []TypedEdge `json:"dataset_level_indirect"`
	// DirectTypes and IndirectTypes are the dependency kinds that Doris reports for an output. A
	// direct type A|B means either of them. All indirect types must be found.
	DirectTypes   map[string]string   `json:"direct_types"`
	IndirectTypes map[string][]string `json:"indirect_types"`
	// IndirectColumns are pairs like ExpectedColumns, for dependencies through predicates.
	IndirectColumns [][2]string `json:"indirect_columns"`
	// AllTables are all tables that the script names. TableCount is their number, if the names are
	// not known.
	AllTables  []string `json:"all_tables"`
	TableCount *int     `json:"table_count"`
}

// A TypedEdge is a dependency with the type and subtype that OpenLineage gives it.
type TypedEdge struct {
	Source, Output, Type, Subtype string
}

// UnmarshalJSON parses [source, output, {type, subtype}].
func (t *TypedEdge) UnmarshalJSON(data []byte) error {
	var kind struct{ Type, Subtype string }
	parts := []any{&t.Source, &t.Output, &kind}
	if err := json.Unmarshal(data, &parts); err != nil {
		return err
	}
	t.Type, t.Subtype = kind.Type, kind.Subtype
	return nil
}

// Read reads cases, one per line.
func Read(r io.Reader) ([]*Case, error) {
	var cases []*Case
	scan := bufio.NewScanner(r)
	scan.Buffer(nil, 64<<20)
	for line := 1; scan.Scan(); line++ {
		if len(strings.TrimSpace(scan.Text())) == 0 {
			continue
		}
		c := new(Case)
		if err := json.Unmarshal(scan.Bytes(), c); err != nil {
			return nil, fmt.Errorf("read case on line %d: %w", line, err)
		}
		if c.Suite == "" {
			c.Suite, _, _ = strings.Cut(c.ID, "/")
		}
		if c.UseFor == nil {
			if len(c.ExpectedTables.In)+len(c.ExpectedTables.Out) > 0 {
				c.UseFor = append(c.UseFor, "tables")
			}
			if len(c.ExpectedColumns) > 0 {
				c.UseFor = append(c.UseFor, "columns")
			}
		}
		cases = append(cases, c)
	}
	if err := scan.Err(); err != nil {
		return nil, fmt.Errorf("read cases: %w", err)
	}
	return cases, nil
}

// isFor reports whether UseFor contains what.
func (c *Case) isFor(what string) bool {
	for _, u := range c.UseFor {
		if u == what {
			return true
		}
	}
	return false
}
