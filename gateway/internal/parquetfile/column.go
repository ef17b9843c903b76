package parquetfile

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"math"
	"math/bits"
	"strings"

	"github.com/parquet-go/parquet-go/compress/zstd"
	"github.com/parquet-go/parquet-go/encoding/delta"
	"github.com/parquet-go/parquet-go/encoding/rle"
	"github.com/parquet-go/parquet-go/encoding/thrift"
	"github.com/parquet-go/parquet-go/format"
)

const (
	// pageSize is the number of bytes, before encoding, at which a page ends.
	pageSize = 256 << 10
	// maxBound is the length of the longest string that the footer has as a minimum or maximum. Readers load all of it.
	maxBound = 1024
)

// A column collects the values of one leaf of the schema. A chunk has those of a row group, in one or more pages.
type column struct {
	position
	physical format.Type
	encoding format.Encoding

	page  page
	chunk chunk
}

// A page has the values that are not encoded yet. The column's encoding decides which of its lists has them.
type page struct {
	repetition, definition []uint8 // of each value and each NULL
	values                 int     // not counting NULL
	plain                  []byte
	indexes                []int32
	ints                   []int64
}

func (p *page) size() int {
	return 2*len(p.definition) + len(p.plain) + 4*len(p.indexes) + 8*len(p.ints)
}

// A chunk has the finished pages of the current row group, and what is known about all of its values.
type chunk struct {
	pages                    [][]byte // with their headers
	compressed, uncompressed int64    // bytes, with the headers
	values, nulls            int64

	dictionary      map[string]int32
	plainDictionary []byte

	// The bounds are valid if there are values. A bool counts as 0 or 1.
	minString, maxString string
	minInt, maxInt       int64
}

func (c *column) addLevels(at levels) {
	c.page.repetition = append(c.page.repetition, at.repetition)
	c.page.definition = append(c.page.definition, at.definition)
}

func (c *column) addNull(at levels) {
	c.addLevels(at)
	c.chunk.nulls++
}

// count records a value that has been added to the page.
func (c *column) count(at levels) {
	c.addLevels(at)
	c.page.values++
	c.chunk.values++
}

func (c *column) addString(s string, at levels) {
	k := &c.chunk
	if c.encoding == format.RLEDictionary {
		c.page.indexes = append(c.page.indexes, k.indexOf(s))
	} else {
		c.page.plain = appendString(c.page.plain, s)
	}
	if k.values == 0 {
		k.minString, k.maxString = s, s
	}
	k.minString, k.maxString = min(k.minString, s), max(k.maxString, s)
	c.count(at)
}

// indexOf returns the index of a string in the dictionary, and adds it if it is new.
func (k *chunk) indexOf(s string) int32 {
	index, ok := k.dictionary[s]
	if ok {
		return index
	}
	if k.dictionary == nil {
		k.dictionary = map[string]int32{}
	}
	index = int32(len(k.dictionary))
	k.dictionary[s], k.plainDictionary = index, appendString(k.plainDictionary, s)
	return index
}

func (c *column) addInt(n int64, at levels) {
	if c.encoding == format.DeltaBinaryPacked {
		c.page.ints = append(c.page.ints, n)
	} else {
		c.page.plain = c.appendInt(c.page.plain, n)
	}
	c.chunk.widenBounds(n)
	c.count(at)
}

// addBool packs booleans into bytes, from the lowest bit.
func (c *column) addBool(b bool, at levels) {
	var bit byte
	if b {
		bit = 1
	}
	if c.page.values%8 == 0 {
		c.page.plain = append(c.page.plain, 0)
	}
	c.page.plain[len(c.page.plain)-1] |= bit << (c.page.values % 8)
	c.chunk.widenBounds(int64(bit))
	c.count(at)
}

func (k *chunk) widenBounds(n int64) {
	if k.values == 0 {
		k.minInt, k.maxInt = n, n
	}
	k.minInt, k.maxInt = min(k.minInt, n), max(k.maxInt, n)
}

// appendInt appends one number, or one boolean, in the plain encoding of the column's type.
func (c *column) appendInt(b []byte, n int64) []byte {
	switch c.physical {
	case format.Boolean:
		return append(b, byte(n))
	case format.Int32:
		return binary.LittleEndian.AppendUint32(b, uint32(n))
	}
	return binary.LittleEndian.AppendUint64(b, uint64(n))
}

func appendString(b []byte, s string) []byte {
	return append(binary.LittleEndian.AppendUint32(b, uint32(len(s))), s...)
}

