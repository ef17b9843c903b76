package servertest

import (
	"fmt"
	"strings"
	"testing"
)

// AtlasProcess returns an entity that fills the table db.TO from db.FROM.
func AtlasProcess(from, to string) string {
	const table = `[{"typeName": "hive_table", "uniqueAttributes": {"qualifiedName": "db.%s@c"}}]`
	return fmt.Sprintf(`{"typeName": "spark_process", "attributes": {"qualifiedName": "app", "inputs": `+table+`, "outputs": `+table+`}}`,
		from, to)
}

// AtlasSources returns the tables that a table of Atlas is directly made from, by their qualified names, or the code of the error.
func AtlasSources(t *testing.T, url, table string) string {
	name, cluster, _ := strings.Cut(table, "@")
	var answer struct {
		Lineage struct {
			Nodes []struct{ Node struct{ Name string } }
		}
	}
	const query = `query($ns: String!, $name: String!) {
		lineage(of: {namespace: $ns, name: $name}, direction: UPSTREAM, depth: 1) { nodes { node { name } } } }`
	if code := Ask(t, url, query, map[string]any{"ns": "hive://" + cluster, "name": name}, &answer); code != "" {
		return code
	}
	var sources []string
	for _, n := range answer.Lineage.Nodes {
		if n.Node.Name != name {
			sources = append(sources, n.Node.Name+"@"+cluster)
		}
	}
	return strings.Join(sources, " ")
}
