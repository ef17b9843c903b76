package graph

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"

	"headwater/graph/codec"
)

// FormatVersion is the version of the binary form of all values that stores and logs keep. It is the first byte of each.
const FormatVersion = 3

// ErrFormat is returned for bytes that are not a value of this format: truncated, with trailing bytes, or of another
// version.
var ErrFormat = fmt.Errorf("not a value of format version %d", FormatVersion)

// Encode appends the format version and the binary form of v, which code describes, to dst.
func Encode[T any](dst []byte, v *T, code func(*codec.Coder, *T)) []byte {
	c := codec.Encoder(append(dst, FormatVersion))
	code(&c, v)
	return c.Buffer()
}

// Decode reverses [Encode]. what names the type in errors, which wrap [ErrFormat]. The value may share memory with b.
func Decode[T any](b []byte, what string, code func(*codec.Coder, *T)) (T, error) {
	var v T
	if len(b) == 0 || b[0] != FormatVersion {
		return v, fmt.Errorf("decode %s of %d bytes: %w", what, len(b), ErrFormat)
	}
	c := codec.Decoder(b[1:])
	c.ShareStrings()
	if code(&c, &v); !c.Done() {
		return *new(T), fmt.Errorf("decode %s of %d bytes: %w", what, len(b), ErrFormat)
	}
	return v, nil
}

// AppendDelta appends the binary form of d to dst.
func AppendDelta(dst []byte, d *Delta) []byte { return Encode(dst, d, codeDelta) }

// DecodeDelta decodes a delta. Its facets are parts of b.
func DecodeDelta(b []byte) (Delta, error) { return Decode(b, "delta", codeDelta) }

// AppendContent appends the binary form of c to dst.
func AppendContent(dst []byte, c *Content) []byte { return Encode(dst, c, codeContent) }

// DecodeContent decodes a content.
func DecodeContent(b []byte) (Content, error) { return Decode(b, "content", codeContent) }

// AppendTargets appends the binary form of the targets of a flow row to dst.
func AppendTargets(dst []byte, t []Target) []byte { return Encode(dst, &t, codeTargets) }

// DecodeTargets decodes the targets of a flow row.
func DecodeTargets(b []byte) ([]Target, error) { return Decode(b, "targets", codeTargets) }

// AppendFacts appends the binary form of f to dst.
func AppendFacts(dst []byte, f *Facts) []byte { return Encode(dst, f, CodeFacts) }

// DecodeFacts decodes facts.
func DecodeFacts(b []byte) (Facts, error) { return Decode(b, "facts", CodeFacts) }

// AppendName appends the binary form of n to dst.
func AppendName(dst []byte, n *Name) []byte { return Encode(dst, n, CodeName) }

// DecodeName decodes a name.
func DecodeName(b []byte) (Name, error) { return Decode(b, "name", CodeName) }

// CodeID codes an ID, for values of other packages that hold one.
func CodeID(c *codec.Coder, id *ID) { c.Array(id[:]) }

// CodeName codes a name, for values of other packages that hold one. The zero name takes one byte.
func CodeName(c *codec.Coder, n *Name) {
	codec.Small(c, &n.Kind)
	if n.Kind == 0 {
		if c.Decoding() {
			*n = Name{}
		}
		return
	}
	c.String(&n.Region)
	c.String(&n.Namespace)
	c.String(&n.Name)
	c.String(&n.Column)
}

// The flags of a content in its binary form.
const (
	streamingFlag = 1 << iota
	databaseFlag
	writableFlag
	declarationFlag
	joinFlag
)

func codeContent(c *codec.Coder, v *Content) {
	CodeFacts(c, &v.Facts)
	var flags uint8
	if v.Streaming {
		flags |= streamingFlag
	}
	if v.Database != (Database{}) {
		flags |= databaseFlag
	}
	if len(v.Writable) > 0 {
		flags |= writableFlag
	}
	if v.Declaration != nil {
		flags |= declarationFlag
	}
	if v.JobAlias != nil {
		flags |= joinFlag
	}
	if codec.Small(c, &flags); c.Decoding() {
		if flags > streamingFlag|databaseFlag|writableFlag|declarationFlag|joinFlag {
			c.Fail()
		}
		v.Streaming = flags&streamingFlag != 0
	}
	CodeName(c, &v.Parent)
	c.String(&v.SQL)
	c.String(&v.Dialect)
	if flags&databaseFlag != 0 {
		c.String(&v.Database.Namespace)
		c.String(&v.Database.Schema)
	}
	if flags&writableFlag != 0 {
		codec.Strings(c, (*[]string)(&v.Writable))
	}
	if flags&declarationFlag != 0 {
		codeDeclaration(c, &v.Declaration)
	}
	if flags&joinFlag != 0 {
		if c.Decoding() {
			v.JobAlias = &JobAlias{}
		}
		CodeName(c, &v.JobAlias.Job)
		c.String(&v.JobAlias.Evidence)
	}
	codec.List(c, &v.Reads, 1, codeDataset)
	codec.List(c, &v.Writes, 1, codeDataset)
	codec.List(c, &v.Processes, 1, func(c *codec.Coder, p *ProcessFlow) {
		CodeName(c, &p.From)
		CodeName(c, &p.To)
		codec.Small(c, &p.Kinds)
	})
}

