package dbcatalog

import (
	"encoding/json"
	"regexp"
	"strconv"
	"strings"

	"headwater/graph"
	"headwater/ingest/metadata"
	"headwater/internal/columntype"
)

// sparkCatalog matches Spark's name for the Metastore before a database and a table.
var sparkCatalog = regexp.MustCompile("(?i)`?\\bspark_catalog`?\\.([\\w`]+\\.)")

// appendNested appends a column and, if it is a struct, its fields at any depth. Those within arrays are not listed as
// columns; the graph finds them in the type.
func appendNested(columns []metadata.Column, c metadata.Column) []metadata.Column {
	columns = append(columns, c)
	fields, err := columntype.Fields([]graph.Field{{Path: c.Name, Type: c.Type}})
	if err != nil { // the table is refused when it is decoded
		return columns
	}
	for _, f := range fields {
		last := columns[len(columns)-1]
		if strings.HasPrefix(last.Type, "struct<") || !strings.HasPrefix(f.Path, last.Name+".") {
			columns = append(columns, metadata.Column{Name: f.Path, Type: f.Type})
		}
	}
	return columns
}

// sparkColumns returns the columns of a table of one of Spark's data sources, or nil for another table. Spark keeps their
// schema in parameters, and may give Hive a single dummy column.
func sparkColumns(parameters map[string]string) (columns []metadata.Column) {
	if parameters["spark.sql.sources.provider"] == "" {
		return nil
	}
	text := parameters["spark.sql.sources.schema"]
	for i := 0; parameters["spark.sql.sources.schema.part."+strconv.Itoa(i)] != ""; i++ {
		text += parameters["spark.sql.sources.schema.part."+strconv.Itoa(i)]
	}
	var schema sparkType
	if json.Unmarshal([]byte(text), &schema) != nil {
		return nil
	}
	columns = []metadata.Column{} // the schema of a Delta table is empty here
	for _, f := range schema.Fields {
		columns = append(columns, metadata.Column{Name: f.Name, Type: f.Type.String(), Description: f.Metadata.Comment})
	}
	return columns
}

// A sparkType is a type in the JSON form of Spark.
type sparkType struct {
	Type                            string
	ElementType, KeyType, ValueType *sparkType
	Fields                          []struct {
		Name     string
		Type     *sparkType
		Metadata struct{ Comment string }
	}
}

// UnmarshalJSON reads the name of a simple type, or an object.
func (t *sparkType) UnmarshalJSON(text []byte) error {
	if text[0] == '"' {
		return json.Unmarshal(text, &t.Type)
	}
	type members sparkType
	return json.Unmarshal(text, (*members)(t))
}

// hiveTypeNames has the types that Spark's JSON and Hive name differently.
var hiveTypeNames = map[string]string{"byte": "tinyint", "short": "smallint", "integer": "int", "long": "bigint"}

// String returns the type as Hive writes it.
func (t *sparkType) String() string {
	switch {
	case t == nil:
		return ""
	case t.Type == "array":
		return "array<" + t.ElementType.String() + ">"
	case t.Type == "map":
		return "map<" + t.KeyType.String() + "," + t.ValueType.String() + ">"
	case t.Type == "struct":
		fields := make([]string, len(t.Fields))
		for i, f := range t.Fields {
			fields[i] = f.Name + ":" + f.Type.String()
		}
		return "struct<" + strings.Join(fields, ",") + ">"
	case hiveTypeNames[t.Type] != "":
		return hiveTypeNames[t.Type]
	}
	return t.Type
}
