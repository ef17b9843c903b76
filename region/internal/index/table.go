package index

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
)

// A Table is an Index with a value for some records. V is saved as JSON.
type Table[V any] struct {
	valueOf func(*plan.Record) (V, bool)
	built   *Request

	mu   sync.Mutex // guards rows
	rows map[rowKey]V
}

// A Row is the value of one record. A subject has a record for each origin.
type Row[V any] struct {
	Subject graph.ID
	Value   V
}

// NewTable adds a table to a runner; see [Runner.Add]. valueOf returns false for the records that are to have no row.
// It is called for every event, and the record of a long history has only its newest runs.
func NewTable[V any](r *Runner, name string, version int, valueOf func(*plan.Record) (V, bool)) *Table[V] {
	t := &Table[V]{valueOf: valueOf, rows: map[rowKey]V{}}
	t.built = r.Add(name, version, t)
	return t
}

// Rows waits until the table is complete, and returns its rows in any order.
func (t *Table[V]) Rows(ctx context.Context) ([]Row[V], error) {
	if err := t.built.Wait(ctx); err != nil {
		return nil, err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	rows := make([]Row[V], 0, len(t.rows))
	for key, value := range t.rows {
		rows = append(rows, Row[V]{graph.ID(key[:]), value})
	}
	return rows, nil
}

// Apply implements Index.
func (t *Table[V]) Apply(b *plan.Batch) {
	for i := range b.Refreshes {
		if r := &b.Refreshes[i]; r.Record != nil {
			t.Rebuild(r.Key, r.Record)
		}
	}
}

// Rebuild implements Index.
func (t *Table[V]) Rebuild(key graph.Key, r *plan.Record) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !isRemoved(r) {
		if value, ok := t.valueOf(r); ok {
			t.rows[rowKeyOf(key)] = value
			return
		}
	}
	if len(t.rows) > 0 {
		delete(t.rows, rowKeyOf(key))
	}
}

// Save implements Index.
func (t *Table[V]) Save() ([]byte, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return json.Marshal(t.rows)
}

// Load implements Index.
func (t *Table[V]) Load(saved []byte) error {
	err := json.Unmarshal(saved, &t.rows)
	if err != nil || t.rows == nil {
		t.rows = map[rowKey]V{}
	}
	return err
}

// A rowKey is a subject followed by a hash of the origin. The origin itself may be long, or have a secret.
type rowKey [len(graph.ID{}) + 8]byte

func rowKeyOf(key graph.Key) (k rowKey) {
	origin := sha256.Sum256([]byte(key.Origin))
	n := copy(k[:], key.Subject[:])
	copy(k[n:], origin[:])
	return k
}

func (k rowKey) MarshalText() ([]byte, error) {
	return base64.RawURLEncoding.AppendEncode(nil, k[:]), nil
}

func (k *rowKey) UnmarshalText(text []byte) error {
	decoded, err := base64.RawURLEncoding.AppendDecode(nil, text)
	if err != nil || len(decoded) != len(k) {
		return errors.New("not the key of a row")
	}
	*k = rowKey(decoded)
	return nil
}
