package cdc

import (
	"bytes"
	"cmp"
	"context"
	"encoding/gob"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"headwater/graph"
	"headwater/graph/codec"
	"headwater/region/bus"
)

// Path is where a region serves its Handler.
const Path = "/internal/region/v1/cdc"

const (
	maxRequest = 64 << 10
	// maxWait limits how long a Read waits for entries.
	maxWait = time.Minute
	// writeTimeout is how long a gateway may take to receive a batch. In a scan it waits for its own client, and for the
	// batches of other regions.
	writeTimeout = 5 * time.Minute
	// silenceTimeout is how long a region may take for its first frame, and scanSilenceTimeout for later ones.
	silenceTimeout     = 10 * time.Second
	scanSilenceTimeout = 2 * time.Minute
)

// A request is a call of a Source, in JSON.
type request struct {
	Method string
	Layers []graph.Layer
	After  bus.Cursor
	Wait   time.Duration
	// Packed is set by clients that read frame.Columns.
	Packed bool `json:",omitempty"`
	// NoSchemas is set for ReadEdits. Earlier releases ignore it.
	NoSchemas bool `json:",omitempty"`
}

// A frame is a part of a response, which is a stream of gob. The last frame has no batch, so that a response that was
// cut is never taken for a whole one.
type frame struct {
	Batch *Batch
	// Columns replaces those of the batch. Gob writes the bytes of an ID one by one, which takes longer than all else in an outline.
	Columns           packedColumns
	Error             string
	Expired, Diverged bool
}

type packedColumns []ColumnEnd

func codeColumns(c *codec.Coder, columns *packedColumns) {
	codec.List(c, (*[]ColumnEnd)(columns), len(graph.ID{}), func(c *codec.Coder, e *ColumnEnd) {
		c.Array(e.Column[:])
		c.Bool(&e.Read)
		c.Bool(&e.Written)
	})
}

func (p packedColumns) MarshalBinary() ([]byte, error) {
	c := codec.Encoder(make([]byte, 0, (len(p)+1)*(len(graph.ID{})+2)))
	codeColumns(&c, &p)
	return c.Buffer(), nil
}

func (p *packedColumns) UnmarshalBinary(b []byte) error {
	c := codec.Decoder(b)
	if codeColumns(&c, p); !c.Done() {
		return fmt.Errorf("columns of %d bytes: %w", len(b), graph.ErrFormat)
	}
	return nil
}

// Handler serves a source. It does not authenticate; the caller must. Requests end when their contexts do.
func Handler(s Source) http.Handler {
	if local, ok := s.(Region); ok {
		s = &cachingRegion{Region: local}
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var q request
		if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxRequest)).Decode(&q); err != nil {
			http.Error(w, fmt.Sprintf("read the request: %v", err), http.StatusBadRequest)
			return
		}
		w.Header().Set("Content-Type", "application/octet-stream")
		control, out := http.NewResponseController(w), gob.NewEncoder(w)
		// A region that stops must not wait for a gateway that does not read: the scan has a snapshot of its store.
		interrupted := make(chan struct{})
		stop := context.AfterFunc(r.Context(), func() {
			_ = control.SetWriteDeadline(time.Now())
			close(interrupted)
		})
		defer func() {
			if !stop() {
				<-interrupted
			}
			_ = control.SetWriteDeadline(time.Time{}) // the connection may be reused
		}()
		send := func(f frame) error {
			if err := errors.Join(control.SetWriteDeadline(time.Now().Add(writeTimeout)), r.Context().Err()); err != nil {
				return err
			}
			return cmp.Or(out.Encode(f), control.Flush())
		}
		var last frame
		if err := q.call(r.Context(), s, func(b *Batch) error {
			f := frame{Batch: b}
			if q.Packed {
				f.Columns, b.Columns = b.Columns, nil
			}
			return send(f)
		}); err != nil {
			last = frame{Error: err.Error(), Expired: errors.Is(err, bus.ErrExpired), Diverged: errors.Is(err, bus.ErrDiverged)}
		}
		_ = send(last) // if this fails, the client sees a broken connection
	})
}

