package powerbi

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"headwater/ingest/internal/bi"
	"headwater/internal/problem"
)

// connectors has the functions of M for the protocols of data sources.
var connectors = map[string]string{"tds": "Sql.Database", "postgresql": "PostgreSQL.Database", "mysql": "MySQL.Database", "oracle": "Oracle.Database"}

// connectingQuery returns the M that a data source of a model stands for in its queries, or an empty string.
func connectingQuery(source *object) string {
	details := source.first("connectionDetails")
	text := func(key string) string { return strings.ReplaceAll(details.first("address").get(key), `"`, `""`) }
	if details.get("protocol") == "file" { // three dots in the context stand for the content
		return strings.Replace(cmp.Or(source.get("contextExpression"), "..."), "...", `File.Contents("`+text("path")+`")`, 1)
	}
	connector := connectors[details.get("protocol")]
	if connector == "" {
		return ""
	}
	return fmt.Sprintf(`%s("%s", "%s")`, connector, text("server"), text("database"))
}

var (
	serverSetting   = regexp.MustCompile(`(?i)(?:^|;)\s*(?:data source|server)\s*=\s*"?(?:tcp:)?([^;"]+)`)
	wholeSheet      = regexp.MustCompile(`(?i)^\s*SELECT\s+(?:\[[^]]*\]\.)?\*\s+FROM\s+\['?([^]]*)\$'?\]\s*$`)
	databaseSetting = regexp.MustCompile(`(?i)(?:^|;)\s*(?:initial catalog|database)\s*=\s*"?([^;"]+)`)
)

// queryOf returns the relation of SQL for the data source with a name, which has a connection string.
func (m *model) queryOf(name, sql string) bi.Relation {
	var settings string
	for _, source := range m.root.all("dataSource") {
		if strings.TrimSpace(source.name) != strings.TrimSpace(name) {
			continue
		}
		if query := connectingQuery(source); query != "" {
			return m.queries.Table(name, `Value.NativeQuery(`+query+`, "`+strings.ReplaceAll(sql, `"`, `""`)+`")`)
		}
		settings = source.get("connectionString")
	}
	server, database := serverSetting.FindStringSubmatch(settings), databaseSetting.FindStringSubmatch(settings)
	switch {
	case strings.Contains(strings.ToLower(settings), "mashup="):
		return bi.Missing(problem.PowerBIOld.New())
	case server != nil && strings.Contains(strings.ToLower(server[1]), ".xls") && wholeSheet.MatchString(sql):
		return bi.FileAt(server[1], wholeSheet.FindStringSubmatch(sql)[1])
	case server != nil && database != nil: // other providers name no database
		return m.databases.Open(database[1], "mssql", server[1], database[1]).Query(sql, nil)
	}
	return m.databases.Open(cmp.Or(name, "of the model"), "", "", "").Query(sql, nil)
}
