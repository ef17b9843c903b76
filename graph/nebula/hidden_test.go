package nebula

import (
	"fmt"
	"testing"
)

func testKey(n byte) rowKey {
	return rowKey{table: contributorsTable, src: hashID('x', []byte{n}), dst: hashID('y', []byte{n}), rank: -int64(n)}
}

// visibleTo lists the ordinals up to maxOrdinal whose snapshots see a row that batch opened has written.
func (c *hiddenRows) visibleTo(k rowKey, opened, maxOrdinal uint64) string {
	var in []uint64
	for v := range maxOrdinal + 1 {
		c.visible(v, func(visible func(*rowKey, uint64) bool) {
			if visible(&k, opened) {
				in = append(in, v)
			}
		})
	}
	return fmt.Sprint(in)
}

func TestHiddenRowVisibility(t *testing.T) {
	c := newHiddenRows()
	k := testKey(1)
	check := func(opened uint64, want string) {
		t.Helper()
		if got := c.visibleTo(k, opened, 8); got != want {
			t.Errorf("row written by batch %d is visible to %s, want %s", opened, got, want)
		}
	}
	check(0, "[0 1 2 3 4 5 6 7 8]")
	check(3, "[3 4 5 6 7 8]")
	c.acquire(2)
	c.commit(&writePlan{ordinal: 4, hides: []rowKey{k}})
	check(1, "[1 2 3]")
	if got := c.deletable(c.oldest(), 10, func(rowKey) bool { return false }); len(got) > 0 {
		t.Errorf("%d rows are deletable although a snapshot sees them", len(got))
	}
	c.commit(&writePlan{ordinal: 6, unhides: []rowKey{k}})
	check(1, "[1 2 3 6 7 8]")
	c.commit(&writePlan{ordinal: 7, hides: []rowKey{k}})
	check(1, "[1 2 3 6]")
	c.release(2)
	c.acquire(7)
	if got := c.deletable(c.oldest(), 10, func(rowKey) bool { return false }); len(got) != 1 || got[0] != k {
		t.Errorf("deletable: %v", got)
	}
	if got := c.deletable(c.oldest(), 10, func(got rowKey) bool { return got == k }); len(got) > 0 {
		t.Errorf("a row that the batch writes is deletable: %v", got)
	}
	// Answers that were read before the deletion still have the row.
	c.commit(&writePlan{ordinal: 8, deletes: []rowKey{k}})
	check(1, "[1 2 3 6]")
	c.release(7)
	c.acquire(8)
	c.commit(&writePlan{ordinal: 9})
	if len(c.rows) > 0 {
		t.Errorf("%d entries are left for rows that no snapshot sees", len(c.rows))
	}
}

func TestPlanWritesHiddenRow(t *testing.T) {
	k := testKey(2)
	for _, test := range []struct {
		name   string
		plan   writePlan
		oldest uint64
		puts   int
	}{
		{"hidden, and an older snapshot sees it", writePlan{ordinal: 5, hides: []rowKey{k}}, 4, 0},
		{"hidden, and no snapshot is older", writePlan{ordinal: 5, hides: []rowKey{k}}, 5, 1},
		{"stray that may not exist", writePlan{ordinal: 5, strays: []rowKey{k}}, 4, 1},
	} {
		e := &engine{opts: &Options{}, pool: &pool{}, hidden: newHiddenRows(), pending: map[rowKey]struct{}{}}
		e.hidden.commit(&test.plan)
		e.hidden.acquire(test.oldest)
		b := newBatch(0)
		b.add(k, nil, text("x"))
		e.planWrites(6, b)
		if len(e.plan.inserts) != test.puts || len(e.plan.unhides) != 1 {
			t.Errorf("%s: %d rows written, %d unhidden; want %d and 1", test.name, len(e.plan.inserts),
				len(e.plan.unhides), test.puts)
		}
	}
}

func TestRowKeyRoundTrip(t *testing.T) {
	for n := range byte(40) {
		k := testKey(n)
		k.table = n % uint8(len(tables))
		got, err := parseRowKey(k.append(nil))
		if err != nil || got != k {
			t.Errorf("%+v is decoded as %+v: %v", k, got, err)
		}
	}
	for _, bad := range [][]byte{nil, make([]byte, rowKeyLen-1),
		append([]byte{byte(len(tables))}, make([]byte, rowKeyLen-1)...)} {
		if _, err := parseRowKey(bad); err == nil {
			t.Errorf("% x is accepted as a key", bad)
		}
	}
}
