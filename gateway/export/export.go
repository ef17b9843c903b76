// Package export writes an export of a server (see package gateway/feed) to a directory of Parquet files. docs/reference/export.md
// describes the tables.
package export

import (
	"bufio"
	"encoding/json"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"headwater/gateway/feed"
)

// ManifestFile is the name of the manifest. It is written last, so a directory without it is incomplete.
const ManifestFile = "manifest.json"

// A Manifest describes an export.
type Manifest struct {
	// Format is the version of the tables. Columns may be added without changing it.
	Format int `json:"format"`
	// Time is when the export was requested.
	Time time.Time `json:"time"`
	// Since is the cursor after which the changes are, or empty if the export is whole.
	Since string `json:"since,omitempty"`
	// Cursor is where changes continue. A whole export with gaps has none.
	Cursor   string `json:"cursor,omitempty"`
	Complete bool   `json:"complete"`
	Gaps     []Gap  `json:"gaps"`
	// Doubts say what the graph itself may lack. Certain is set if the export is complete, and it is known that there are none.
	Certain bool    `json:"certain"`
	Doubts  []Doubt `json:"doubts"`
	// Rows has the number of rows by the name of the table.
	Rows map[string]int64 `json:"rows"`
}

// A Gap is a region that is missing in whole or in part.
type Gap struct {
	Region string `json:"region"`
	Reason string `json:"reason"`
}

// A Doubt is as in GraphQL. Files are paths, with a colon and the line if that is known.
type Doubt struct {
	Kind    string   `json:"kind"`
	Message string   `json:"message"`
	Remedy  string   `json:"remedy"`
	Files   []string `json:"files,omitempty"`
}

// Write writes the response of feed.ExportPath, which open returns, to a directory that is empty or does not exist. since is
// the cursor of the request. If Write returns an error, it has removed its files.
func Write(dir, since string, open func() (io.ReadCloser, error)) (m *Manifest, err error) {
	return WriteWithDoubts(dir, since, open, nil)
}

// WriteWithDoubts is like Write, and puts what doubts returns after the export into the manifest. If doubts is nil, the export is
// not certain.
func WriteWithDoubts(dir, since string, open func() (io.ReadCloser, error), doubts func() []Doubt) (m *Manifest, err error) {
	entries, err := os.ReadDir(dir)
	created := errors.Is(err, fs.ErrNotExist)
	if len(entries) > 0 {
		return nil, fmt.Errorf("%s is not empty; use a new folder for each export", dir)
	}
	if created {
		err = os.MkdirAll(dir, 0o777)
	}
	if err != nil {
		return nil, err
	}
	t := &tables{dir: dir}
	defer func() {
		if err == nil {
			return
		}
		if t.remove(); created {
			_ = os.Remove(dir) // the first error matters
		}
	}()
	if err := t.create(); err != nil {
		return nil, err
	}
	m = &Manifest{Format: 1, Time: time.Now().UTC().Truncate(time.Second), Since: since, Gaps: []Gap{}, Doubts: []Doubt{}}
	body, err := open()
	if err != nil {
		return nil, err
	}
	defer func() { _ = body.Close() }() // it was only read
	if err := m.read(body, t); err != nil {
		return nil, err
	}
	if m.Rows, err = t.close(); err != nil {
		return nil, err
	}
	m.Complete = len(m.Gaps) == 0
	if doubts != nil {
		m.Doubts = append(m.Doubts, doubts()...)
		m.Certain = m.Complete && len(m.Doubts) == 0
	}
	return m, m.write(t)
}

// maxEvent limits the size of an event, which has all columns of a node.
const maxEvent = 256 << 20

// read adds events to the tables and the manifest, up to the one that ends the export.
func (m *Manifest) read(body io.Reader, t *tables) error {
	lines := bufio.NewScanner(body)
	lines.Buffer(make([]byte, 0, 256<<10), maxEvent)
	for sequence := int64(1); lines.Scan(); sequence++ {
		var e feed.Event
		if err := jsonv2.Unmarshal(lines.Bytes(), &e); err != nil {
			if !lines.Scan() && (sequence > 1 || lines.Err() != nil) {
				break // the line was cut
			}
			return fmt.Errorf("line %d of the response is not an export event; is it a headwater server? %w", sequence, err)
		}
		switch e.Type {
		case feed.End:
			m.Cursor = e.Cursor
			return nil
		case feed.Reset, feed.Failed:
			return fmt.Errorf("the server ended the export: %s", e.Reason)
		case feed.Gap:
			m.Gaps = append(m.Gaps, Gap{e.Region, e.Reason})
		default:
			if err := t.add(&e, sequence); err != nil {
				return err
			}
		}
	}
	if err := lines.Err(); err != nil {
		return fmt.Errorf("the response ended before the export did: %w", err)
	}
	return errors.New("the response ended before the export did")
}

// write writes the manifest. It appears at once and whole.
func (m *Manifest) write(t *tables) error {
	b, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return err
	}
	f, err := t.createFile(ManifestFile + ".new")
	if err != nil {
		return err
	}
	_, err = f.Write(append(b, '\n'))
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	return os.Rename(f.Name(), filepath.Join(t.dir, ManifestFile))
}
