// Command lint checks the style of Go files: the width of lines, assignments in if statements, long conditions, and
// long functions without comments.
//
// Usage, in the root of the repository:
//
//	go run ./internal/dev/lint
//
// It checks the files that git has or would add, except for generated files. Those in .ci/old-files are exempt from
// the rules that came after them. That list stands in for the history, which a shallow clone lacks.
package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"strings"
)

// oldFiles lists the files with noRules, and after the line laterFiles those with lineRules.
const oldFiles, laterFiles = ".ci/old-files", "[line rules only]"

func main() {
	problems, err := run()
	if err != nil {
		fmt.Fprintln(os.Stderr, "lint:", err)
		os.Exit(2)
	}
	if len(problems) > 0 {
		fmt.Println(strings.Join(problems, "\n"))
		fmt.Printf("If one of these is an old file under a new name, change its path in %s.\n", oldFiles)
		os.Exit(1)
	}
}

func run() ([]string, error) {
	list, err := exec.Command("git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", "*.go").Output()
	if err != nil {
		return nil, fmt.Errorf("list the files with git: %w", err)
	}
	return lint(os.DirFS("."), strings.FieldsFunc(string(list), func(r rune) bool { return r == 0 }))
}

// lint returns the problems of the new ones among some files.
func lint(root fs.FS, files []string) (problems []string, err error) {
	list, err := fs.ReadFile(root, oldFiles)
	if err != nil {
		return nil, fmt.Errorf("%w; run it in the root of the repository", err)
	}

	// An old file that has left its folder may be in another one.
	listed, moved, section := map[string]ruleSet{}, map[string][]ruleSet{}, noRules
	for line := range strings.Lines(string(list)) {
		file := strings.TrimSpace(line)
		if file == "" || strings.HasPrefix(file, "#") {
			continue
		}
		if file == laterFiles {
			section = lineRules
			continue
		}
		listed[file] = section
		if _, err := fs.Stat(root, file); err != nil {
			moved[path.Base(file)] = append(moved[path.Base(file)], section)
		}
	}

	for _, file := range files {
		rules, isListed := listed[file]
		if !isListed {
			rules = allRules
		}
		source, err := fs.ReadFile(root, file)
		if errors.Is(err, fs.ErrNotExist) { // git lists a deleted file until the deletion is staged
			continue
		} else if err != nil {
			return nil, err
		}
		found, err := check(file, source, rules)

		// Each file that has left passes its exemption to one of its name.
		if name := path.Base(file); len(found) > 0 && !isListed && len(moved[name]) > 0 {
			found, err = check(file, source, moved[name][0])
			moved[name] = moved[name][1:]
		}
		if err != nil {
			return nil, err
		}
		problems = append(problems, found...)
	}
	return problems, nil
}
