package source

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"time"
)

var (
	errBusy     = errors.New("too many bytes are being received at once")
	errBody     = errors.New("read the body")
	errEncoding = errors.New("Content-Encoding must be gzip or identity")
)

// readChunk is how much of a body is read at once. After each chunk the in-flight limit is checked and the client's
// deadline extended.
const readChunk = 256 << 10

// maxPooledBody is the capacity up to which a buffer is reused for later bodies.
const maxPooledBody = 4 << 20

// A reservation is one body's part of the in-flight limit, which all bodies share.
type reservation struct {
	total       *atomic.Int64
	limit, held int64
}

// reserve adds n bytes to the reservation. If they do not fit, it releases the whole reservation and returns false.
// Because that is a single atomic step, of several bodies that fill the limit together only as many fail as are needed
// for the others to fit. A body that is alone always fits.
func (s *reservation) reserve(n int64) bool {
	for {
		all := s.total.Load()
		if all+n > s.limit && all > s.held {
			if s.total.CompareAndSwap(all, all-s.held) {
				s.held = 0
				return false
			}
			continue
		}
		if s.total.CompareAndSwap(all, all+n) {
			s.held += n
			return true
		}
	}
}

func (s *reservation) release() {
	s.total.Add(-s.held)
	s.held = 0
}

// readBody reads and decompresses the body of a request. The caller must call release, also after an error, and must
// not use the body after that.
func (h *HTTP) readBody(w http.ResponseWriter, r *http.Request) (b []byte, release func(), err error) {
	reserved := reservation{total: &h.inFlight, limit: h.options.MaxInFlight}
	release = reserved.release
	if r.ContentLength > h.options.MaxBody {
		return nil, release, &http.MaxBytesError{Limit: h.options.MaxBody}
	}
	var in io.Reader = http.MaxBytesReader(w, r.Body, h.options.MaxBody)
	compressed := false
	switch encoding := strings.ToLower(strings.TrimSpace(r.Header.Get("Content-Encoding"))); encoding {
	case "", "identity":
	case "gzip", "x-gzip":
		compressed = true
	default:
		return nil, release, fmt.Errorf("%q: %w", encoding, errEncoding)
	}
	// A client that stops sending must not occupy the in-flight limit. After a read error the deadline stays: the
	// server goes on reading for a moment.
	connection := http.NewResponseController(w)
	// Errors are ignored: a request without a connection, as in tests, has no deadlines.
	extendDeadline := func() { _ = connection.SetReadDeadline(time.Now().Add(h.options.BodyTimeout)) }
	extendDeadline()
	if compressed {
		z, err := gzip.NewReader(in)
		if err != nil {
			return nil, release, h.bodyError(err, compressed)
		}
		in = z
	}
	buf, ok := h.bodyPool.Get().(*bytes.Buffer)
	if !ok {
		buf = new(bytes.Buffer)
	}
	buf.Reset()
	release = func() {
		reserved.release()
		if buf.Cap() <= maxPooledBody {
			h.bodyPool.Put(buf)
		}
	}
	buf.Grow(int(max(512, min(r.ContentLength+512, readChunk))))
	// A large body is kept in parts until it is whole. One buffer that doubles would take four times the size.
	var parts [][]byte
	for size := int64(0); ; {
		if buf.Len() >= maxPooledBody/2 {
			parts = append(parts, bytes.Clone(buf.Bytes()))
			buf.Reset()
		}
		n, err := io.CopyN(buf, in, readChunk)
		if n > 0 && !reserved.reserve(n) {
			return nil, release, errBusy
		}
		if size += n; size > h.options.MaxBody {
			return nil, release, &http.MaxBytesError{Limit: h.options.MaxBody}
		}
		if err == io.EOF {
			break
		}
		if err != nil {
			return nil, release, h.bodyError(err, compressed)
		}
		extendDeadline()
	}
	b = buf.Bytes()
	if len(parts) > 0 {
		b = bytes.Join(append(parts, b), nil)
	}
	if !compressed && bytes.HasPrefix(b, []byte("\x1f\x8b")) {
		return nil, release, fmt.Errorf("%w: it is compressed with gzip; set Content-Encoding: gzip", errBody)
	}
	_ = connection.SetReadDeadline(time.Time{}) // as in extendDeadline
	return b, release, nil
}

func (h *HTTP) bodyError(err error, compressed bool) error {
	var tooLarge *http.MaxBytesError
	switch {
	case errors.As(err, &tooLarge):
		return err
	case compressed:
		return fmt.Errorf("%w: gzip: %w", errBody, err)
	}
	return fmt.Errorf("%w: %w", errBody, err)
}
