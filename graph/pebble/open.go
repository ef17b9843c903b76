package pebble

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/bloom"
	"github.com/cockroachdb/pebble/v2/sstable/block"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/dgraph-io/ristretto/v2"

	"headwater/graph/pebble/disk"
	"headwater/internal/memory"
)

// Options configure a store. Region is required; all other fields have defaults.
type Options struct {
	// Region is the region whose graph this is. A directory belongs to one region.
	Region string
	// CacheBytes is the size of the block cache. Default: 256 MiB.
	CacheBytes int64
	// MemTableBytes is the size of one memtable. Default: 64 MiB.
	MemTableBytes uint64
	// FactsBytes is the size of the cache of nodes' facts. Default: 128 MiB.
	FactsBytes int64
	// OnDisk disables the topology in memory: flows are read from disk.
	OnDisk bool
	// KeepChanges is the number of revisions for which the changed nodes are kept (see Changes). Default: 1,000,000.
	KeepChanges uint64
	// FS is the file system. Default: that of the operating system.
	FS  vfs.FS
	Log *slog.Logger
	// Remote keeps the large rows if it is not nil. The directory then has a write-ahead log, and a batch is durable
	// when it has been applied.
	Remote RemoteStore
	// CopyBytes limits the local copies of remote names and facts. With a limit, only names that are read get one. Default:
	// no limit.
	CopyBytes int64
	// TopologyBytes limits the memory of the topology; a larger graph is read from its rows. Default: no limit.
	TopologyBytes int64
	// Import opens the store for Store.Import, which may have been interrupted before. It implies OnDisk.
	Import bool
}

func (o *Options) defaults() {
	if o.CacheBytes == 0 {
		o.CacheBytes = memory.Blocks.Bytes()
	}
	if o.MemTableBytes == 0 {
		o.MemTableBytes = uint64(memory.Blocks.Bytes() / 4)
	}
	if o.FactsBytes == 0 {
		o.FactsBytes = memory.Facts.Bytes()
	}
	if o.KeepChanges == 0 {
		o.KeepChanges = 1_000_000
	}
	o.OnDisk = o.OnDisk || o.Import
	if o.FS == nil {
		o.FS = vfs.Default
	}
	if o.Log == nil {
		o.Log = slog.Default()
	}
}

// Open opens the store in a directory, or creates it.
func Open(dir string, o Options) (*Store, error) {
	return OpenContext(context.Background(), dir, o)
}

// OpenContext is Open with a context for reading the flows into memory. The store closes Options.Remote, also if
// opening fails.
func OpenContext(ctx context.Context, dir string, o Options) (*Store, error) {
	return open(ctx, dir, o, conversionPace{stepNames: usualStepNames})
}

func open(ctx context.Context, dir string, o Options, pace conversionPace) (s *Store, err error) {
	if o.Remote != nil {
		defer func() {
			if err != nil {
				err = errors.Join(err, o.Remote.Close())
			}
		}()
	}
	o.defaults()
	if o.Region == "" {
		return nil, errors.New("open graph store: Options.Region is empty")
	}
	db, err := disk.Open(dir, pebbleOptions(&o), o.Log)
	if err != nil {
		return nil, fmt.Errorf("open graph store in %s: %w", dir, err)
	}
	s = &Store{db: db, dir: dir, opts: o, pace: pace, rebuilds: rand.Uint64()}
	s.exists.isRemote = o.Remote != nil
	s.applier = newApplier(db, &s.exists)
	if err := s.claimDir(dir); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	if o.Remote != nil {
		err = s.attachRemote(ctx)
	}
	if err = cmp.Or(err, s.checkImport(), s.loadFormat()); err != nil {
		return nil, errors.Join(fmt.Errorf("open graph store in %s: %w", dir, err), db.Close())
	}
	filterLoaded := make(chan error, 1)
	go func() { filterLoaded <- s.exists.load(db) }() // runs while the flows are read
	if err := errors.Join(s.openFlows(ctx), <-filterLoaded, s.loadNestedPaths()); err != nil {
		return nil, errors.Join(fmt.Errorf("open graph store in %s: %w", dir, err), db.Close())
	}
	s.factsCache, err = ristretto.NewCache(&ristretto.Config[uint64, cachedValue]{
		NumCounters: max(1024, o.FactsBytes/512), MaxCost: o.FactsBytes, BufferItems: 64, IgnoreInternalCost: true,
	})
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	if err := s.publish(); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	s.startBackground()
	return s, nil
}

