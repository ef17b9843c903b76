package scan

import (
	"path"
	"regexp"
	"strings"
)

// nameWord matches a word in the name of a file or a folder.
var nameWord = regexp.MustCompile(`[\pL\d]+`)

// NamedDatabases returns the dialect for each of some files whose path names a kind of database. The innermost folder
// counts. The name of the file itself counts only if another beside it differs in just that word, as store_pg.go and
// store_mysql.go do.
func NamedDatabases(paths []string) map[string]string {
	ofFolders := map[string]string{".": "", "/": ""}
	var ofFolder func(folder string) string
	ofFolder = func(folder string) string {
		dialect, isKnown := ofFolders[folder]
		if !isKnown {
			if dialect, _ = databaseInName(path.Base(folder)); dialect == "" {
				dialect = ofFolder(path.Dir(folder))
			}
			ofFolders[folder] = dialect
		}
		return dialect
	}

	named, variants := map[string]string{}, map[string]map[string]string{}
	for _, file := range paths {
		if dialect := ofFolder(path.Dir(file)); dialect != "" {
			named[file] = dialect
		}
		if dialect, rest := databaseInName(path.Base(file)); dialect != "" {
			pattern := path.Join(path.Dir(file), rest)
			if variants[pattern] == nil {
				variants[pattern] = map[string]string{}
			}
			variants[pattern][dialect] = file
		}
	}
	for _, files := range variants {
		for dialect, file := range files {
			if len(files) > 1 {
				named[file] = dialect
			}
		}
	}
	return named
}

// databaseInName returns the dialect that a name tells, or an empty string, and the name with a star for that word.
func databaseInName(name string) (dialect, rest string) {
	name = nameWord.ReplaceAllStringFunc(strings.ToLower(name), func(word string) string {
		if word == "pg" || word == "pgsql" { // too weak for the guess of a dialect, but not beside migrations for it
			return "postgres"
		}
		return word
	})
	if dialect = dialectInName(name); dialect == "" {
		return "", name
	}
	return dialect, nameWord.ReplaceAllStringFunc(name, func(word string) string {
		if dialectInName(word) != "" {
			return "*"
		}
		return word
	})
}