// endPage encodes and compresses the current page, unless it is empty, and adds it to the chunk.
func (c *column) endPage(codec *zstd.Codec) error {
	p := &c.page
	if len(p.definition) == 0 {
		return nil
	}
	body, err := c.encodePage()
	if err != nil {
		return c.wrap(err)
	}
	data := format.DataPageHeader{
		NumValues:               int32(len(p.definition)),
		Encoding:                c.encoding,
		DefinitionLevelEncoding: format.RLE,
		RepetitionLevelEncoding: format.RLE,
		Statistics:              format.Statistics{NullCount: int64(len(p.definition) - p.values)},
	}
	encoded, err := c.compress(codec, format.PageHeader{Type: format.DataPage, DataPageHeader: thrift.New(data)}, body)
	c.chunk.pages = append(c.chunk.pages, encoded)

	// The next page reuses the memory.
	*p = page{p.repetition[:0], p.definition[:0], 0, p.plain[:0], p.indexes[:0], p.ints[:0]}
	return err
}

// encodePage returns the body of a data page: repetition levels, definition levels and values.
func (c *column) encodePage() ([]byte, error) {
	body, err := appendLevels(nil, c.page.repetition, c.max.repetition)
	if err != nil {
		return nil, err
	}
	body, err = appendLevels(body, c.page.definition, c.max.definition)
	if err != nil {
		return nil, err
	}

	values := c.page.plain
	switch c.encoding {
	case format.RLEDictionary:
		values, err = new(rle.DictionaryEncoding).EncodeInt32(nil, c.page.indexes)
	case format.DeltaBinaryPacked:
		values, err = new(delta.BinaryPackedEncoding).EncodeInt64(nil, c.page.ints)
	}
	return append(body, values...), err
}

// appendLevels appends levels of at most highest, after their length. Levels that can only be 0 are not stored.
func appendLevels(b []byte, levels []uint8, highest uint8) ([]byte, error) {
	if highest == 0 {
		return b, nil
	}
	encoded, err := (&rle.Encoding{BitWidth: bits.Len8(highest)}).EncodeLevels(nil, levels)
	return append(binary.LittleEndian.AppendUint32(b, uint32(len(encoded))), encoded...), err
}

// compress returns a page as the file has it, and adds its size to that of the chunk.
func (c *column) compress(codec *zstd.Codec, header format.PageHeader, body []byte) ([]byte, error) {
	compressed, err := codec.Encode(nil, body)
	if err != nil {
		return nil, c.wrap(err)
	}
	if size := max(len(body), len(compressed)); size > math.MaxInt32 {
		return nil, c.wrap(fmt.Errorf("a page of %d bytes is larger than Parquet allows", size))
	}
	header.UncompressedPageSize, header.CompressedPageSize = int32(len(body)), int32(len(compressed))
	header.CRC = int32(crc32.ChecksumIEEE(compressed))
	encoded, err := thrift.Marshal(new(thrift.CompactProtocol), &header)
	if err != nil {
		return nil, c.wrap(err)
	}
	c.chunk.uncompressed += int64(len(encoded) + len(body))
	c.chunk.compressed += int64(len(encoded) + len(compressed))
	return append(encoded, compressed...), nil
}

// endChunk returns the pages of the chunk, which belong at an offset of the file, and begins the next chunk.
func (c *column) endChunk(codec *zstd.Codec, offset int64) ([][]byte, format.ColumnMetaData, error) {
	m := format.ColumnMetaData{
		Type:           c.physical,
		Encoding:       []format.Encoding{c.encoding, format.RLE},
		PathInSchema:   c.path,
		Codec:          format.Zstd,
		NumValues:      c.chunk.values + c.chunk.nulls,
		DataPageOffset: offset,
		Statistics:     c.statistics(),
	}
	if err := c.endPage(codec); err != nil {
		return nil, m, err
	}
	pages := c.chunk.pages

	// The dictionary precedes the pages that refer to it.
	if c.encoding == format.RLEDictionary {
		size := format.DictionaryPageHeader{NumValues: int32(len(c.chunk.dictionary)), Encoding: format.Plain}
		header := format.PageHeader{Type: format.DictionaryPage, DictionaryPageHeader: thrift.New(size)}
		dictionary, err := c.compress(codec, header, c.chunk.plainDictionary)
		if err != nil {
			return nil, m, err
		}
		pages, m.Encoding = append([][]byte{dictionary}, pages...), append(m.Encoding, format.Plain)
		m.DictionaryPageOffset, m.DataPageOffset = offset, offset+int64(len(dictionary))
	}

	m.TotalCompressedSize, m.TotalUncompressedSize = c.chunk.compressed, c.chunk.uncompressed
	c.chunk = chunk{}
	return pages, m, nil
}

// statistics returns what lets readers skip the chunk.
func (c *column) statistics() format.Statistics {
	k := &c.chunk
	s := format.Statistics{NullCount: k.nulls}
	switch {
	case k.values == 0:
	case c.physical != format.ByteArray:
		s.MinValue, s.MaxValue = c.appendInt(nil, k.minInt), c.appendInt(nil, k.maxInt)
	case k.minString != "" && max(len(k.minString), len(k.maxString)) <= maxBound: // an empty bound counts as none
		s.MinValue, s.MaxValue = []byte(k.minString), []byte(k.maxString)
	}
	return s
}

func (c *column) wrap(err error) error {
	return fmt.Errorf("column %s: %w", strings.Join(c.path, "."), err)
}
