// Package export turns an export archive of Apache Atlas into messages for package atlas.
//
// The entities of an archive refer to each other by GUID, in any order, and a message must stand alone. So the archive is first read
// into an index in a temporary folder, which keeps the memory independent of its size. The messages then follow: deleted data stores,
// the others, and each process together with its last execution and the lineage of its columns.
package export

import (
	"bufio"
	"context"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"

	"headwater/ingest/atlas"
	"headwater/internal/budget"
)

// A Receiver receives what an archive has. An error of either function ends the reading.
type Receiver struct {
	// Message is called with each message, which it may keep, and the name of the entry that it comes from.
	Message func(entry string, body []byte) error
	// Fault is called if the archive is cut or damaged, and for each entry that is not valid. The messages then are not all.
	Fault func(reason string) error
}

// The entries of an archive that are no entities. Atlas writes the order of the entities in every export but one for a migration,
// which has all entities in one entry.
const (
	orderEntry     = "atlas-export-order.json"
	infoEntry      = "atlas-export-info.json"
	typesEntry     = "atlas-typesdef.json"
	migrationEntry = "entities.json"
)

var lenient = json.JoinOptions(jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))

// Read reads an archive. It returns the errors of in, of the temporary folder, of the receiver and of ctx.
func Read(ctx context.Context, in io.Reader, to Receiver) (err error) {
	x, err := openIndex()
	if err != nil {
		return fmt.Errorf("read an export of Atlas: %w", err)
	}
	defer func() { err = errors.Join(err, x.close()) }()
	r, whole := reader{index: x, source: &recordingReader{in: in}}, true
	r.fault = func(reason string) error {
		whole = false
		return to.Fault(reason)
	}
	if err := r.readEntries(ctx); err != nil {
		return err
	}
	return x.messages(ctx, to, whole)
}

// A recordingReader keeps the error of its source, which is no fault of the archive.
type recordingReader struct {
	in  io.Reader
	err error
}

func (r *recordingReader) Read(p []byte) (int, error) {
	n, err := r.in.Read(p)
	if err != nil && err != io.EOF {
		r.err = err
	}
	return n, err
}

// A reader fills an index.
type reader struct {
	*index
	fault  func(reason string) error
	source *recordingReader
	// isExport is set once an entry has shown that the zip file comes from Atlas.
	isExport bool
}

func (r *reader) readEntries(ctx context.Context) error {
	z := zipReader{in: bufio.NewReader(r.source)}
	for entries := 0; ; entries++ {
		var last object // is added once the checksum is right
		var invalid error
		name, err := z.next(func(name string, content io.Reader) {
			last, invalid = r.readEntry(name, content)
		})
		if err == nil && last != nil {
			r.add(name, last)
		}
		switch failed := errors.Join(ctx.Err(), r.source.err, r.err); {
		case failed != nil:
			return failed
		case err == io.EOF:
			return r.checkWhole()
		case errors.Is(err, io.ErrUnexpectedEOF):
			return r.fault(fmt.Sprintf("the archive is cut after %d entries; only these are loaded, so export it again", entries))
		case err != nil:
			return r.fault(fmt.Sprintf("the archive is damaged at entry %d %.200q: %v; only those before are loaded", entries+1, name, err))
		case invalid != nil:
			if err := r.fault(fmt.Sprintf("entry %.200q of the archive: %v", name, invalid)); err != nil {
				return err
			}
		}
	}
}

// checkWhole reports the entities that the archive lists, but does not have.
func (r *reader) checkWhole() error {
	if !r.isExport && r.entities == 0 {
		return r.fault("the zip file is no export of Atlas: it has neither entities nor " + infoEntry)
	}
	n, first, err := r.missing()
	if err != nil || n == 0 {
		return err
	}
	return r.fault(fmt.Sprintf("the archive lacks %d of the entities that %s lists, such as %.80q", n, orderEntry, first))
}

// readEntry returns the entity in an entry, if it has one. Those of an entry with many go to the index at once.
func (r *reader) readEntry(name string, content io.Reader) (object, error) {
	base := path.Base(name)
	limited := &io.LimitedReader{R: content, N: atlas.MaxMessage}
	in := jsontext.NewDecoder(limited, lenient)
	var err error
	var entry object
	switch {
	case !strings.HasSuffix(base, ".json") || strings.HasPrefix(base, "._"): // the latter are macOS's attributes of files
	case base == infoEntry || base == typesEntry:
		r.isExport = true
	case base == orderEntry:
		err = eachElement(in, limited, r.expect)
	case base == migrationEntry:
		err = eachElement(in, limited, func(o object) {
			if mainEntity(o) != nil { // the last one is empty
				r.add(name, o)
			}
		})
	default:
		if err = decode(in, &entry); err == nil && mainEntity(entry) == nil {
			return nil, errors.New("it has no entity")
		}
	}
	_, exceeded := errors.AsType[*budget.Error](err)
	switch syntax, isSyntax := errors.AsType[*jsontext.SyntacticError](err); {
	case err == nil:
		return entry, nil
	case exceeded:
		return nil, fmt.Errorf("an entity %w", err)
	case limited.N <= 0:
		return nil, fmt.Errorf("an entity has more than %d MiB", atlas.MaxMessage>>20)
	case isSyntax:
		return nil, fmt.Errorf("it is not valid JSON at byte %d: %w", syntax.ByteOffset, syntax.Err)
	}
	return nil, errors.New("it does not have the JSON that Atlas writes")
}

// decode decodes the next value, unless that exceeds the limits of JSON.
func decode(in *jsontext.Decoder, into any) error {
	value, err := in.ReadValue()
	if err == nil {
		err = budget.JSON(value)
	}
	if err != nil {
		return err
	}
	return json.Unmarshal(value, into, lenient)
}

// eachElement calls f with the elements of an array. The limit of the decoder's source applies to each.
func eachElement[T any](in *jsontext.Decoder, limit *io.LimitedReader, f func(T)) error {
	if open, err := in.ReadToken(); err != nil || open.Kind() != '[' {
		return errors.Join(err, errors.New("no array"))
	}
	for in.PeekKind() != ']' {
		var v T
		if err := decode(in, &v); err != nil {
			return err
		}
		f(v)
		limit.N = atlas.MaxMessage
	}
	return nil
}
