package graph

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"
)

// An ID identifies a name in 24 bytes. The first 16 hash its kind, region, namespace and name, with the kind in the top
// two bits; the last 8 hash the column path and are zero where there is none. So a column's data store, and the same
// column under an alias of its data store, follow from the ID alone, and the columns of a data store are adjacent in
// key order. The text form is base64url: 22 characters, or 32 with a column path.
type ID [24]byte

// A Kind distinguishes the names of data stores from those of processes. Columns have the kind of their data store.
type Kind uint8

// The kinds of names.
const (
	DataStoreKind Kind = 1
	ProcessKind   Kind = 2
)

func (k Kind) String() string {
	switch k {
	case DataStoreKind:
		return "DATASTORE"
	case ProcessKind:
		return "PROCESS"
	}
	return fmt.Sprintf("Kind(%d)", uint8(k))
}

// A Name is a name as a producer reported it. Region is the reporting region. Column, the path of a column within the
// data store, is empty for anything but a column.
type Name struct {
	Kind      Kind
	Region    string
	Namespace string
	Name      string
	Column    string
}

// ID returns the identity of the name. Names that differ only in what their namespace folds (see [Name.Folded]) share
// it.
func (n Name) ID() ID {
	ns, name := n.Folded()
	var room [256]byte // most names need no memory of their own
	b := append(room[:0], byte(n.Kind))
	b = binary.AppendUvarint(b, uint64(len(n.Region)))
	b = binary.AppendUvarint(b, uint64(len(ns)))
	b = append(append(append(b, n.Region...), ns...), name...)
	sum := sha256.Sum256(b)
	var id ID
	copy(id[:16], sum[:])
	id[0] = id[0]&0x3f | byte(n.Kind)<<6
	if n.Column != "" {
		id = id.Column(n.Column)
	}
	return id
}

// Folded returns the namespace and name in the form in which they are compared. Hive, Glue, Trino, Presto and Athena
// ignore case, and their producers disagree about which case they send. In the endpoints of services, the names of
// placeholders do not matter: see [FoldPlaceholders].
func (n Name) Folded() (namespace, name string) {
	switch {
	case n.Kind != DataStoreKind:
	case foldsCase(n.Namespace):
		return strings.ToLower(n.Namespace), strings.ToLower(n.Name)
	case strings.HasPrefix(n.Namespace, ServiceScheme):
		return n.Namespace, FoldPlaceholders(n.Name)
	}
	return n.Namespace, n.Name
}

// ServiceScheme begins the namespaces of services and their endpoints.
const ServiceScheme = "service://"

// FoldPlaceholders replaces each placeholder of a route by {id}: GET /orders/{orderId} becomes GET /orders/{id}. A
// service, its clients and its documentation rarely agree on what a placeholder is called.
func FoldPlaceholders(route string) string {
	at := strings.IndexByte(route, '{')
	if at < 0 {
		return route
	}
	var b strings.Builder
	for at >= 0 {
		end := strings.IndexByte(route[at:], '}')
		if end < 0 {
			break
		}
		b.WriteString(route[:at])
		b.WriteString("{id}")
		route = route[at+end+1:]
		at = strings.IndexByte(route, '{')
	}
	b.WriteString(route)
	return b.String()
}

// Normalized returns the name with namespace and name folded.
func (n Name) Normalized() Name {
	n.Namespace, n.Name = n.Folded()
	return n
}

// foldingSchemes are the schemes of namespaces whose names ignore case.
var foldingSchemes = []string{"hive:", "trino:", "presto:", "arn:aws:glue:", "awsathena:", "spark:"}

func foldsCase(namespace string) bool {
	for _, s := range foldingSchemes {
		if len(namespace) >= len(s) && strings.EqualFold(namespace[:len(s)], s) {
			return true
		}
	}
	return false
}

// IsZero reports whether n is the zero name.
func (n Name) IsZero() bool { return n == Name{} }

// DataStore returns the name of a column's data store, or n itself if it is not a column.
func (n Name) DataStore() Name {
	n.Column = ""
	return n
}

// Of returns the name of a column of the data store n.
func (n Name) Of(column string) Name {
	n.Column = column
	return n
}

func (n Name) String() string {
	s := n.Namespace + " " + n.Name
	if n.Column != "" {
		s += "#" + n.Column
	}
	if n.Region != "" {
		s = n.Region + ": " + s
	}
	return s
}

// Compare orders names by kind, region, namespace, name and column.
func (n Name) Compare(m Name) int {
	if n.Kind != m.Kind {
		return int(n.Kind) - int(m.Kind)
	}
	for _, p := range [...][2]string{{n.Region, m.Region}, {n.Namespace, m.Namespace}, {n.Name, m.Name}, {n.Column, m.Column}} {
		if c := strings.Compare(p[0], p[1]); c != 0 {
			return c
		}
	}
	return 0
}

