package source

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"sync/atomic"
	"time"

	"headwater/internal/usertext"
)

// LoadOptions configure Load. Server is required.
type LoadOptions struct {
	// Server is the base URL, such as http://127.0.0.1:8080.
	Server string
	Token  string
	// BatchEvents and BatchBytes limit the size of a batch. A larger event is sent alone. Defaults: 500 and 2 MiB.
	BatchEvents, BatchBytes int
	// Wait makes Load return only after all events are applied.
	Wait bool
	// Settled makes it also wait for all that follows from them, such as joined jobs. It implies Wait.
	Settled bool
	// RetryTimeout is how long Load keeps retrying while the server is down or overloaded. Default: one minute; a
	// negative value disables retries.
	RetryTimeout time.Duration
	Client       *http.Client
	// Stdin is read for the file [Stdin]. Default: os.Stdin.
	Stdin io.Reader
	// Split, if set, is called instead of the function [Split] for each file, with its bytes as they are stored. It is for formats
	// that are no JSON messages, and turns them into such.
	Split func(file string, in io.Reader, emit func(RawEvent) error, bad func(*SyntaxError) error) error
	// OnProgress, if set, is called after each batch.
	OnProgress func(Progress)
	// OnFault, if set, is called for each event that was rejected, or accepted only in part.
	OnFault func(Fault)
	// OnRetry, if set, is called before each retry with the reason and the time that is left for retries.
	OnRetry func(why error, left time.Duration)
}

// A Progress is the state of a running Load.
type Progress struct {
	// File is the current file. BytesRead and BytesTotal count all files by their size on disk. BytesTotal is 0 if standard
	// input is among them.
	File                  string
	BytesRead, BytesTotal int64
	// Sent counts accepted events, Failed rejected ones. Warned counts warnings about accepted events.
	Sent, Failed, Warned int
	Receipt              string
}

// A Fault describes an event that was rejected, or accepted only in part.
type Fault struct {
	File string
	// Index counts the events of the file from 0; it is -1 for a syntax error. Line counts from 1, Offset is in bytes
	// of the decompressed file.
	Index  int
	Line   int
	Offset int64
	Reason string
	// Accepted is set if the event was accepted except for the part that Reason names.
	Accepted bool
}

func (f Fault) String() string {
	if f.Index < 0 {
		return fmt.Sprintf("%s:%d: byte %d: %s", f.File, f.Line, f.Offset, f.Reason)
	}
	return fmt.Sprintf("%s:%d: event %d, byte %d: %s", f.File, f.Line, f.Index, f.Offset, f.Reason)
}

// Load sends the events of files to a server, in order. It stops at the first file that cannot be read, and if the
// server does not answer within RetryTimeout. Events that were accepted before stay.
func Load(ctx context.Context, files []string, o LoadOptions) (Progress, error) {
	l, err := newLoader(o)
	if err != nil {
		return Progress{}, err
	}
	for _, f := range files {
		if f == Stdin {
			l.progress.BytesTotal = 0
			break
		}
		info, err := os.Stat(f)
		if err != nil {
			return l.progress, err
		}
		l.progress.BytesTotal += info.Size()
	}
	for _, f := range files {
		if err := l.sendFile(ctx, f); err != nil {
			return l.progress, err
		}
	}
	if o.Settled || o.Wait && l.progress.Sent > 0 {
		return l.progress, l.wait(ctx)
	}
	return l.progress, nil
}

type loader struct {
	options    LoadOptions
	gzip       *gzip.Writer
	progress   Progress
	batch      []RawEvent
	batchBytes int
	// bytesRead may be counted while a batch is sent.
	bytesRead atomic.Int64
	// method and timeout are those of requests. answer, unless nil, also gets the body of a response that reports success.
	method  string
	timeout time.Duration
	answer  any
	// collect, unless nil, gets the batches in place of the server.
	collect func([]RawEvent) error
}

func newLoader(o LoadOptions) (*loader, error) {
	if o.BatchEvents == 0 {
		o.BatchEvents = 500
	}
	if o.BatchBytes == 0 {
		o.BatchBytes = 2 << 20
	}
	if o.RetryTimeout == 0 {
		o.RetryTimeout = time.Minute
	}
	if o.Client == nil {
		o.Client = http.DefaultClient
	}
	if o.Stdin == nil {
		o.Stdin = os.Stdin
	}
	if u, err := url.Parse(o.Server); err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" {
		return nil, fmt.Errorf("invalid server address %q: it must look like http://127.0.0.1:8080", o.Server)
	}
	z, err := gzip.NewWriterLevel(nil, gzip.BestSpeed)
	return &loader{options: o, gzip: z, method: http.MethodPost, timeout: requestTimeout}, err
}

