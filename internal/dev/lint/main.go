// Command lint checks the style of Go files: the width of lines, and assignments in if statements.
//
// Usage, in the root of the repository:
//
//	go run ./internal/dev/lint
//
// It checks the files that git has or would add, except for generated files and those in .ci/old-files, which were
// written before these rules. That list stands in for the history, which a shallow clone lacks.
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

const oldFiles = ".ci/old-files"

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
	isOld, moved := map[string]bool{}, map[string]int{}
	for line := range strings.Lines(string(list)) {
		file := strings.TrimSpace(line)
		if file == "" || strings.HasPrefix(file, "#") {
			continue
		}
		isOld[file] = true
		if _, err := fs.Stat(root, file); err != nil {
			moved[path.Base(file)]++
		}
	}

	for _, file := range files {
		if isOld[file] {
			continue
		}
		source, err := fs.ReadFile(root, file)
		if errors.Is(err, fs.ErrNotExist) { // git lists a deleted file until the deletion is staged
			continue
		} else if err != nil {
			return nil, err
		}
		found, err := check(file, source)
		if err != nil {
			return nil, err
		}

		// Each file that has left excuses one of its name.
		if name := path.Base(file); len(found) > 0 && moved[name] > 0 {
			moved[name]--
			continue
		}
		problems = append(problems, found...)
	}
	return problems, nil
}
