package main

import (
	"errors"
	"log/slog"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph/pebble/disk"
)

// openGraph opens the database of a graph for its keys. Values that are merged are not valid.
func openGraph(dir string, readOnly bool) (*pebble.DB, error) {
	o := &pebble.Options{ReadOnly: readOnly, ErrorIfNotExists: true, DisableAutomaticCompactions: true}
	return disk.Open(dir, o, slog.New(slog.DiscardHandler))
}

// streamSpace has the change stream, whose entries expire.
const streamSpace = "y"

// countRows returns how many rows a graph has in each key space (see graph/pebble/keys.go).
func countRows(dir string) (rows map[string]int, err error) {
	db, err := openGraph(dir, true)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	it, err := db.NewIter(nil)
	if err != nil {
		return nil, err
	}
	rows = map[string]int{}
	for ok := it.First(); ok; ok = it.Next() {
		rows[string(it.Key()[:1])]++
	}
	delete(rows, streamSpace)
	return rows, it.Close()
}