// CodeFacts codes facts, for values of other packages that hold some.
func CodeFacts(c *codec.Coder, v *Facts) {
	for _, s := range [...]*string{&v.Kind, &v.Platform, &v.URL, &v.Description, &v.Display} {
		c.String(s)
	}
	codec.Strings(c, &v.Owners)
	codec.List(c, &v.Tags, 1, func(c *codec.Coder, t *Tag) { c.String(&t.Name); c.String(&t.Value); c.String(&t.Column) })
	codec.List(c, &v.Columns, 1, func(c *codec.Coder, f *Field) {
		c.String(&f.Path)
		c.String(&f.Type)
		c.String(&f.Description)
		c.Int(&f.Ordinal)
	})
	codec.Strings(c, &v.Deleted)
}

func codeDataset(c *codec.Coder, v *Dataset) {
	CodeName(c, &v.Name)
	CodeFacts(c, &v.Facts)
	codec.List(c, &v.Aliases, 1, func(c *codec.Coder, a *Alias) { CodeName(c, &a.From); CodeName(c, &a.To) })
	c.String(&v.Lifecycle)
	CodeName(c, &v.RenamedFrom)
	var flags uint8
	if v.Lineage != nil {
		flags |= lineageFlag
	}
	if v.Overruled != nil {
		flags |= overruledFlag
	}
	if v.SQLName != "" {
		flags |= sqlNameFlag
	}
	if codec.Small(c, &flags); c.Decoding() && flags > lineageFlag|overruledFlag|sqlNameFlag {
		c.Fail()
	}
	if flags&lineageFlag != 0 {
		codeLineage(c, &v.Lineage)
	}
	if flags&overruledFlag != 0 {
		codeLineage(c, &v.Overruled)
	}
	if flags&sqlNameFlag != 0 {
		c.String(&v.SQLName)
	}
}

// The flags of a dataset in its binary form.
const (
	lineageFlag = 1 << iota
	overruledFlag
	sqlNameFlag
)

func codeLineage(c *codec.Coder, l **Lineage) {
	if c.Decoding() {
		*l = &Lineage{}
	}
	v := *l
	c.Bool(&v.Complete)
	c.Bool(&v.BySQL)
	codec.List(c, &v.Columns, 1, func(c *codec.Coder, l *ColumnLineage) {
		c.String(&l.Column)
		codec.List(c, &l.Inputs, 1, codeSource)
	})
	codec.List(c, &v.Inputs, 1, codeSource)
}

func codeSource(c *codec.Coder, s *Source) {
	CodeName(c, &s.Name)
	// The flags are spare bits of the kinds, so that earlier releases can decode them.
	const impliesColumn Kinds = 1 << 13
	kinds := s.FlowKinds()
	if s.ImpliesColumn {
		kinds |= impliesColumn
	}
	codec.Small(c, &kinds)
	if c.Decoding() {
		s.Kinds = kinds &^ (FieldsKept | impliesColumn)
		s.KeepsFields, s.ImpliesColumn = kinds&FieldsKept != 0, kinds&impliesColumn != 0
	}
	codeDetailOrStep(c, s)
	c.String(&s.Expression)
	c.Bool(&s.Masking)
}

// stepPrefix begins a Source.Step in the place of Source.Detail. Earlier releases decode it as a detail, which they
// ignore unless the kinds include Other.
const stepPrefix = "step "

func codeDetailOrStep(c *codec.Coder, s *Source) {
	text, hasRoom := s.Detail, s.Kinds&Other == 0
	if hasRoom && s.Step > 0 {
		text = stepPrefix + strconv.Itoa(int(s.Step))
	}
	c.String(&text)
	if !c.Decoding() {
		return
	}
	s.Detail = text
	if number, ok := strings.CutPrefix(text, stepPrefix); ok && hasRoom {
		if step, err := strconv.ParseUint(number, 10, 16); err == nil {
			s.Detail, s.Step = "", uint16(step)
		}
	}
}

func codeTargets(c *codec.Coder, t *[]Target) {
	codec.List(c, t, len(ID{}), func(c *codec.Coder, t *Target) {
		CodeID(c, &t.ID)
		codec.Small(c, &t.Kinds)
		c.Bool(&t.Coarse)
	})
}

// hash64 identifies a content by its binary form.
func hash64(b []byte) uint64 {
	sum := sha256.Sum256(b)
	return binary.BigEndian.Uint64(sum[:8])
}
