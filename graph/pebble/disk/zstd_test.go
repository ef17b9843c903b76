package disk

import (
	"bytes"
	"encoding/hex"
	"log/slog"
	"math/rand/v2"
	"testing"

	"github.com/DataDog/zstd" // internal/purezstd
	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/sstable/block"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// Pebble panics if a block is not compressed into its buffer, which has the size that CompressBound returns.
func TestZstdCompressesWithinItsBound(t *testing.T) {
	noise := make([]byte, 1<<20)
	_, _ = rand.NewChaCha8([32]byte{}).Read(noise)
	codec := zstd.NewCtx()
	for _, level := range []int{1, 3, 7} {
		for _, plain := range [][]byte{nil, noise[:1], noise[:300], noise, bytes.Repeat(noise[:9], 5000)} {
			buffer := make([]byte, zstd.CompressBound(len(plain)))
			packed, err := codec.CompressLevel(buffer, plain, level)
			if err != nil || &packed[0] != &buffer[0] {
				t.Fatalf("level %d: %d bytes were not compressed into the buffer: %v", level, len(plain), err)
			}
			got := make([]byte, len(plain))
			if n, err := codec.DecompressInto(got, packed); err != nil || !bytes.Equal(got[:n], plain) {
				t.Errorf("level %d: %d bytes came back as %d others: %v", level, len(plain), n, err)
			}
		}
	}
}

func TestZstdReadsWhatTheLibraryInCWrote(t *testing.T) {
	const want = "lineage lineage lineage lineage lineage lineage"
	packed, _ := hex.DecodeString("28b52ffd0468750000406c696e6561676520010096970b1db9f5f8") // by zstd -19
	codec, got := zstd.NewCtx(), make([]byte, len(want))
	if n, err := codec.DecompressInto(got, packed); err != nil || string(got[:n]) != want {
		t.Errorf("got %q, %v", got[:n], err)
	}
	if _, err := codec.DecompressInto(got[:len(want)-1], packed); err == nil {
		t.Error("a buffer that is too short was accepted")
	}
	if _, err := codec.DecompressInto(got, packed[:len(packed)-1]); err == nil {
		t.Error("a truncated block was accepted")
	}
}

func TestTablesWithZstdCanBeRead(t *testing.T) {
	o := &pebble.Options{FS: vfs.NewMem()}
	o.Levels[0].Compression = func() *block.CompressionProfile { return block.ZstdCompression }
	db, err := Open("db", o, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	key, want := []byte("key"), bytes.Repeat([]byte("lineage "), 10_000)
	if err := db.Set(key, want, nil); err != nil {
		t.Fatal(err)
	}
	if err := db.Flush(); err != nil {
		t.Fatal(err)
	}
	if size := db.Metrics().Total().TablesSize; size == 0 || size > int64(len(want))/10 {
		t.Errorf("%d bytes take %d in tables", len(want), size)
	}
	got, closer, err := db.Get(key)
	if err != nil {
		t.Fatal(err)
	}
	defer closer.Close()
	if !bytes.Equal(got, want) {
		t.Error("the value has changed")
	}
}
