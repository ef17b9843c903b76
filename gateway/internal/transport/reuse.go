package transport

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"net/http"
	"strconv"
	"strings"
	"sync"

	"github.com/klauspost/compress/gzip"
)

// minCompressed is the size of the smallest body that is compressed. A smaller one fits into a packet or two.
const minCompressed = 2 << 10

var compressors = sync.Pool{New: func() any {
	w, _ := gzip.NewWriterLevel(nil, gzip.BestSpeed) // the level is valid
	return w
}}

// Reusable returns a copy of the response that can answer any number of equal requests, also concurrently. It is
// compressed if they accept that, so that a cache holds more answers and compresses each only once.
func (r *Response) Reusable(to Request) *Response {
	c := &Response{status: r.status, succeeded: r.succeeded, gzipped: to.Gzip && r.size >= minCompressed}
	if to.Get {
		c.etag = r.entityTag()
	}
	chunks := r.chunks
	if c.gzipped {
		var compressed bytes.Buffer
		w := compressors.Get().(*gzip.Writer)
		defer compressors.Put(w)
		w.Reset(&compressed)
		for _, b := range chunks {
			_, _ = w.Write(b) // a buffer does not fail
		}
		_ = w.Close()
		chunks = [][]byte{compressed.Bytes()}
	}
	body := bytes.Join(chunks, nil)
	c.chunks, c.size = [][]byte{body}, len(body)
	return c
}

// acceptsGzip reports whether the header Accept-Encoding names gzip, without the weight 0.
func acceptsGzip(r *http.Request) bool {
	for part := range strings.SplitSeq(r.Header.Get("Accept-Encoding"), ",") {
		coding, parameter, weighted := strings.Cut(part, ";")
		if strings.TrimSpace(coding) == "gzip" {
			weight, _ := strconv.ParseFloat(strings.TrimPrefix(strings.TrimSpace(parameter), "q="), 64)
			return !weighted || weight > 0
		}
	}
	return false
}

// entityTag returns a hash of the uncompressed body, in quotes. So all gateways agree on it, and it reveals no more
// than the body does.
func (r *Response) entityTag() string {
	if r.etag != "" {
		return r.etag
	}
	h := sha256.New()
	for _, b := range r.chunks {
		h.Write(b)
	}
	return `"` + base64.RawURLEncoding.EncodeToString(h.Sum(nil)[:18]) + `"`
}

// answer writes the response to an operation. For a GET request that has succeeded it adds an ETag, and leaves out the
// body if the client has it.
func (r *Response) answer(w http.ResponseWriter, to *http.Request) {
	if to.Method != http.MethodGet || !r.succeeded {
		r.write(w)
		return
	}

	// Answers depend on the reader, so only the client may keep one, and must ask again before each use. The tag is
	// weak because it is the same for all encodings.
	tag := r.entityTag()
	w.Header().Set("ETag", "W/"+tag)
	w.Header().Set("Cache-Control", "private, no-cache")
	w.Header().Add("Vary", "Accept, Accept-Encoding, Authorization, Cookie")

	for known := range strings.SplitSeq(strings.Join(to.Header.Values("If-None-Match"), ","), ",") {
		known = strings.TrimPrefix(strings.TrimSpace(known), "W/")
		if known == tag || known == "*" {
			w.WriteHeader(http.StatusNotModified)
			return
		}
	}
	r.write(w)
}