// MaxName is the maximum length of each part of a name, in bytes. Longer names are rejected when an event is decoded.
const MaxName = 4096

// Check returns an error if a part of the name is empty, too long, not UTF-8 or contains a NUL.
func (n Name) Check() error {
	for _, p := range []struct{ what, s string }{{"namespace", n.Namespace}, {"name", n.Name}} {
		switch {
		case p.s == "":
			return fmt.Errorf("%s is empty", p.what)
		case len(p.s) > MaxName:
			return fmt.Errorf("%s has %d bytes; the maximum is %d", p.what, len(p.s), MaxName)
		case !utf8.ValidString(p.s):
			return fmt.Errorf("%s is not UTF-8", p.what)
		}
	}
	if len(n.Column) > MaxName {
		return fmt.Errorf("column has %d bytes; the maximum is %d", len(n.Column), MaxName)
	}
	if strings.ContainsRune(n.Namespace+n.Name+n.Column, 0) {
		return fmt.Errorf("name %q contains a NUL", n.Name)
	}
	return nil
}

// Column returns the ID of a column of the data store that id belongs to. The path's case is ignored: producers of the
// same table rarely agree on it, and tables with two columns that differ only in case are rarer still.
func (id ID) Column(path string) ID {
	sum := sha256.Sum256([]byte(strings.ToLower(path)))
	copy(id[16:], sum[:8])
	if binary.BigEndian.Uint64(id[16:]) == 0 {
		id[23] = 1
	}
	return id
}

// Kind returns the kind of the name. Columns have that of their data store.
func (id ID) Kind() Kind { return Kind(id[0] >> 6) }

// IsZero reports whether id is the zero ID, which identifies nothing.
func (id ID) IsZero() bool { return id == ID{} }

// IsColumn reports whether id identifies a column.
func (id ID) IsColumn() bool { return id.Kind() == DataStoreKind && id.hasTail() }

// IsHub reports whether id identifies a hub: a point inside a process that connects all inputs to all outputs of one
// contribution whose column or table pairs are unknown.
func (id ID) IsHub() bool { return id.Kind() == ProcessKind && id.hasTail() }

func (id ID) hasTail() bool { return id.ColumnHash() != 0 }

// ColumnHash returns the last 8 bytes of the ID, which hash the column path, or 0 if there is none.
func (id ID) ColumnHash() uint64 { return binary.BigEndian.Uint64(id[16:]) }

// Base returns the data store of a column, the process of a hub, or id itself.
func (id ID) Base() ID {
	clear(id[16:])
	return id
}

// WithBase returns the same column of another data store.
func (id ID) WithBase(base ID) ID {
	copy(id[:16], base[:16])
	return id
}

// Hub returns the hub of a process for the contribution of one origin.
func (id ID) Hub(origin string) ID { return id.Column(origin) }

// Prefix returns the first 8 bytes as a number that orders IDs in the same way, except for ties.
func (id *ID) Prefix() uint64 { return binary.BigEndian.Uint64(id[:]) }

// Compare orders IDs by their bytes.
func (id ID) Compare(other ID) int {
	if a, b := id.Prefix(), other.Prefix(); a < b { // this decides most comparisons, and is much faster
		return -1
	} else if a > b {
		return 1
	}
	return bytes.Compare(id[8:], other[8:])
}

// SortedSet sorts ids in place and removes duplicates.
func SortedSet(ids []ID) []ID {
	slices.SortFunc(ids, ID.Compare)
	return slices.Compact(ids)
}

func (id ID) String() string { return base64.RawURLEncoding.EncodeToString(id.Bytes()) }

// Bytes returns the significant bytes of the ID: 24 with a column path, otherwise 16.
func (id *ID) Bytes() []byte {
	if id.hasTail() {
		return id[:]
	}
	return id[:16]
}

// ParseID parses the text form of an ID. It also accepts the older form, which spelled out the zeros of a missing
// column path.
func ParseID(s string) (ID, error) {
	var id ID
	b, err := base64.RawURLEncoding.Strict().DecodeString(s)
	if err != nil || len(b) != 16 && len(b) != len(id) {
		return ID{}, fmt.Errorf("invalid id %.40q: an id has 22 or 32 characters of base64url", s)
	}
	copy(id[:], b)
	if k := id.Kind(); k != DataStoreKind && k != ProcessKind {
		return ID{}, fmt.Errorf("invalid id %q: unknown kind", s)
	}
	return id, nil
}
