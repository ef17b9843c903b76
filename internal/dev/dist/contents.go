package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// copyDocuments copies the manual, and the files that it has operators use, to a folder.
func copyDocuments(stage string) error {
	files, err := output(nil, "git", "ls-files", "LICENSE", "README.md", "CHANGELOG.md", "schema.graphql", "docs", "examples", "deploy", ":!deploy/debian")
	if err != nil {
		return err
	}
	for file := range strings.SplitSeq(files, "\n") {
		b, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		to := filepath.Join(stage, file)
		if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(to, b, 0o644); err != nil {
			return err
		}
	}
	return nil
}

var licenseFile = regexp.MustCompile(`(?i)^(licen[cs]e|copying|notice)`)

// writeLicenses writes the licenses of Go, of the modules in the binary for a platform, and of the libraries in its web pages.
func writeLicenses(stage string, env []string) error {
	list, err := output(env, "go", "list", "-deps", "-f", "{{with .Module}}{{if not .Main}}{{.Path}} {{.Dir}}{{end}}{{end}}", "./cmd/headwater")
	if err != nil {
		return err
	}
	root, err := output(nil, "go", "env", "GOROOT")
	if err != nil {
		return err
	}
	sources := slices.Compact(slices.Sorted(strings.SplitSeq(list, "\n")))
	var text strings.Builder
	for _, source := range append(sources, "Go "+root, "page web/dist", "editor web/graphiql") {
		name, folder, ok := strings.Cut(source, " ")
		if !ok {
			continue
		}
		entries, err := os.ReadDir(folder)
		if err != nil {
			return err
		}
		for _, e := range entries {
			if e.IsDir() || !licenseFile.MatchString(e.Name()) {
				continue
			}
			b, err := os.ReadFile(filepath.Join(folder, e.Name()))
			if err != nil {
				return err
			}
			fmt.Fprintf(&text, "==== %s: %s\n\n%s\n\n", name, e.Name(), b)
		}
	}
	return os.WriteFile(filepath.Join(stage, "THIRD-PARTY.txt"), []byte(text.String()), 0o644)
}
