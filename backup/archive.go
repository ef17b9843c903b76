// Package backup writes and reads the archives of `headwater backup`: everything that a region has, whatever its store engine, or
// the catalog of the gateways.
//
// An archive is a line that names its format, followed by frames: a byte for the kind, the length as a varint, and the content,
// which is compressed with zstd. The first frame is the [Header]. The last one has the SHA-256 of all bytes before its content, so
// an archive that is cut or damaged anywhere is recognized. Both writing and reading need memory for one frame only.
package backup

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"
	"iter"
	"strings"
	"time"

	"github.com/klauspost/compress/zstd"

	"headwater/graph"
)

// The first line of an archive is the product, and the version of the format.
const (
	product   = "headwater backup "
	firstLine = product + "1\n"
)

// A Section is a kind of frames.
type Section byte

// The sections. A region's archive has Graph and Log, and the gateways' has Catalog.
const (
	// Graph has the chunks of a pebble.Dump, Log those of a log.Dump, and Catalog the snapshot of a catalog.State.
	Graph   Section = 'G'
	Log     Section = 'L'
	Catalog Section = 'C'

	headerFrame Section = 'H'
	// These are not compressed. A failure ends an archive that could not be completed, with the reason.
	endFrame     Section = 'E'
	failureFrame Section = 'F'
)

// maxFrameBytes limits a frame, compressed or not. Most have a megabyte, but one has all that a job has ever reported.
const maxFrameBytes = 2 << 30

// A Header describes an archive.
type Header struct {
	Created time.Time `json:"created"`
	// Region is empty in an archive of the gateways' catalog.
	Region string `json:"region,omitempty"`
	// Format is the graph.FormatVersion of the rows and log entries.
	Format int `json:"format,omitempty"`
	// Mark is that of the graph. Last is the newest acknowledged event, up to which the log follows the graph.
	Mark graph.Mark `json:"mark,omitzero"`
	Last uint64     `json:"last,omitempty"`
	// CatalogVersion is set for the gateways' catalog.
	CatalogVersion uint64 `json:"catalogVersion,omitempty"`
	// Stale is set if the archive may lack the newest changes: a gateway had no quorum, or a region may have been taken over.
	Stale bool `json:"stale,omitempty"`
}

// A Writer writes an archive. After an error it must not be used any more, except for Fail.
type Writer struct {
	out  io.Writer
	sum  hash.Hash
	zstd *zstd.Encoder
}

// NewWriter begins an archive.
func NewWriter(out io.Writer, h Header) (*Writer, error) {
	encoder, err := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1), zstd.WithZeroFrames(true))
	if err != nil {
		return nil, err
	}
	w := &Writer{sum: sha256.New(), zstd: encoder}
	w.out = io.MultiWriter(out, w.sum)
	header, err := json.Marshal(h)
	if err != nil {
		return nil, err
	}
	if _, err := io.WriteString(w.out, firstLine); err != nil {
		return nil, err
	}
	return w, w.Add(headerFrame, header)
}

// Add adds a chunk to a section.
func (w *Writer) Add(s Section, chunk []byte) error {
	if len(chunk) > maxFrameBytes/2 {
		return fmt.Errorf("a chunk has %d bytes; an archive takes %d", len(chunk), maxFrameBytes/2)
	}
	return w.frame(s, w.zstd.EncodeAll(chunk, nil))
}

