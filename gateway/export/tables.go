package export

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"time"

	"headwater/gateway/feed"
	"headwater/gateway/internal/parquetfile"
	"headwater/graph"
)

// The rows of the tables. Sequence is the position of the row's event in the export: of several rows for one ID, which an
// export of changes may have, the last counts.
//
// Optional fields are pointers.
type (
	nodeRow struct {
		ID          string     `parquet:"id"`
		Type        *string    `parquet:"type,optional,dict"`
		Region      *string    `parquet:"region,optional,dict"`
		Namespace   *string    `parquet:"namespace,optional,dict"`
		Name        *string    `parquet:"name,optional"`
		Kind        *string    `parquet:"kind,optional,dict"`
		Platform    *string    `parquet:"platform,optional,dict"`
		URL         *string    `parquet:"url,optional"`
		Description *string    `parquet:"description,optional"`
		Owners      []string   `parquet:"owners,list"`
		Tags        []tag      `parquet:"tags,list"`
		Aliases     []name     `parquet:"aliases,list"`
		Updated     *time.Time `parquet:"updated,optional,timestamp(microsecond)"`
		Deleted     *time.Time `parquet:"deleted,optional,timestamp(microsecond)"`
		Removed     bool       `parquet:"removed"`
		Sequence    int64      `parquet:"sequence,delta"`
	}
	columnRow struct {
		ID          string  `parquet:"id"`
		Node        string  `parquet:"node,dict"`
		Name        string  `parquet:"name,dict"`
		Path        string  `parquet:"path,dict"`
		Type        *string `parquet:"type,optional,dict"`
		Position    *int32  `parquet:"position,optional"`
		Description *string `parquet:"description,optional"`
		Tags        []tag   `parquet:"tags,list"`
		Sequence    int64   `parquet:"sequence,delta"`
	}
	flowRow struct {
		ID           string   `parquet:"id"`
		Layer        string   `parquet:"layer,dict"`
		FromNode     string   `parquet:"from_node,dict"`
		FromColumn   *string  `parquet:"from_column,optional,dict"`
		ToNode       string   `parquet:"to_node,dict"`
		ToColumn     *string  `parquet:"to_column,optional,dict"`
		Kinds        []string `parquet:"kinds,list"`
		Coarse       bool     `parquet:"coarse"`
		ByNode       string   `parquet:"by_node,dict"`
		Origin       string   `parquet:"origin,dict"`
		Region       string   `parquet:"region,dict"`
		Via          *string  `parquet:"via,optional,dict"`
		FromReported string   `parquet:"from_reported,dict"`
		ToReported   string   `parquet:"to_reported,dict"`
		ByReported   string   `parquet:"by_reported,dict"`
		Removed      bool     `parquet:"removed"`
		Sequence     int64    `parquet:"sequence,delta"`
	}
	aliasRow struct {
		Reported string `parquet:"reported"`
		Node     string `parquet:"node"`
		Sequence int64  `parquet:"sequence,delta"`
	}
	tag struct {
		Name  string  `parquet:"name"`
		Value *string `parquet:"value,optional"`
	}
	name struct {
		Region    *string `parquet:"region,optional"`
		Namespace string  `parquet:"namespace"`
		Name      string  `parquet:"name"`
	}
)

// tables are the files of an export that is being written.
type tables struct {
	dir     string
	files   []*os.File
	nodes   table[nodeRow]
	columns table[columnRow]
	flows   table[flowRow]
	aliases table[aliasRow]
}

func (t *tables) create() error {
	return errors.Join(t.nodes.create(t, "nodes"), t.columns.create(t, "columns"), t.flows.create(t, "flows"),
		t.aliases.create(t, "aliases"))
}