func (q *request) call(ctx context.Context, s Source, emit func(*Batch) error) error {
	switch q.Method {
	case "scan":
		return s.Scan(ctx, q.Layers, emit)
	case "outline":
		return s.Outline(ctx, emit)
	case "read":
		var b *Batch
		var err error
		wait := min(q.Wait, maxWait)
		if q.NoSchemas {
			b, err = ReadEdits(ctx, s, q.After, wait)
		} else {
			b, err = s.Read(ctx, q.After, wait)
		}
		if err != nil {
			return err
		}
		return emit(b)
	case "head":
		head, err := s.Head(ctx)
		if err != nil {
			return err
		}
		return emit(&Batch{Head: head})
	case "arrivals":
		arrivals, err := s.Arrivals(ctx)
		if err != nil {
			return err
		}
		return emit(&Batch{Arrivals: arrivals})
	}
	return fmt.Errorf("unknown method %q", q.Method)
}

// A Client is the Source of a region in another process.
type Client struct {
	// URLs are the base URLs of the region's servers, which are tried in order until one responds.
	URLs []string
	// HTTP is the client to use. Its Timeout must be 0, as it would end scans.
	HTTP *http.Client
}

var _ Source = (*Client)(nil)

// Scan implements Source.
func (c *Client) Scan(ctx context.Context, layers []graph.Layer, emit func(*Batch) error) error {
	return c.call(ctx, request{Method: "scan", Layers: layers}, emit)
}

// Outline implements Source.
func (c *Client) Outline(ctx context.Context, emit func(*Batch) error) error {
	return c.call(ctx, request{Method: "outline", Packed: true}, emit)
}

// Read implements Source.
func (c *Client) Read(ctx context.Context, after bus.Cursor, wait time.Duration) (*Batch, error) {
	return c.one(ctx, request{Method: "read", After: after, Wait: wait})
}

// Head implements Source.
func (c *Client) Head(ctx context.Context) (bus.Cursor, error) {
	b, err := c.one(ctx, request{Method: "head"})
	return b.Head, err
}

// Arrivals implements Source.
func (c *Client) Arrivals(ctx context.Context) ([]Arrival, error) {
	b, err := c.one(ctx, request{Method: "arrivals"})
	return b.Arrivals, err
}

// one sends a request that is answered with one batch.
func (c *Client) one(ctx context.Context, q request) (*Batch, error) {
	batch := new(Batch)
	err := c.call(ctx, q, func(b *Batch) error {
		batch = b
		return nil
	})
	return batch, err
}

func (c *Client) call(ctx context.Context, q request, emit func(*Batch) error) error {
	err := errors.New("the region has no address")
	for _, url := range c.URLs {
		var responded bool
		if responded, err = c.callServer(ctx, url, q, emit); responded || ctx.Err() != nil {
			break
		}
	}
	return err
}

// callServer sends a request to one server, and reports whether that has sent a frame.
func (c *Client) callServer(ctx context.Context, url string, q request, emit func(*Batch) error) (responded bool, _ error) {
	body, err := json.Marshal(q)
	if err != nil {
		return false, err
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	silent := time.AfterFunc(q.Wait+silenceTimeout, func() { cancel(fmt.Errorf("%s does not respond", url)) })
	defer silent.Stop()
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, url+Path, bytes.NewReader(body))
	if err != nil {
		return false, err
	}
	r.Header.Set("Content-Type", "application/json")
	res, err := c.HTTP.Do(r)
	if err != nil {
		return false, err
	}
	defer func() { _ = res.Body.Close() }() // closing after reading cannot lose anything
	if res.StatusCode == http.StatusNotFound {
		return false, fmt.Errorf("%s runs a release without export and change feed; upgrade it", url)
	}
	if res.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(io.LimitReader(res.Body, 1024)) // the status is enough
		return false, fmt.Errorf("%s: %s: %s", url, res.Status, bytes.TrimSpace(text))
	}
	for in := gob.NewDecoder(res.Body); ; responded = true {
		var f frame
		if err := in.Decode(&f); err != nil {
			return responded, fmt.Errorf("read the response of %s: %w", url, err)
		}
		silent.Stop() // don't count the time that emit needs
		switch {
		case f.Expired:
			return true, bus.ErrExpired
		case f.Diverged:
			return true, bus.ErrDiverged
		case f.Error != "":
			return true, errors.New(f.Error)
		case f.Batch == nil:
			return true, nil
		case f.Columns != nil:
			f.Batch.Columns = f.Columns
		}
		if err := emit(f.Batch); err != nil {
			return true, err
		}
		silent.Reset(scanSilenceTimeout)
	}
}
