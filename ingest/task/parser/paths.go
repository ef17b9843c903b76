package parser

import (
	"strings"

	"headwater/ingest/internal/sqlsearch"
	"headwater/ingest/naming"
)

// hadoopPath matches a location in the SQL of Hive, with the word before it. A path without a host is in Hadoop's file system.
var hadoopPath = sqlsearch.MustCompile("local inpath location directory",
	`((local\s+)?(?:inpath|location|directory)\s+['"])([^'"\n]+)`)

// QualifyPaths returns the SQL of Hive with the names that other tasks give to its files: without the folders of a run, and on
// the server that fileSystem returns for a path without a host.
func QualifyPaths(sql string, fileSystem func(path string) string) string {
	return hadoopPath.ReplaceAllStringFunc(sql, func(clause string) string {
		m := hadoopPath.FindStringSubmatch(clause)
		location := m[3]
		if rest, ok := strings.CutPrefix(location, "hdfs:///"); ok {
			location = "/" + rest
		}
		if run := runFolders.FindString(location); run != location && onlyRunVariables(run) {
			location = strings.TrimSuffix(location, run)
		}
		if m[2] == "" && strings.HasPrefix(location, "/") {
			location = strings.TrimRight(naming.DataSet(location), "/")
			location = fileSystem(location) + location
		}
		return m[1] + location
	})
}