func (l *loader) sendFile(ctx context.Context, name string) error {
	in := l.options.Stdin
	if name != Stdin {
		f, err := os.Open(name)
		if err != nil {
			return err
		}
		defer func() { _ = f.Close() }()
		in = f
	}
	l.progress.File = name
	split := l.options.Split
	if split == nil {
		split = SplitFile
	}
	defer func() { l.progress.BytesRead = l.bytesRead.Load() }()
	err := split(name, &countingReader{in, &l.bytesRead}, func(raw RawEvent) error {
		if len(l.batch) > 0 && l.batchBytes+len(raw.Body) > l.options.BatchBytes {
			if err := l.flush(ctx); err != nil {
				return err
			}
		}
		l.batch = append(l.batch, raw)
		if l.batchBytes += len(raw.Body); len(l.batch) >= l.options.BatchEvents {
			return l.flush(ctx)
		}
		return nil
	}, func(e *SyntaxError) error {
		l.report(Fault{File: name, Index: -1, Line: e.Line, Offset: e.Offset, Reason: e.Reason})
		return ctx.Err()
	})
	// Send what was read before the error.
	return errors.Join(err, l.flush(ctx))
}

// SplitFile is the default of LoadOptions.Split: the file has JSON messages, in any encoding of Unicode.
func SplitFile(_ string, in io.Reader, emit func(RawEvent) error, bad func(*SyntaxError) error) error {
	return Split(usertext.NewReader(in), emit, bad)
}

type countingReader struct {
	io.Reader
	n *atomic.Int64
}

func (c *countingReader) Read(p []byte) (int, error) {
	n, err := c.Reader.Read(p)
	c.n.Add(int64(n))
	return n, err
}

func (l *loader) report(f Fault) {
	if f.Accepted {
		l.progress.Warned++
	} else {
		l.progress.Failed++
	}
	if l.options.OnFault != nil {
		l.options.OnFault(f)
	}
}

// flush sends the current batch and empties it, even if that fails.
func (l *loader) flush(ctx context.Context) error {
	batch := l.batch
	l.batch, l.batchBytes = nil, 0
	if len(batch) == 0 {
		return nil
	}
	if l.collect != nil {
		return l.collect(batch)
	}
	if err := l.send(ctx, batch); err != nil {
		return fmt.Errorf("send events of %s: %w", l.progress.File, err)
	}
	if l.progress.BytesRead = l.bytesRead.Load(); l.options.OnProgress != nil {
		l.options.OnProgress(l.progress)
	}
	return nil
}

// encodeBatch returns events as a JSON array, compressed with gzip.
func (l *loader) encodeBatch(batch []RawEvent) []byte {
	var body bytes.Buffer // writing to it never fails
	l.gzip.Reset(&body)
	sep := []byte("[")
	for _, raw := range batch {
		_, _ = l.gzip.Write(sep)
		_, _ = l.gzip.Write(raw.Body)
		sep = []byte(",")
	}
	if len(batch) == 0 {
		_, _ = l.gzip.Write(sep)
	}
	_, _ = l.gzip.Write([]byte("]"))
	_ = l.gzip.Close()
	return body.Bytes()
}

// send sends events. If they are too large for the server together, it sends them in two halves.
func (l *loader) send(ctx context.Context, batch []RawEvent) error {
	a, status, err := l.post(ctx, "/api/v1/lineage/batch", l.encodeBatch(batch))
	switch half := len(batch) / 2; {
	case err != nil:
		return err
	case status == http.StatusRequestEntityTooLarge && half > 0:
		if err := l.send(ctx, batch[:half]); err != nil {
			return err
		}
		return l.send(ctx, batch[half:])
	case status == http.StatusRequestEntityTooLarge:
		l.report(l.faultAt(batch[0], "the event is too large for the server: "+a.Error))
		return nil
	case status != http.StatusOK && len(a.Failed) == 0:
		return fmt.Errorf("the server answered %d: %s", status, a.Error)
	case a.Summary.Received != len(batch):
		return fmt.Errorf("the server received %d events of %d", a.Summary.Received, len(batch))
	}
	l.progress.Sent += a.Summary.Successful
	if a.Receipt != "" {
		l.progress.Receipt = a.Receipt
	}
	for _, x := range a.Failed {
		if x.Index >= 0 && x.Index < len(batch) {
			l.report(l.faultAt(batch[x.Index], x.Reason))
		}
	}
	for _, x := range a.Warnings {
		if x.Index >= 0 && x.Index < len(batch) {
			f := l.faultAt(batch[x.Index], x.Path+": "+x.Reason)
			f.Accepted = true
			l.report(f)
		}
	}
	return nil
}

func (l *loader) faultAt(raw RawEvent, reason string) Fault {
	return Fault{File: l.progress.File, Index: raw.Index, Line: raw.Line, Offset: raw.Offset, Reason: reason}
}
