package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"headwater/analysis/rewrite"
)

// missingFile lists what the other files of a folder lack.
const missingFile = "NOT_REWRITTEN.txt"

var numberedFile = regexp.MustCompile(`^\d+_(create|task|compare)_.*\.sql$`)

// writeFolder writes files to a folder, which it creates. Files with their names, and those of an earlier run, which would be
// taken for a part of this one, are removed if force is set. Otherwise they are an error, and nothing is written.
func writeFolder(folder string, files []rewrite.File, force bool) error {
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	root, err := os.OpenRoot(folder)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }()
	entries, err := fs.ReadDir(root.FS(), ".")
	if err != nil {
		return err
	}
	for _, e := range entries {
		name := e.Name()
		if !slices.ContainsFunc(files, func(f rewrite.File) bool { return f.Name == name }) && !isEarlierFile(root, e) {
			continue
		}
		if !force {
			return fmt.Errorf("%s exists; use another --out, or --force to replace it", filepath.Join(folder, name))
		}
		if err := root.Remove(name); err != nil {
			return err
		}
	}
	for _, f := range files {
		file, err := root.OpenFile(f.Name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
		if err != nil {
			return err
		}
		_, err = file.WriteString(f.Text)
		if err := errors.Join(err, file.Close()); err != nil {
			return err
		}
	}
	return nil
}

// isEarlierFile reports whether shadow or switch has written a file.
func isEarlierFile(root *os.Root, e fs.DirEntry) bool {
	if !e.Type().IsRegular() || e.Name() != missingFile && !numberedFile.MatchString(e.Name()) {
		return false
	}
	file, err := root.Open(e.Name())
	if err != nil {
		return false
	}
	defer func() { _ = file.Close() }()
	head := make([]byte, len(rewrite.Header))
	_, err = io.ReadFull(file, head)
	return err == nil && string(head) == rewrite.Header
}
