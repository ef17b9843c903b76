package parquetfile

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/parquet-go/parquet-go"
)

// A row has every kind of field.
type row struct {
	Text     string     `parquet:"text"`
	Word     *string    `parquet:"word,optional,dict"`
	Constant string     `parquet:"constant,dict"`
	Never    *string    `parquet:"never,optional,dict"`
	Words    []string   `parquet:"words,list"`
	Pairs    []pair     `parquet:"pairs,list"`
	Time     *time.Time `parquet:"time,optional,timestamp(microsecond)"`
	Small    *int32     `parquet:"small,optional"`
	Flag     bool       `parquet:"flag"`
	Sequence int64      `parquet:"sequence,delta"`
}

type pair struct {
	Name   string  `parquet:"name"`
	Value  *string `parquet:"value,optional"`
	Nested []int64 `parquet:"nested,list"`
}

func maybe[T any](r *rand.Rand, v T) *T {
	if r.IntN(3) == 0 {
		return nil
	}
	return &v
}

// randomRows returns rows in which empty lists are not nil, as the reader returns them.
func randomRows(n int) []row {
	r, rows := rand.New(rand.NewPCG(1, uint64(n))), make([]row, n)
	word := func() string { return strings.Repeat("é", r.IntN(40)) }
	for i := range rows {
		rows[i] = row{
			Text: fmt.Sprint(i, word()), Word: maybe(r, word()), Constant: "c", Words: []string{}, Pairs: []pair{},
			Time: maybe(r, time.UnixMicro(r.Int64N(2e15)).UTC()), Small: maybe(r, r.Int32N(200)-100),
			Flag: r.IntN(2) == 0, Sequence: int64(3*i - 5),
		}
		for range r.IntN(3) {
			rows[i].Words = append(rows[i].Words, word())
		}
		for range r.IntN(3) {
			rows[i].Pairs = append(rows[i].Pairs, pair{word(), maybe(r, word()), []int64{r.Int64(), -1}[:r.IntN(3)]})
		}
	}
	return rows
}

func write(t *testing.T, rows []row, rowsPerGroup int) *bytes.Reader {
	t.Helper()
	var file bytes.Buffer
	w, err := NewWriter(&file, reflect.TypeFor[row](), rowsPerGroup)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range rows {
		if err := w.Write(r); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return bytes.NewReader(file.Bytes())
}

func TestAnotherReaderGetsTheRows(t *testing.T) {
	for _, c := range []struct {
		name                       string
		rows, rowsPerGroup, groups int
	}{
		{"no rows", 0, 10, 0},
		{"one row", 1, 10, 1},
		{"full groups", 30, 10, 3},
		{"several pages in a group", 20_001, 15_000, 2},
	} {
		t.Run(c.name, func(t *testing.T) {
			want := randomRows(c.rows)
			data := write(t, want, c.rowsPerGroup)
			file, err := parquet.OpenFile(data, data.Size())
			if err != nil {
				t.Fatal(err)
			}
			if got, want := file.Schema().String(), parquet.SchemaOf(row{}).String(); got != want {
				t.Errorf("got the schema %s\nwant %s", got, want)
			}
			got, err := parquet.Read[row](data, data.Size())
			if err != nil || len(got) != c.rows || len(file.RowGroups()) != c.groups {
				t.Fatalf("%d rows in %d groups, %v", len(got), len(file.RowGroups()), err)
			}
			for i := range got {
				if !reflect.DeepEqual(got[i], want[i]) {
					t.Fatalf("row %d: got %+v\nwant %+v", i, got[i], want[i])
				}
			}
		})
	}
}

func TestStatisticsAreThoseOfEachGroup(t *testing.T) {
	long := strings.Repeat("x", maxBound+1)
	data := write(t, []row{
		{Text: "é", Small: new(int32(2)), Sequence: 5},
		{Text: "b", Small: new(int32(-3)), Sequence: -1, Flag: true},
		{Text: long, Sequence: 9},
	}, 2)
	file, err := parquet.OpenFile(data, data.Size())
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{
		"text":     "b..é, 0 null; none, 0 null; ",
		"small":    "-3..2, 0 null; none, 1 null; ",
		"flag":     "false..true, 0 null; false..false, 0 null; ",
		"sequence": "-1..5, 0 null; 9..9, 0 null; ",
	} {
		leaf, _ := file.Schema().Lookup(name)
		got := ""
		for _, group := range file.RowGroups() {
			chunk, bounds := group.ColumnChunks()[leaf.ColumnIndex].(*parquet.FileColumnChunk), "none"
			if low, high, ok := chunk.Bounds(); ok {
				bounds = fmt.Sprintf("%v..%v", low, high)
			}
			got += fmt.Sprintf("%s, %d null; ", bounds, chunk.NullCount())
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}

func TestUnsupportedRowsAreRefused(t *testing.T) {
	for want, sample := range map[string]any{
		"rows must be structs":   1,
		"have a name in the tag": struct{ A string }{},
		"a float64 with the options": struct {
			A float64 `parquet:"a"`
		}{},
		"a *string with the options": struct {
			A *string `parquet:"a"`
		}{},
		`a string with the options "delta"`: struct {
			A string `parquet:"a,delta"`
		}{},
	} {
		_, err := NewWriter(new(bytes.Buffer), reflect.TypeOf(sample), 1)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

var errFull = errors.New("the disk is full")

type fullDisk struct{}

func (fullDisk) Write([]byte) (int, error) { return 0, errFull }

func TestErrorsAreReturned(t *testing.T) {
	w, err := NewWriter(fullDisk{}, reflect.TypeFor[row](), 10)
	if err != nil {
		t.Fatal(err)
	}
	if err := w.Write(pair{}); err == nil {
		t.Error("a row of another type was accepted")
	}
	if err := errors.Join(w.Write(row{}), w.Close()); !errors.Is(err, errFull) {
		t.Errorf("got %v", err)
	}
}
