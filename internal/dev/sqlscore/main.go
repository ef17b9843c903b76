// Command sqlscore measures the SQL analyzer against labelled cases.
//
// Usage:
//
//	go run ./internal/dev/sqlscore [-json] [-misses N] cases.jsonl
//
// A line of the file is a case: a JSON object with id, dialect, sql, schema, expected_tables and expected_columns. A file
// whose objects have "steps" instead has sessions: scripts in order, which share temporary tables.
package main

import (
	"flag"
	"fmt"
	"os"

	"headwater/internal/score"
)

func main() {
	asJSON := flag.Bool("json", false, "print JSON")
	misses := flag.Int("misses", 20, "how many misses to print; -1 prints all")
	flag.Parse()
	if flag.NArg() != 1 {
		flag.Usage()
		os.Exit(2)
	}
	if err := score.File(os.Stdout, flag.Arg(0), *asJSON, *misses); err != nil {
		fmt.Fprintln(os.Stderr, "sqlscore:", err)
		os.Exit(1)
	}
}
