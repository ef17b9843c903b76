package main

import (
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"headwater/ingest/querylog"
	"headwater/ingest/source"
)

// logOptions are the flags of load for query logs.
type logOptions struct{ querylog.Options }

func logFlags(f *flag.FlagSet) *logOptions {
	o := &logOptions{}
	f.StringVar(&o.Format, "log", "", "read the files as logs in this `format`: "+querylog.Formats()+"; needs --namespace")
	f.StringVar(&o.Dialect, "dialect", "", "with --log: SQL `dialect` of the queries (default: inferred from the namespace)")
	f.StringVar(&o.Database, "database", "", "with --log: default `database` for queries that do not specify one")
	f.StringVar(&o.Schema, "schema", "", "with --log: default `schema` for queries that do not specify one")
	f.StringVar(&o.TimeZone, "time-zone", "", "with --log: time `zone` for timestamps without an offset, such as Asia/Shanghai (default UTC)")
	return o
}

// finder checks the flags, and returns the function that finds the files to load.
func (o *logOptions) finder(withDBT bool) (func(paths []string) (files, skipped []string, err error), error) {
	switch {
	case o.Format == "" && o.Dialect+o.Database+o.Schema+o.TimeZone != "":
		return nil, errors.New("--dialect, --database, --schema and --time-zone only apply to --log")
	case o.Format == "":
		return source.Find, nil
	case withDBT:
		return nil, errors.New("--log can't be combined with --dbt")
	}
	return findLogs, o.Check()
}

// findLogs returns files as they are, and all files of folders that are not hidden, in lexical order: logs have no usual extension.
func findLogs(paths []string) (files, skipped []string, err error) {
	for _, path := range paths {
		if info, err := os.Stat(path); path == source.Stdin || err == nil && !info.IsDir() {
			files = append(files, path)
			continue
		}
		before := len(files)
		if err := filepath.WalkDir(path+string(filepath.Separator), func(file string, d fs.DirEntry, err error) error {
			if err == nil && d.Type().IsRegular() && !strings.HasPrefix(d.Name(), ".") {
				files = append(files, file)
			}
			return err
		}); err != nil {
			return nil, nil, err
		}
		if len(files) == before {
			return nil, nil, fmt.Errorf("%s contains no file", path)
		}
	}
	return files, nil, nil
}

// apply makes a load read its files as logs, if they are.
func (o *logOptions) apply(load *source.LoadOptions) {
	if o.Format != "" {
		load.ReadLogs(o.Options)
	}
}