// AddAll adds chunks to a section.
func (w *Writer) AddAll(s Section, chunks iter.Seq2[[]byte, error]) error {
	for chunk, err := range chunks {
		if err == nil {
			err = w.Add(s, chunk)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (w *Writer) frame(s Section, content []byte) error {
	_, err := w.out.Write(append(binary.AppendUvarint([]byte{byte(s)}, uint64(len(content))), content...))
	return err
}

// Close completes the archive.
func (w *Writer) Close() error {
	if _, err := w.out.Write([]byte{byte(endFrame), sha256.Size}); err != nil {
		return err
	}
	_, err := w.out.Write(w.sum.Sum(nil))
	return err
}

// Fail ends an archive that cannot be completed, so that its reader learns why.
func (w *Writer) Fail(reason error) error { return w.frame(failureFrame, []byte(reason.Error())) }

// ErrDamaged is wrapped by errors about an archive that is cut or has changed.
var ErrDamaged = errors.New("the archive is cut or damaged")

// A reader reads the frames of an archive.
type reader struct {
	in   *bufio.Reader
	sum  hash.Hash
	zstd *zstd.Decoder
	// id is the checksum in hex, once the end has been read.
	id string
}

func newReader(in io.Reader) (*reader, error) {
	r := &reader{in: bufio.NewReader(in), sum: sha256.New()}
	line, err := r.in.Peek(len(firstLine))
	switch {
	case err != nil && err != io.EOF:
		return nil, err
	case string(line) == firstLine:
	case strings.HasPrefix(firstLine, string(line)):
		return nil, fmt.Errorf("%w: it has only %d bytes", ErrDamaged, len(line))
	case bytes.HasPrefix(line, []byte{0x1f, 0x8b}):
		return nil, errors.New("this is a gzip file; unpack it first")
	case !bytes.HasPrefix(line, []byte(product)):
		return nil, errors.New("this is no archive of `headwater backup`")
	case bytes.HasSuffix(line, []byte("\r")):
		return nil, fmt.Errorf("%w: it has been copied as text, which changes line ends", ErrDamaged)
	default:
		return nil, fmt.Errorf("the archive has format %q, which a later version of headwater has written", line[len(product):])
	}
	if _, err := io.CopyN(r.sum, r.in, int64(len(firstLine))); err != nil {
		return nil, err
	}
	r.zstd, err = zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(maxFrameBytes))
	return r, err
}

// next returns the next frame as it is stored. At the end it checks the checksum, and returns io.EOF if that is right.
func (r *reader) next() (Section, []byte, error) {
	head, err := r.in.Peek(1 + binary.MaxVarintLen64)
	if err != nil && err != io.EOF {
		return 0, nil, err
	}
	if len(head) < 2 {
		return 0, nil, fmt.Errorf("%w: its end is missing", ErrDamaged)
	}
	kind := Section(head[0])
	size, n := binary.Uvarint(head[1:])
	if n <= 0 || size > maxFrameBytes || !strings.ContainsRune("GLCHEF", rune(kind)) {
		return 0, nil, fmt.Errorf("%w: a frame is invalid", ErrDamaged)
	}
	if _, err := io.CopyN(r.sum, r.in, int64(1+n)); err != nil {
		return 0, nil, err
	}
	var content bytes.Buffer // it grows only as far as there are bytes, whatever a damaged length says
	if _, err := io.CopyN(&content, r.in, int64(size)); err == io.EOF {
		return 0, nil, fmt.Errorf("%w: its end is missing", ErrDamaged)
	} else if err != nil {
		return 0, nil, err
	}
	switch kind {
	case failureFrame:
		if _, err := r.in.Peek(1); err != io.EOF {
			return 0, nil, fmt.Errorf("%w: a frame is invalid", ErrDamaged)
		}
		return 0, nil, fmt.Errorf("the server could not complete the archive: %.1000s", content.Bytes())
	case endFrame:
		if !bytes.Equal(content.Bytes(), r.sum.Sum(nil)) {
			return 0, nil, fmt.Errorf("%w: its checksum differs", ErrDamaged)
		}
		if _, err := r.in.Peek(1); err == nil {
			return 0, nil, fmt.Errorf("%w: something follows its end", ErrDamaged)
		}
		r.id = hex.EncodeToString(content.Bytes())
		return 0, nil, io.EOF
	}
	_, _ = r.sum.Write(content.Bytes()) // it never fails
	return kind, content.Bytes(), nil
}

func (r *reader) decompress(content []byte) ([]byte, error) {
	plain, err := r.zstd.DecodeAll(content, nil)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	return plain, nil
}

// Verify reads a whole archive, and returns its header and an ID of its contents, or why it cannot be restored.
func Verify(in io.Reader) (h Header, id string, err error) {
	r, err := newReader(in)
	if err != nil {
		return h, "", err
	}
	kind, content, err := r.next()
	if err == nil {
		content, err = r.decompress(content)
	}
	if err == io.EOF || err == nil && (kind != headerFrame || json.Unmarshal(content, &h) != nil) {
		err = fmt.Errorf("%w: it has no header", ErrDamaged)
	}
	for err == nil {
		_, _, err = r.next()
	}
	if err != io.EOF {
		return h, "", err
	}
	return h, r.id, nil
}

// Chunks yields the chunks of a section, reading an archive from its beginning. It ends with an error if the archive is damaged;
// use Verify to find that out before.
func Chunks(in io.ReadSeeker, s Section) iter.Seq2[[]byte, error] {
	return func(yield func([]byte, error) bool) {
		_, err := in.Seek(0, io.SeekStart)
		var r *reader
		if err == nil {
			r, err = newReader(in)
		}
		for err == nil {
			var kind Section
			var content []byte
			if kind, content, err = r.next(); err != nil || kind != s {
				continue
			}
			if content, err = r.decompress(content); err == nil && !yield(content, nil) {
				return
			}
		}
		if err != io.EOF {
			yield(nil, err)
		}
	}
}