// createFile creates a file. It fails if the file exists, so two exports can't share a directory.
func (t *tables) createFile(name string) (*os.File, error) {
	f, err := os.OpenFile(filepath.Join(t.dir, name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err == nil {
		t.files = append(t.files, f)
	}
	return f, err
}

// close finishes the files and returns their numbers of rows.
func (t *tables) close() (map[string]int64, error) {
	rows := map[string]int64{}
	return rows, errors.Join(t.nodes.close(rows), t.columns.close(rows), t.flows.close(rows), t.aliases.close(rows))
}

// remove removes the files after an error, which matters more than its own.
func (t *tables) remove() {
	for _, f := range t.files {
		_ = f.Close()
		_ = os.Remove(f.Name())
	}
}

// add adds the rows of an event. Events of other types, such as those of a newer server, have none.
func (t *tables) add(e *feed.Event, sequence int64) error {
	switch {
	case e.Node != nil:
		return t.addNode(e.Node, e.Type == feed.NodeRemoved, sequence)
	case e.Alias != nil:
		return t.aliases.add(aliasRow{e.Alias.Reported.String(), e.Alias.Node.String(), sequence})
	case e.Flow != nil:
		f := e.Flow
		return t.flows.add(flowRow{
			ID: f.ID, Layer: f.Layer, FromNode: f.From.Node.String(), FromColumn: orNull(f.From.Column),
			ToNode: f.To.Node.String(), ToColumn: orNull(f.To.Column), Kinds: f.Kinds, Coarse: f.Coarse,
			ByNode: f.By.Node.String(), Origin: f.Origin, Region: e.Region, Via: orNull(f.Via),
			FromReported: f.From.Reported.String(), ToReported: f.To.Reported.String(), ByReported: f.By.Reported.String(),
			Removed: e.Type == feed.FlowRemoved, Sequence: sequence,
		})
	}
	return nil
}

func (t *tables) addNode(n *feed.Node, removed bool, sequence int64) error {
	row := nodeRow{
		ID: n.ID.String(), Type: orNull(n.Type), Region: orNull(n.Region), Namespace: orNull(n.Namespace), Name: orNull(n.Name.Name),
		Kind: orNull(n.Kind), Platform: orNull(n.Platform), URL: orNull(n.URL), Description: orNull(n.Description), Owners: n.Owners,
		Tags: newTags(n.Tags), Updated: orNull(n.Updated.UTC()), Deleted: orNull(n.Deleted.UTC()), Removed: removed, Sequence: sequence,
	}
	for _, a := range n.Aliases {
		row.Aliases = append(row.Aliases, name{orNull(a.Region), a.Namespace, a.Name})
	}
	for _, c := range n.Columns {
		if err := t.columns.add(columnRow{
			ID: graph.ID(n.ID).Column(c.Path).String(), Node: row.ID, Name: strings.ToLower(c.Path), Path: c.Path, Type: orNull(c.Type),
			Position: orNull(int32(c.Position)), Description: orNull(c.Description), Tags: newTags(c.Tags), Sequence: sequence,
		}); err != nil {
			return err
		}
	}
	return t.nodes.add(row)
}

func newTags(tags []feed.Tag) (rows []tag) {
	for _, t := range tags {
		rows = append(rows, tag{t.Name, orNull(t.Value)})
	}
	return rows
}

// orNull returns nil for the zero value.
func orNull[T comparable](v T) *T {
	var zero T
	if v == zero {
		return nil
	}
	return &v
}

// rowsPerGroup is the size of a row group, which the writer has in memory.
const rowsPerGroup = 128 << 10

// A table is one Parquet file.
type table[Row any] struct {
	name   string
	file   *os.File
	writer *parquetfile.Writer
	rows   int64
}

func (t *table[Row]) create(in *tables, name string) (err error) {
	if t.file, err = in.createFile(name + ".parquet"); err != nil {
		return err
	}
	t.name = name
	t.writer, err = parquetfile.NewWriter(t.file, reflect.TypeFor[Row](), rowsPerGroup)
	return err
}

func (t *table[Row]) add(row Row) error {
	t.rows++
	if err := t.writer.Write(row); err != nil {
		return fmt.Errorf("write the table %s: %w", t.name, err)
	}
	return nil
}

// close finishes the file, makes it durable, and adds its number of rows to rows.
func (t *table[Row]) close(rows map[string]int64) error {
	rows[t.name] = t.rows
	return errors.Join(t.writer.Close(), t.file.Sync(), t.file.Close())
}
