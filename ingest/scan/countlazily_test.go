package scan

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/google/go-cmp/cmp"

	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/ingest/task"
)

func TestLazyTablesCountTheSame(t *testing.T) {
	const namespace = "postgres://db:5432"
	r := rand.New(rand.NewPCG(1, 66))
	name := func() string { return fmt.Sprint("db.s.t", r.IntN(40)) }
	var lazy, eager []ingest.Item
	for i := range 30 {
		table := metadata.DataStore{Ref: metadata.Ref{Namespace: namespace, Name: name()}, Partial: r.IntN(4) == 0}
		table.Columns = []metadata.Column{{Name: "a"}, {Name: "b"}}[:r.IntN(3)]
		job := task.Task{Namespace: "n", ID: fmt.Sprint(i), Database: task.Database{Namespace: namespace}}
		job.SQL = fmt.Sprintf("create view %s as select * from %s", name(), name())
		for _, body := range [][]byte{table.Message(), job.Message()} {
			lazy = append(lazy, ingest.Item{Body: body})
			eager = append(eager, ingest.Item{Body: append([]byte(" "), body...)})
		}
	}
	got, err := Count(t.Context(), lazy, Options{Name: "n"})
	want, _ := Count(t.Context(), eager, Options{Name: "n"})
	if diff := cmp.Diff(want, got); err != nil || diff != "" || got.Traced == 0 {
		t.Error(got, err, diff)
	}
}
