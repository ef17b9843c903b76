package scan

import (
	"regexp"
	"slices"

	"headwater/graph"
	"headwater/ingest/naming"
	"headwater/ingest/task"
)

// warehousePath matches the default directory of a Hive table, and captures the database and the table.
var warehousePath = regexp.MustCompile(
	`^(?:/user/hive/warehouse|/apps/hive/warehouse|/warehouse/tablespace/(?:managed|external)/hive)/(\w+)\.db/(\w+)$`)

// locateManagedTables gives a Hive table without a LOCATION its directory in the warehouse, if a job uses that. It
// skips tables and directories that exist on several clusters.
func (s *scanner) locateManagedTables() {
	locations := map[string][]string{}
	add := func(n graph.Name) {
		if m := warehousePath.FindStringSubmatch(n.Name); m != nil && naming.PlatformOf(n.Namespace).Scheme == "hdfs" {
			name := m[1] + "." + m[2]
			locations[name] = appendMissing(locations[name], []string{n.Namespace + n.Name})
		}
	}
	for _, j := range s.jobs {
		for i := range j.steps {
			eachRef(&j.steps[i], func(r *task.Ref) { add(nameOf(*r)) })
		}
		for _, c := range j.scripts {
			for _, n := range c.tables {
				add(n)
			}
		}
	}
	for name, found := range locations {
		tables := slices.DeleteFunc(slices.Clone(s.catalog.byEnd[name]), func(t *table) bool {
			return naming.PlatformOf(t.Namespace).Scheme != "hive"
		})
		if len(found) == 1 && len(tables) == 1 && tables[0].Location == "" {
			tables[0].Location = found[0]
		}
	}
}
