// Package parquetfile writes structs as the rows of a Parquet file.
//
// The metadata, the encodings and the compression are those of parquet-go. This package only splits rows into columns
// and lays out the file, in place of parquet-go's main package, which also reads, sorts and merges files and links
// every codec. That would add 17 processor seconds to a cold build.
package parquetfile

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"
	"reflect"

	"github.com/parquet-go/parquet-go/compress/zstd"
	"github.com/parquet-go/parquet-go/encoding/thrift"
	"github.com/parquet-go/parquet-go/format"
)

// magic begins and ends a file.
const magic = "PAR1"

// A Writer writes one file. It keeps the current row group in memory, compressed. It is not safe for concurrent use,
// and must not be used after an error.
type Writer struct {
	out    *bufio.Writer // keeps its first error, which Flush returns
	offset int64         // of the next byte in the file

	rowType reflect.Type
	schema  schema
	shred   shredFunc
	codec   zstd.Codec

	rowsPerGroup, rowsInGroup int64
	metadata                  format.FileMetaData
}

// NewWriter returns a writer of rows of a struct type, in groups of rowsPerGroup rows.
//
// Each field has a tag such as `parquet:"name,optional,dict"`. A field is a string, bool, int32, int64, time.Time or
// such a struct, or a pointer to one of these, which is NULL if nil, or a slice of them. The options are:
//
//	optional                required for a pointer
//	list                    required for a slice
//	timestamp(microsecond)  required for a time
//	dict                    stores each distinct string of a row group once
//	delta                   stores the differences between consecutive values of an int64
func NewWriter(out io.Writer, rowType reflect.Type, rowsPerGroup int) (*Writer, error) {
	if rowType.Kind() != reflect.Struct || rowsPerGroup < 1 {
		return nil, fmt.Errorf("rows must be structs in groups of at least 1, not %v in groups of %d",
			rowType, rowsPerGroup)
	}
	w := &Writer{out: bufio.NewWriter(out), rowType: rowType, rowsPerGroup: int64(rowsPerGroup)}
	var err error
	w.shred, err = w.schema.addStruct(format.SchemaElement{Name: rowType.Name()}, rowType, position{})
	if err != nil {
		return nil, err
	}
	w.write([]byte(magic))
	return w, nil
}

// Write adds a row, which must have the writer's type. It keeps no reference to anything but its strings.
func (w *Writer) Write(row any) error {
	if reflect.TypeOf(row) != w.rowType {
		return fmt.Errorf("a %T is not a row of the type %v", row, w.rowType)
	}
	w.shred(reflect.ValueOf(row), levels{})
	w.rowsInGroup++
	if w.rowsInGroup == w.rowsPerGroup {
		return w.flushGroup()
	}

	// Pages end between rows, so that readers can skip them.
	for _, c := range w.schema.columns {
		if c.page.size() < pageSize {
			continue
		}
		if err := c.endPage(&w.codec); err != nil {
			return err
		}
	}
	return nil
}

// flushGroup writes the current row group, unless it is empty.
func (w *Writer) flushGroup() error {
	if w.rowsInGroup == 0 {
		return nil
	}
	group := format.RowGroup{NumRows: w.rowsInGroup, FileOffset: w.offset, Ordinal: int16(len(w.metadata.RowGroups))}
	for _, c := range w.schema.columns {
		pages, metadata, err := c.endChunk(&w.codec, w.offset)
		if err != nil {
			return err
		}
		for _, p := range pages {
			w.write(p)
		}
		group.Columns = append(group.Columns, format.ColumnChunk{MetaData: metadata})
		group.TotalByteSize += metadata.TotalUncompressedSize
		group.TotalCompressedSize += metadata.TotalCompressedSize
	}

	w.metadata.RowGroups = append(w.metadata.RowGroups, group)
	w.metadata.NumRows += w.rowsInGroup
	w.rowsInGroup = 0
	return w.out.Flush()
}

// Close writes the remaining rows and the footer. It does not close the underlying writer.
func (w *Writer) Close() error {
	if err := w.flushGroup(); err != nil {
		return err
	}

	// Readers trust the minimum and maximum of a column only if the file names their order.
	w.metadata.Version, w.metadata.CreatedBy, w.metadata.Schema = 2, "headwater", w.schema.elements
	for range w.schema.columns {
		w.metadata.ColumnOrders = append(w.metadata.ColumnOrders, format.ColumnOrder{Value: &format.TypeDefinedOrder{}})
	}
	footer, err := thrift.Marshal(new(thrift.CompactProtocol), &w.metadata)
	if err != nil {
		return fmt.Errorf("encode the footer: %w", err)
	}
	w.write(footer)
	w.write(binary.LittleEndian.AppendUint32(nil, uint32(len(footer))))
	w.write([]byte(magic))
	return w.out.Flush()
}

func (w *Writer) write(b []byte) {
	_, _ = w.out.Write(b) // Flush returns the error
	w.offset += int64(len(b))
}
