// Package zstd implements in Go the part of github.com/DataDog/zstd that Pebble calls. The main go.mod puts it in the
// place of that module.
//
// Pebble imports the module whenever cgo is enabled. Its C code takes 32 processor seconds to compile, although
// headwater's stores are compressed with Snappy. Both implementations read and write the standard format.
//
// The tests are in graph/pebble/disk, because `go test ./...` leaves out nested modules.
package zstd

import (
	"fmt"
	"sync"

	"github.com/klauspost/compress/zstd"
)

// Ctx compresses and decompresses blocks. It must not be used concurrently.
type Ctx = *codec

type codec struct {
	encoder *zstd.Encoder // nil until the first block is compressed
	level   int           // the level of encoder
}

// decoder is shared by all contexts. It fails instead of growing the buffer that it is given.
var decoder = sync.OnceValues(func() (*zstd.Decoder, error) {
	return zstd.NewReader(nil, zstd.WithDecoderConcurrency(0), zstd.WithDecodeAllCapLimit(true))
})

// NewCtx returns a context, which needs no closing.
func NewCtx() Ctx { return &codec{} }

// CompressBound returns a size that the compressed form of size bytes does not exceed.
func CompressBound(size int) int {
	// Incompressible input is stored as it is. The frame adds at most 22 bytes, and each block of 64 KB or more adds 3.
	return size + size/256 + 64
}

// CompressLevel returns src compressed at a level on the scale of the zstd command. The result begins at the start of
// dst if that has a capacity of CompressBound(len(src)).
func (c *codec) CompressLevel(dst, src []byte, level int) ([]byte, error) {
	if c.encoder == nil || c.level != level {
		encoder, err := zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.EncoderLevelFromZstd(level)),
			zstd.WithEncoderConcurrency(1), zstd.WithZeroFrames(true))
		if err != nil {
			return nil, fmt.Errorf("starting zstd's encoder at level %d: %w", level, err)
		}
		c.encoder, c.level = encoder, level
	}
	return c.encoder.EncodeAll(src, dst[:0]), nil
}

// DecompressInto decompresses src into dst and returns the number of bytes written. It returns an error if src is
// damaged or dst is too short.
func (c *codec) DecompressInto(dst, src []byte) (int, error) {
	d, err := decoder()
	if err != nil {
		return 0, fmt.Errorf("starting zstd's decoder: %w", err)
	}
	plain, err := d.DecodeAll(src, dst[:0:len(dst)])
	if err != nil {
		return 0, fmt.Errorf("decompressing a block with zstd: %w", err)
	}
	// The decoder does not promise to work in place.
	return copy(dst, plain), nil
}
