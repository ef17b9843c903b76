package nebula

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/plan"
)

// Layout 1 has the rows of layout 2 under other names, a claim instead of the progress, and neither journal nor model. Tags and
// edge types cannot be renamed, so a migration is a dump and an import within the space:
//
//  1. The claim gets another layout, so that earlier versions no longer write.
//  2. The graph is imported into today's tables, with a second directory. An import continues where it was interrupted.
//  3. The directories change places.
//  4. The old tables are dropped, and then the old directory.
const (
	firstLayout     = graph.FormatVersion<<8 | 1
	migratingSuffix = ".migrating"
	migratedSuffix  = ".layout1"
	// claimVertex has the tag claim.
	claimVertex = "headwater"
)

// firstTables are the tables of layout 1, in the order of tables.
var firstTables = func() []table {
	names := []string{"claim", "node", "blob", "table_flow", "column_flow", "use_flow", "control_flow", "says", "named", "speaks",
		"wrote", "seen", "slice"}
	renamed := strings.NewReplacer("contribution", "sayer", "batch", "opened", "precedence", "place", "observed_at", "seen_at")
	first := make([]table, len(names))
	for i, name := range names {
		first[i] = table{name, tables[i].edge, slices.Clone(tables[i].columns)}
		for j := range first[i].columns {
			first[i].columns[j].name = renamed.Replace(first[i].columns[j].name)
		}
	}
	first[0] = table{"claim", false, []column{{"folder", "string"}, {"region", "string"}, {"layout", "int64"}, {"ordinal", "int64"}}}
	return first
}()

// migrate migrates a space of layout 1 and its directory, or continues to. It does nothing to others.
func migrate(ctx context.Context, dir string, o Options) error {
	p, err := dial(ctx, &o)
	if err != nil {
		return err
	}
	defer p.close()
	files := o.Local.FS
	if files == nil {
		files = vfs.Default
	}
	exists := func(name string) bool {
		_, err := files.Stat(name)
		return err == nil
	}
	if !exists(dir + migratedSuffix) {
		// Any other error is found again, and explained, when the schema is checked.
		if _, err := p.run(ctx, fmt.Sprintf(describeTable, "TAG", firstTables[0].name), nil); errors.Is(err, graph.ErrUnavailable) {
			return err
		} else if err != nil {
			return nil
		}
		if !o.Init {
			return fmt.Errorf("space %s has the layout of an earlier version; start once with --init, which migrates it", o.Space)
		}
		if err := copyFirstLayout(ctx, dir, o); err != nil {
			return fmt.Errorf("migrate space %s, which continues at the next start: %w", o.Space, err)
		}
		if err := files.Rename(dir, dir+migratedSuffix); err != nil {
			return err
		}
	}
	if exists(dir + migratingSuffix) {
		if err := files.Rename(dir+migratingSuffix, dir); err != nil {
			return err
		}
	}
	// The directories must have changed places for good before the old rows are dropped.
	parent, err := files.OpenDir(files.PathDir(dir))
	if err != nil {
		return err
	}
	if err := errors.Join(parent.Sync(), parent.Close()); err != nil {
		return err
	}
	for _, t := range slices.Backward(firstTables) {
		if _, err := p.run(ctx, fmt.Sprintf(dropTable, t.kind(), t.name), nil); err != nil {
			return fmt.Errorf("drop the tables of the earlier layout: %w", err)
		}
	}
	o.Log.Info("migrated the space in NebulaGraph", "region", o.Region, "space", o.Space)
	return files.RemoveAll(dir + migratedSuffix)
}

// copyFirstLayout imports the graph of layout 1 into today's tables.
func copyFirstLayout(ctx context.Context, dir string, o Options) (err error) {
	p, err := dial(ctx, &o)
	if err != nil {
		return err
	}
	o.OnDisk = true
	first := &firstEngine{e: newEngine(p, firstTables)}
	from, err := pebble.OpenContext(ctx, dir, o.local(first))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, from.Close()) }()
	o.Log.Info("migrating the space in NebulaGraph, which takes as long as loading the graph", "region", o.Region, "space", o.Space)
	o.Local.Import, o.TakeOver = true, false
	to, err := open(ctx, dir+migratingSuffix, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, to.Close()) }()
	if err := first.lock(ctx); err != nil {
		return err
	}
	dump, err := from.Dump()
	if err != nil {
		return err
	}
	return errors.Join(to.Import(ctx, fmt.Sprint(first.storeID, "@", first.e.last), dump.Mark(), dump.Chunks(ctx)), dump.Close())
}

// A firstEngine reads a space of layout 1.
type firstEngine struct {
	e       *engine
	storeID string
}

// Open implements pebble.RemoteStore.
func (f *firstEngine) Open(ctx context.Context, storeID string, last uint64, entries iter.Seq2[pebble.LocalEntry, error]) error {
	f.storeID = storeID
	if err := f.e.load(last, entries); err != nil {
		return err
	}
	rs, err := f.e.pool.run(ctx, firstTables[0].probe([]string{claimVertex}), nil)
	if err != nil {
		return err
	}
	if len(rs.GetRows()) == 0 {
		if last == 0 {
			return nil // it was never used
		}
		return errors.New("the space is empty, but the region's directory is not")
	}
	v := rs.GetRows()[0].Values[1:]
	folder, region, layout, ordinal := string(v[0].GetSVal()), string(v[1].GetSVal()), v[2].GetIVal(), uint64(v[3].GetIVal())
	switch {
	case region != f.e.opts.Region:
		return fmt.Errorf("the space belongs to region %q, not %q", region, f.e.opts.Region)
	case layout != firstLayout && layout != unpackedLayout && layout != rowLayout:
		return fmt.Errorf("the space has layout %d; this headwater reads %d", layout, rowLayout)
	case folder != storeID:
		return errors.New("the space belongs to another directory, without which its layout cannot be migrated")
	case ordinal < last || ordinal > last+uint64(min(f.e.pendingEntries, 1)): // one more may have been begun
		return fmt.Errorf("the space has batch %d, the region's directory batch %d: restore both from the same time", ordinal, last)
	}
	return nil
}

// lock makes earlier versions refuse the space.
func (f *firstEngine) lock(ctx context.Context) error {
	var w statementWriter
	w.row(firstTables[0].insertHead(), quote(claimVertex), text(f.storeID), text(f.e.opts.Region), number(rowLayout), number(int64(f.e.last)))
	return f.e.pool.send(ctx, w.statements()...)
}

var errReadOnly = errors.New("a space of layout 1 can only be read")

// ReadOnly keeps the store from converting the rows in place.
func (f *firstEngine) ReadOnly() {}

// The methods below implement pebble.RemoteStore.

func (f *firstEngine) Prepare(context.Context, uint64, *plan.Batch, *pebble.BatchInfo) ([]pebble.LocalEntry, error) {
	return nil, errReadOnly
}

func (f *firstEngine) Write(context.Context) ([]pebble.LocalEntry, error) { return nil, errReadOnly }
func (f *firstEngine) Committed()                                         {}
func (f *firstEngine) Snapshot() pebble.RemoteSnapshot                    { return f.e.Snapshot() }
func (f *firstEngine) Close() error                                       { return f.e.Close() }