// startBackground starts the work that Close ends.
func (s *Store) startBackground() {
	ctx, stop := context.WithCancel(context.Background())
	s.stop = stop
	if j, ok := s.opts.Remote.(Journal); ok {
		s.background.Go(func() { j.Run(ctx, s) })
	}
	_, isReadOnly := s.opts.Remote.(interface{ ReadOnly() })
	if s.unpacked != nil && !isReadOnly && !s.pace.isHeld {
		s.background.Go(func() { s.convert(ctx) })
	}
}

// openFlows opens the remote store, if there is one, and loads the topology.
func (s *Store) openFlows(ctx context.Context) error {
	if s.opts.Remote != nil {
		if err := s.openRemote(ctx); err != nil {
			return err
		}
	}
	if s.opts.OnDisk {
		return nil
	}
	return s.loadTopology(ctx)
}

func pebbleOptions(o *Options) *pebble.Options {
	p := &pebble.Options{
		CacheSize:    o.CacheBytes,
		MemTableSize: o.MemTableBytes,
		FS:           o.FS,
		DisableWAL:   o.Remote == nil,
		Merger:       merger,
	}
	for i := range p.Levels {
		p.Levels[i].FilterPolicy = bloom.FilterPolicy(10)
		p.Levels[i].Compression = func() *block.CompressionProfile { return block.FastestCompression }
	}
	// Many small rows are written. New data is merged into the rest in large pieces, so that it is rewritten seldom.
	p.MemTableStopWritesThreshold = 4
	p.L0CompactionThreshold, p.L0StopWritesThreshold = 12, 24
	p.LBaseMaxBytes = 8 * int64(o.MemTableBytes)
	// Otherwise a large compaction, which can take minutes, keeps new data from being merged until writes stall.
	p.CompactionConcurrencyRange = func() (lower, upper int) { return 1, 3 }
	return p
}

// claimDir checks that the directory has this region's graph in a known format, or initialises an empty one.
func (s *Store) claimDir(dir string) error {
	format, err := s.get(metaFormat)
	if err != nil {
		return err
	}
	if s.opts.Remote == nil {
		if id, err := s.get(metaStoreID); err != nil || id != nil || s.isMarked() {
			return errors.Join(err,
				fmt.Errorf("graph store in %s has its large rows in NebulaGraph: open it with --store nebula://…", dir))
		}
	}
	if format == nil {
		b := s.db.NewBatch()
		s.setIdentity(b)
		if err := b.Commit(pebble.NoSync); err != nil {
			return err
		}
		return s.flush()
	}
	if v := string(format); v != packedFormat && v != unpackedFormat && v != archiveFormat {
		return fmt.Errorf("graph store in %s has format version %s; this headwater reads version %s", dir, v, packedFormat)
	}
	region, err := s.get(metaRegion)
	if err != nil {
		return err
	}
	if string(region) != s.opts.Region {
		return fmt.Errorf("graph store in %s belongs to region %q, not %q", dir, region, s.opts.Region)
	}
	s.mark, err = readMark(s.db)
	return err
}

// setIdentity writes the format of a directory without any batch, and the region.
func (s *Store) setIdentity(b *pebble.Batch) {
	set(b, metaFormat, []byte(unpackedFormat))
	set(b, metaRegion, []byte(s.opts.Region))
}
