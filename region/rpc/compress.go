package rpc

import (
	"bytes"
	"fmt"
	"io"

	"connectrpc.com/connect"
	"github.com/klauspost/compress/s2"
)

const (
	// compressFrom is the size in bytes from which messages are compressed.
	compressFrom = 1 << 10
	// compression is the name of the compression in the protocol: one block of S2. Its stream format needs buffers of
	// some 100 KB, which at a few requests a second are allocated for most of them.
	compression = "s2-block"
)

// A compressor implements connect.Compressor. Connect writes a message at once.
type compressor struct{ to io.Writer }

func newCompressor() connect.Compressor { return &compressor{} }

func (c *compressor) Reset(to io.Writer) { c.to = to }
func (c *compressor) Close() error       { return nil }

func (c *compressor) Write(b []byte) (int, error) {
	//lint:ignore SA1019 peers of earlier releases read only S2
	if _, err := c.to.Write(s2.Encode(nil, b)); err != nil {
		return 0, err
	}
	return len(b), nil
}

// A decompressor implements connect.Decompressor. It refuses messages of more than max bytes before it allocates
// memory.
type decompressor struct {
	max int
	bytes.Reader
}

func newDecompressor(max int) func() connect.Decompressor {
	return func() connect.Decompressor { return &decompressor{max: max} }
}

func (d *decompressor) Close() error { return nil }

func (d *decompressor) Reset(from io.Reader) error {
	d.Reader.Reset(nil)
	b, err := io.ReadAll(from)
	if err != nil || len(b) == 0 {
		return err
	}
	size, err := s2.DecodedLen(b)
	if err != nil {
		return err
	}
	if size > d.max {
		return fmt.Errorf("message size %d is larger than configured max %d", size, d.max)
	}
	if b, err = s2.Decode(nil, b); err == nil {
		d.Reader.Reset(b)
	}
	return err
}
