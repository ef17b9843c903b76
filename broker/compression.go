package broker

import (
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
)

// A Compression is the codec of the messages that a client writes: snappy, gzip, lz4, zstd or none. The zero value is
// snappy. Clients read all of them.
type Compression string

var codecs = map[Compression]kgo.CompressionCodec{
	"": kgo.SnappyCompression(), "snappy": kgo.SnappyCompression(), "gzip": kgo.GzipCompression(),
	"lz4": kgo.Lz4Compression(), "zstd": kgo.ZstdCompression(), "none": kgo.NoCompression(),
}

// Set reads a codec in any case.
func (c *Compression) Set(s string) error {
	name := Compression(strings.ToLower(s))
	if _, ok := codecs[name]; !ok {
		return fmt.Errorf("%q is none of snappy, gzip, lz4, zstd and none", s)
	}
	*c = name
	return nil
}

func (c *Compression) String() string { return string(*c) }

// UnmarshalText parses it in a YAML file.
func (c *Compression) UnmarshalText(b []byte) error { return c.Set(string(b)) }
