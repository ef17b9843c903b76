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

// A bodyReader reads the decompressed body of a request within the limits. After an error, it keeps returning that.
type bodyReader struct {
	h          *HTTP
	in         io.Reader
	connection *http.ResponseController
	compressed bool
	reserved   reservation
	// size counts the bytes read, and head has the first of them.
	size int64
	head [2]byte
	err  error
}

// openBody returns the body of a request. The caller must release its reservation.
func (h *HTTP) openBody(w http.ResponseWriter, r *http.Request) (*bodyReader, error) {
	if r.ContentLength > h.options.MaxBody {
		return nil, &http.MaxBytesError{Limit: h.options.MaxBody}
	}
	b := &bodyReader{
		h: h, in: http.MaxBytesReader(w, r.Body, h.options.MaxBody), connection: http.NewResponseController(w),
		reserved: reservation{total: &h.inFlight, limit: h.options.MaxInFlight},
	}
	switch encoding := strings.ToLower(strings.TrimSpace(r.Header.Get("Content-Encoding"))); encoding {
	case "", "identity":
	case "gzip", "x-gzip":
		b.compressed = true
	default:
		return nil, fmt.Errorf("%q: %w", encoding, errEncoding)
	}
	b.extendDeadline()
	if b.compressed {
		z, err := gzip.NewReader(b.in)
		if err != nil {
			return nil, h.bodyError(err, b.compressed)
		}
		b.in = z
	}
	return b, nil
}

// extendDeadline gives the client time for another chunk. One that stops sending must not occupy the in-flight limit.
// After a read error the deadline stays: the server goes on reading for a moment.
func (b *bodyReader) extendDeadline() {
	// Errors are ignored: a request without a connection, as in tests, has no deadlines.
	_ = b.connection.SetReadDeadline(time.Now().Add(b.h.options.BodyTimeout))
}

func (b *bodyReader) Read(p []byte) (int, error) {
	if b.err != nil {
		return 0, b.err
	}
	n, err := b.in.Read(p[:min(len(p), readChunk-int(b.size%readChunk))])
	copy(b.head[min(b.size, int64(len(b.head))):], p[:n])
	b.size += int64(n)
	switch unreserved := b.size - b.reserved.held; {
	case err == nil && unreserved < readChunk:
	case unreserved > 0 && !b.reserved.reserve(unreserved):
		b.err = errBusy
	case b.size > b.h.options.MaxBody:
		b.err = &http.MaxBytesError{Limit: b.h.options.MaxBody}
	case err == nil:
		b.extendDeadline()
	case err != io.EOF:
		b.err = b.h.bodyError(err, b.compressed)
	case !b.compressed && b.head == [2]byte{0x1f, 0x8b}:
		b.err = fmt.Errorf("%w: it is compressed with gzip; set Content-Encoding: gzip", errBody)
	default:
		_ = b.connection.SetReadDeadline(time.Time{}) // as in extendDeadline
		b.err = io.EOF
	}
	return n, b.err
}

// readBody reads and decompresses the body of a request. The caller must call release, also after an error, and must
// not use the body after that.
func (h *HTTP) readBody(w http.ResponseWriter, r *http.Request) (b []byte, release func(), err error) {
	in, err := h.openBody(w, r)
	if err != nil {
		return nil, func() {}, err
	}
	buf, ok := h.bodyPool.Get().(*bytes.Buffer)
	if !ok {
		buf = new(bytes.Buffer)
	}
	buf.Reset()
	release = func() {
		in.reserved.release()
		if buf.Cap() <= maxPooledBody {
			h.bodyPool.Put(buf)
		}
	}
	buf.Grow(int(max(512, min(r.ContentLength+512, readChunk))))
	// A large body is kept in parts until it is whole. One buffer that doubles would take four times the size.
	var parts [][]byte
	for err == nil {
		if buf.Len() >= maxPooledBody/2 {
			parts = append(parts, bytes.Clone(buf.Bytes()))
			buf.Reset()
		}
		_, err = io.CopyN(buf, in, readChunk)
	}
	if err != io.EOF {
		return nil, release, err
	}
	b = buf.Bytes()
	if len(parts) > 0 {
		b = bytes.Join(append(parts, b), nil)
	}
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
