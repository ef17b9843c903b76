// Package javascript runs JavaScript that is not trusted, within limits on its time, its stack and its memory.
//
// The interpreter can't bound what one call of a built-in function allocates or how long it takes, and Go recovers neither from a
// stack overflow nor from a lack of memory. So scripts run in a child process, which is the running executable with the single
// argument __javascript. The package takes over such a process when it is initialized, so that programs and tests need no hook.
//
// A script has the language and nothing else: no files, network or environment. Its clock stands still, in UTC, and its random
// numbers are the same in each run.
//
// Parent and child talk in gob. The parent sends a request. The child asks for texts, announces which file it works on, and last
// sends its result. If it exceeds a limit, the parent starts it again, and this time that file fails with an exception.
package javascript

import (
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"runtime"
	"time"

	"headwater/internal/budget"
)

// A Program is a trusted script that loads and runs others.
type Program struct {
	// Source is an expression for a function (host, input) that returns a string. The host has these functions:
	//
	//	read(file)           returns the text from Read, or null if there is no such file
	//	evaluate(file, text) returns the value of a script
	//	enter(file)          charges all that follows to a file, and throws if that has exceeded a limit before
	//	clockReads()         returns how often scripts have asked for the time
	Source, Input string
	// Read returns the text of a file, or fs.ErrNotExist. Other errors become exceptions.
	Read func(file string) (string, error)

	// timeout replaces the limit on the time of a file in tests.
	timeout time.Duration
}

// A request is the first message to the child. Failed has the reasons of the files that have exceeded a limit.
type request struct {
	Source, Input string
	Failed        map[string]string
}

// A message comes from the child.
type message struct {
	Kind messageKind
	Text string
}

type messageKind int

const (
	// These have the name of a file. The parent sends an answer to the first.
	reading messageKind = iota
	entering
	// These are the last, with the result or the exception of the program.
	returned
	thrown
)

// An answer has the text of a file.
type answer struct {
	Text, Error string
	Missing     bool
}

// Run returns the result of the program.
func (p *Program) Run(ctx context.Context) (string, error) {
	failed := map[string]string{}
	for {
		result, file, err := p.attempt(ctx, failed)
		if err == nil || ctx.Err() != nil {
			return result, ctx.Err()
		}
		if _, exceeded := errors.AsType[*budget.Error](err); !exceeded && !errors.Is(err, errCrash) || file == "" {
			return "", err
		}
		failed[file] = "it " + err.Error()
		if tooMany := budget.JavaScriptFailures.Check(len(failed)); tooMany != nil {
			return "", fmt.Errorf("%w: %s %w", tooMany, file, err)
		}
	}
}

// attempt runs the program once. file is the last one that it has entered.
func (p *Program) attempt(ctx context.Context, failed map[string]string) (result, file string, err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	child, err := command(ctx)
	if err != nil {
		return "", "", err
	}
	stdin, errIn := child.StdinPipe()
	stdout, errOut := child.StdoutPipe()
	if err := errors.Join(errIn, errOut); err != nil {
		return "", "", err
	}
	var stderr lastWords
	child.Stderr = &stderr
	if err := child.Start(); err != nil {
		return "", "", fmt.Errorf("starting the process for JavaScript: %w", err)
	}

	// Each file has its own time. The total is limited too, since a program may enter files without end.
	timeout := p.timeout
	if timeout == 0 {
		timeout = time.Duration(budget.JavaScriptSeconds.Max()) * time.Second
	}
	timer := time.AfterFunc(timeout, func() { cancel(&budget.Error{Limit: budget.JavaScriptSeconds}) })
	defer timer.Stop()
	total := time.AfterFunc(time.Duration(budget.JavaScriptTotal.Max())*time.Second, func() { cancel(errTotal) })
	defer total.Stop()

	to, from := gob.NewEncoder(stdin), gob.NewDecoder(stdout)
	var m message
	err = to.Encode(request{p.Source, p.Input, failed})
	for err == nil && m.Kind != returned && m.Kind != thrown {
		m = message{}
		switch err = from.Decode(&m); {
		case err != nil:
		case m.Kind == reading:
			err = to.Encode(p.answer(m.Text))
		case m.Kind == entering:
			file = m.Text
			timer.Reset(timeout)
		}
	}
	_ = stdin.Close()
	exit := child.Wait()
	switch {
	case err == nil && m.Kind == returned:
		return m.Text, file, nil
	case err == nil:
		return "", file, errors.New(m.Text)
	case ctx.Err() != nil:
		return "", file, context.Cause(ctx)
	}
	return "", file, stderr.cause(exit)
}

// errTotal is no *budget.Error, since no single file is to blame.
var errTotal = fmt.Errorf("exceeds the limit of %v", budget.JavaScriptTotal)

func command(ctx context.Context) (*exec.Cmd, error) {
	// On Linux, this is the running program even if an upgrade has replaced its file.
	const self = "/proc/self/exe"
	if _, err := os.Stat(self); err == nil && runtime.GOOS == "linux" {
		return exec.CommandContext(ctx, self, argument), nil
	}
	program, err := os.Executable()
	if err != nil {
		return nil, fmt.Errorf("finding the program that runs JavaScript: %w", err)
	}
	return exec.CommandContext(ctx, program, argument), nil
}

func (p *Program) answer(file string) answer {
	text, err := p.Read(file)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return answer{Missing: true}
	case err != nil:
		return answer{Error: err.Error()}
	}
	return answer{Text: text}
}
