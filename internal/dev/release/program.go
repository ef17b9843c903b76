package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"headwater/internal/testkit/freeport"
)

// A program is the command headwater of some version.
type program struct{ source, binary string }

// build builds the command from a folder with its source, into another folder.
func build(source, dir string) (program, error) {
	p := program{source, filepath.Join(dir, "headwater")}
	// go run keeps what it links in the build cache, so the tests of other packages get the same file.
	cmd := exec.Command("go", "run", "-buildvcs=false", "-exec", "cp", "./cmd/headwater", p.binary)
	cmd.Dir = source
	if out, err := cmd.CombinedOutput(); err != nil {
		return p, fmt.Errorf("build %s: %w\n%s", source, err, out)
	}
	return p, nil
}

// command returns a command that does not see the settings in the caller's environment.
func (p program) command(args ...string) *exec.Cmd {
	cmd := exec.Command(p.binary, args...)
	cmd.Env = []string{"HEADWATER_USER=ann", "GOGC=" + os.Getenv("GOGC")}
	return cmd
}

// run runs a command to its end and returns its output.
func (p program) run(args ...string) (string, error) {
	out, err := p.command(args...).CombinedOutput()
	if err != nil {
		err = fmt.Errorf("headwater %s: %w\n%s", strings.Join(args, " "), err, out)
	}
	return string(out), err
}

// A server is a running region, gateway or standby.
type server struct {
	address string
	process *os.Process
	// exited is closed when the process has ended. err is set by then.
	exited chan struct{}
	err    error
}

// start starts a server on loopback and waits until it is ready.
func (p program) start(args ...string) (*server, error) {
	address, err := freeport.Next()
	if err != nil {
		return nil, err
	}
	return p.startAt(address, args...)
}

// startAt is start for a server whose address others have to know beforehand.
func (p program) startAt(address string, args ...string) (*server, error) {
	var log bytes.Buffer
	cmd := p.command(append(args, "--listen", address)...)
	cmd.Stderr = &log
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	s := &server{address: address, process: cmd.Process, exited: make(chan struct{})}
	go func() {
		defer close(s.exited)
		s.err = cmd.Wait()
	}()
	if err := s.await(s.ready); err != nil {
		_ = s.stop(os.Kill)
		return nil, fmt.Errorf("headwater %s: %w\n%s", strings.Join(args, " "), err, &log)
	}
	return s, nil
}

func (s *server) url() string { return "http://" + s.address }

func (s *server) ready() error {
	status, body, err := s.request(http.MethodGet, "/readyz", nil)
	if err == nil && status != http.StatusOK {
		err = fmt.Errorf("not ready: %s", body)
	}
	return err
}

// stop sends a signal and waits for the process to end.
func (s *server) stop(signal os.Signal) error {
	_ = s.process.Signal(signal) // it may have ended
	<-s.exited
	return s.err
}

// patience is how long a server may take for anything.
const patience = 30 * time.Second

// await calls check until it returns nil. It returns the last error if the server ends or takes too long.
func (s *server) await(check func() error) error {
	for deadline := time.Now().Add(patience); ; {
		err := check()
		if err == nil || time.Now().After(deadline) {
			return err
		}
		select {
		case <-s.exited:
			return fmt.Errorf("the server has ended: %w", err)
		case <-time.After(20 * time.Millisecond):
		}
	}
}

func (s *server) request(method, path string, body []byte) (status int, response []byte, err error) {
	r, err := http.NewRequest(method, s.url()+path, bytes.NewReader(body))
	if err != nil {
		return 0, nil, err
	}
	r.Header.Set("Content-Type", "application/json")
	res, err := (&http.Client{Timeout: patience}).Do(r)
	if err != nil {
		return 0, nil, err
	}
	defer func() { _ = res.Body.Close() }()
	response, err = io.ReadAll(res.Body)
	return res.StatusCode, response, err
}

// query sends a GraphQL query and decodes the data of the response.
func (s *server) query(query string, data any) error {
	body, err := json.Marshal(map[string]string{"query": query})
	if err != nil {
		return err
	}
	if _, body, err = s.request(http.MethodPost, "/graphql", body); err != nil {
		return err
	}
	response := struct{ Data, Errors any }{Data: data}
	if err := json.Unmarshal(body, &response); err != nil || response.Errors != nil {
		return fmt.Errorf("%s: %s", query, body)
	}
	return nil
}
