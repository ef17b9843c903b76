package region

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
)

// overwriteRecord damages a record in the store of a node that has stopped.
func overwriteRecord(t *testing.T, fs vfs.FS, k graph.Key) {
	db, err := pebble.Open("data/graph", &pebble.Options{FS: fs})
	if err == nil {
		key := slices.Concat([]byte("c"), k.Subject[:], []byte(k.Origin))
		err = errors.Join(db.Set(key, []byte("damaged"), nil), db.Flush(), db.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
}

func TestDamagedRecordHoldsUpNoOtherJob(t *testing.T) {
	const jobs, day = 20, 24 * 60
	r := start(t, vfs.NewMem(), "data", Options{})
	intact := job("damaged", 0, "s", "u")
	intact.Origin = "atlas"
	deltas := []graph.Delta{job("damaged", 0, "s", "u"), intact}
	for i := range 3 * jobs {
		deltas = append(deltas, job(fmt.Sprint("j", i%jobs), i/jobs*day, "s", fmt.Sprint("t", i%jobs)))
	}
	r.append(deltas...)
	r.settle()
	r.stop()

	// Without a checkpoint, as after an upgrade, all records are examined.
	r = start(t, r.fs, r.dir, Options{})
	if err := r.log.SetMeta("settled", []byte("{}")); err != nil {
		t.Fatal(err)
	}
	r.stop()
	overwriteRecord(t, r.fs, deltas[0].Key())
	r = start(t, r.fs, r.dir, reconciling())
	for i := range 20 {
		r.append(job("daily", i*day, "s", "v"))
	}
	r.settle()

	dormant := 0
	for record, err := range r.store.Contributions(t.Context(), graph.Key{}) {
		if err != nil {
			t.Fatal(err)
		}
		if record.Activity == graph.Dormant {
			dormant++
		}
	}
	if dormant != jobs {
		t.Errorf("%d of %d jobs are dormant", dormant, jobs)
	}
}
