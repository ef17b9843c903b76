package dbcatalog

import (
	"context"
	"errors"
	"fmt"
	"net"
	"time"

	"github.com/apache/thrift/lib/go/thrift"

	"headwater/internal/dbconn"
)

// A record is a Thrift struct by the IDs of its fields. Its values are strings, int16, int32, records, map[string]string and
// []any. Five calls do not justify the code that is generated for the Metastore's interface, which differs by version.
type record map[int16]any

// field returns a field of a record, or the zero value if it is missing or of another type.
func field[T any](r record, id int16) T {
	v, _ := r[id].(T)
	return v
}

// list returns the elements of a field that is a list.
func list[T any](r record, id int16) (elements []T) {
	for _, v := range field[[]any](r, id) {
		if e, ok := v.(T); ok {
			elements = append(elements, e)
		}
	}
	return elements
}

// Read implements thrift.TStruct.
func (r record) Read(ctx context.Context, in thrift.TProtocol) error {
	return r.read(ctx, in, thrift.DEFAULT_RECURSION_DEPTH)
}

// read decodes the binary protocol, in which structs, fields and lists have no end to be read.
func (r record) read(ctx context.Context, in thrift.TProtocol, depth int) error {
	for {
		_, kind, id, err := in.ReadFieldBegin(ctx)
		if err != nil || kind == thrift.STOP {
			return err
		}
		if r[id], err = readValue(ctx, in, kind, depth-1); err != nil {
			return err
		}
	}
}

// readValue returns nil for the types that a record does not have.
func readValue(ctx context.Context, in thrift.TProtocol, kind thrift.TType, depth int) (any, error) {
	if depth < 0 {
		return nil, errors.New("the answer is nested too deeply")
	}
	switch kind {
	case thrift.STRING:
		return in.ReadString(ctx)
	case thrift.STRUCT:
		r := record{}
		return r, r.read(ctx, in, depth)
	case thrift.LIST:
		var elements []any
		element, size, err := in.ReadListBegin(ctx)
		for i := 0; i < size && err == nil; i++ {
			var v any
			v, err = readValue(ctx, in, element, depth-1)
			elements = append(elements, v)
		}
		return elements, err
	case thrift.MAP:
		entries := map[string]string{}
		keyKind, valueKind, size, err := in.ReadMapBegin(ctx)
		for i := 0; i < size && err == nil; i++ {
			var key, value any
			if key, err = readValue(ctx, in, keyKind, depth-1); err == nil {
				value, err = readValue(ctx, in, valueKind, depth-1)
			}
			if key, ok := key.(string); ok {
				entries[key], _ = value.(string)
			}
		}
		return entries, err
	}
	return nil, in.Skip(ctx, kind)
}

// Write implements thrift.TStruct.
func (r record) Write(ctx context.Context, out thrift.TProtocol) (err error) {
	for id, v := range r {
		err = errors.Join(err, out.WriteFieldBegin(ctx, "", kindOf(v), id), writeValue(ctx, out, v))
	}
	return errors.Join(err, out.WriteFieldStop(ctx))
}

func kindOf(v any) thrift.TType {
	switch v.(type) {
	case int16:
		return thrift.I16
	case int32:
		return thrift.I32
	case record:
		return thrift.STRUCT
	case map[string]string:
		return thrift.MAP
	case []any:
		return thrift.LIST
	}
	return thrift.STRING
}

func writeValue(ctx context.Context, out thrift.TProtocol, v any) (err error) {
	switch v := v.(type) {
	case string:
		return out.WriteString(ctx, v)
	case int16:
		return out.WriteI16(ctx, v)
	case int32:
		return out.WriteI32(ctx, v)
	case record:
		return v.Write(ctx, out)
	case map[string]string:
		err = out.WriteMapBegin(ctx, thrift.STRING, thrift.STRING, len(v))
		for key, value := range v {
			err = errors.Join(err, out.WriteString(ctx, key), out.WriteString(ctx, value))
		}
	case []any:
		var kind thrift.TType = thrift.STRING
		if len(v) > 0 {
			kind = kindOf(v[0])
		}
		err = out.WriteListBegin(ctx, kind, len(v))
		for _, element := range v {
			err = errors.Join(err, writeValue(ctx, out, element))
		}
	}
	return err
}

// A metastore is a connection to the Thrift interface of a Hive Metastore.
type metastore struct {
	conn   net.Conn
	client *thrift.TStandardClient
	// timeout is that of a call.
	timeout time.Duration
	// broken is the error after which the connection cannot be used.
	broken error
}

func newMetastore(conn net.Conn) *metastore {
	const bufferSize = 64 << 10
	protocol := thrift.NewTBinaryProtocolConf(thrift.NewTBufferedTransport(thrift.NewStreamTransportRW(conn), bufferSize), nil)
	return &metastore{conn: conn, client: thrift.NewTStandardClient(protocol, protocol), timeout: connectTimeout}
}

// errUnknownMethod is the error for a method of another version of the Metastore.
var errUnknownMethod = errors.New("the server lacks a method of the Hive Metastore: is it HiveServer2? The Metastore's port is usually 9083")

// call calls a method. The value that it returns is field 0 of the result.
func (m *metastore) call(ctx context.Context, method string, arguments record) (record, error) {
	if m.broken != nil {
		return nil, m.broken
	}
	// Closing ends a call for certain. The library retries reads that time out, until ctx is done.
	limited, cancel := context.WithTimeout(ctx, m.timeout)
	defer cancel()
	defer context.AfterFunc(limited, func() { m.conn.Close() })()
	result := record{}
	_, err := m.client.Call(limited, method, arguments, result)
	switch e, refused := errors.AsType[thrift.TApplicationException](err); {
	case refused && e.TypeId() == thrift.UNKNOWN_METHOD:
		return nil, errUnknownMethod
	case refused && e.TypeId() == thrift.INTERNAL_ERROR:
		return nil, err
	case err != nil && limited.Err() != nil:
		m.broken = dbconn.Unreachable(limited.Err())
		return nil, m.broken
	case err != nil:
		m.broken = fmt.Errorf("the server closed the connection, or is no Hive Metastore (Kerberos, SASL and TLS are not supported): %w", err)
		return nil, m.broken
	}
	for id := range result {
		if id != 0 { // an exception, whose first field is its message
			return nil, errors.New(field[string](field[record](result, id), 1))
		}
	}
	return result, nil
}
