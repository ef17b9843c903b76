package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

// libraryPrograms has the command for each of the programs that use a client library.
var libraryPrograms = map[string][]string{"client.go": {"go", "run"}, "client.py": {"python3", "-B"}}

// runWithLibrary runs one of libraryPrograms with the libraries of p, against an empty server.
func (p program) runWithLibrary(file, data string) (r result, err error) {
	if file, err = filepath.Abs(file); err != nil {
		return r, err
	}
	s, err := p.start("serve", "--region", "eu", "--data", data, "--retention", "-1d", "--min-free", "0")
	if err != nil {
		return r, err
	}
	defer func() { _ = s.stop(os.Kill) }() // being killed is an error

	var log bytes.Buffer
	r.Call = filepath.Base(file)
	command := libraryPrograms[r.Call]
	cmd := exec.Command(command[0], command[1], file, s.url())
	cmd.Dir, cmd.Stderr = filepath.Join(p.source, "clients", "go"), &log
	cmd.Env = append(cmd.Environ(), "PYTHONPATH=../python/src")
	output, err := cmd.Output()
	if err != nil {
		return r, fmt.Errorf("run %s: %w\n%s", r.Call, err, &log)
	}
	r.Output = decodeOutput(string(output))
	if r.Output == nil {
		return r, fmt.Errorf("%s printed no JSON: %s", r.Call, output)
	}
	return r, nil
}

// recordPrograms copies a folder of users' programs to that of a release, and records what they print.
func (p program) recordPrograms(from, to, work string) error {
	if err := errors.Join(os.RemoveAll(to), os.CopyFS(to, os.DirFS(from))); err != nil {
		return err
	}
	for name := range libraryPrograms {
		r, err := p.runWithLibrary(filepath.Join(to, name), filepath.Join(work, name))
		if err != nil {
			return err
		}
		if err := writeJSON(filepath.Join(to, name+".json"), r); err != nil {
			return err
		}
	}
	return nil
}
