// Package scanprocess reads a folder in a child process, so that a file which exhausts the memory or the stack, or which never
// ends, fails one pull and not the server.
//
// The child is a program that calls [Main] if its only argument is [Argument]. They talk in gob over its standard input and
// output: the parent sends a request; the child asks about known tables, which the parent answers, then sends the items one by
// one, and last the rest of the listing. The child limits its own memory, and ends when its input is closed. The parent limits the
// time.
package scanprocess

import (
	"bytes"
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"headwater/ingest"
	"headwater/ingest/scan"
	"headwater/ingest/task"
	"headwater/internal/budget"
)

// Argument makes a program the child.
const Argument = "__scan"

// A Process says how the child is run.
type Process struct {
	// Program is the path of its executable.
	Program string
	// Memory is in bytes.
	Memory  int64
	Timeout time.Duration
}

// A request has the folder, and those of scan.Options that are data.
type request struct {
	Folder, Name, Dialect, Commit string
	Namespaces                    []string
	Variables                     map[string]string
	HasCatalog, Repeated          bool
	Memory                        int64
}

// A message comes from the child. One of its fields is set.
type message struct {
	Question *question
	Item     *ingest.Item
	End      *end
}

// A question is a call of parser.Catalog: that of Tables for the namespace of Ref, or that of Columns.
type question struct {
	Tables bool
	Ref    task.Ref
}

// An answer tells an empty list from none, which gob does not.
type answer struct {
	Known bool
	Names []string
}

// An end has the listing without its items, or the error of the scan.
type end struct {
	Listing ingest.Listing
	Error   string
}

// Folder is scan.Folder in a child process, without o.Progress. If the child fails, the listing is empty, and the error says why.
func (p Process) Folder(ctx context.Context, folder string, o scan.Options) (ingest.Listing, error) {
	limited, kill := context.WithTimeout(ctx, p.Timeout)
	defer kill()
	cmd := exec.CommandContext(limited, p.Program, Argument)
	cmd.Args[0] = "headwater"
	// The server's settings may have secrets, and the child needs none.
	cmd.Env = slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "HEADWATER_") })
	var stderr head
	cmd.Stderr = &stderr
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	err := errors.Join(inErr, outErr)
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return ingest.Listing{}, fmt.Errorf("start the process that reads the folder: %w", err)
	}

	q := request{folder, o.Name, o.Dialect, o.Commit, o.Namespaces, o.Variables, o.Known != nil, o.Repeated, p.Memory}
	result, err := converse(in, out, q, o)
	// A child that has died keeps its status. One that is still running has no more to say.
	timedOut := limited.Err() != nil
	if !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
		kill()
	}
	status := cmd.Wait()

	switch _, exceeded := errors.AsType[*budget.Error](err); {
	case err == nil && result.Error == "":
		return result.Listing, nil
	case err == nil:
		err = errors.New(result.Error)
	case ctx.Err() != nil:
		err = ctx.Err()
	case exceeded:
		err = fmt.Errorf("the listing %w", err)
	case timedOut:
		err = fmt.Errorf("reading the folder exceeds the limit of %v; exclude files, or raise the timeout of the source", p.Timeout)
	case cmd.ProcessState.ExitCode() == exitMemory:
		err = fmt.Errorf("reading the folder exceeds the limit of %d MiB of memory; exclude files, or raise the memory of the source", p.Memory>>20)
	case cmd.ProcessState.ExitCode() == exitNoRoom:
		err = errors.New("reading the folder needs more memory than the server's container has left; " +
			"exclude files, or raise the container's memory limit")
	default:
		err = fmt.Errorf("the process that reads the folder has failed (%v)%s; try headwater scan --dry-run on it", status, stderr.cause())
	}
	return ingest.Listing{}, err
}

// converse sends a request, answers the child's questions, and returns its result with all items.
func converse(in io.Writer, out io.Reader, q request, o scan.Options) (*end, error) {
	to, from := gob.NewEncoder(in), gob.NewDecoder(budget.Listing.Reader(out))
	// A write only fails if the child has ended, which the next read finds out.
	_ = to.Encode(q)
	var items []ingest.Item
	for {
		var m message
		if err := from.Decode(&m); err != nil {
			return nil, err
		}
		switch {
		case m.End != nil:
			m.End.Listing.Items = items
			return m.End, nil
		case m.Item != nil:
			items = append(items, *m.Item)
		case m.Question != nil && m.Question.Tables:
			names := o.Known.Tables(m.Question.Ref.Namespace)
			_ = to.Encode(answer{names != nil, names})
		case m.Question != nil:
			names := o.Known.Columns(m.Question.Ref)
			_ = to.Encode(answer{names != nil, names})
		}
	}
}

// A head keeps the beginning of what the child writes to its standard error.
type head struct{ text []byte }

func (h *head) Write(p []byte) (int, error) {
	const most = 4096
	h.text = append(h.text, p[:min(len(p), most-len(h.text))]...)
	return len(p), nil
}

// cause returns the line in which Go's runtime says why it has ended the child, after a colon, or else an empty string.
func (h *head) cause() string {
	for line := range bytes.Lines(h.text) {
		if bytes.HasPrefix(line, []byte("fatal error: ")) || bytes.HasPrefix(line, []byte("panic: ")) {
			return fmt.Sprintf(": %.200s", bytes.TrimSpace(line))
		}
	}
	return ""
}
