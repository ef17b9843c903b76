package nebula

import (
	"context"
	"strconv"
	"sync"

	"github.com/vesoft-inc/nebula-go/v3/nebula"
	"golang.org/x/sync/errgroup"

	"headwater/graph"
)

// statementBytes is the size of a text with its parameters from which on no row is added. That is a few thousand rows, beyond which
// a row gets no cheaper, so a large batch has enough texts to keep all graphds and storageds busy.
const statementBytes = 512 << 10

// A statement is a text of nGQL that writes rows, with its parameters $p0, $p1 …
type statement struct {
	Text   string
	Params [][]byte
}

// sendOnce sends statements in order until one fails. It repeats none.
func (p *pool) sendOnce(ctx context.Context, statements ...statement) error {
	for _, s := range statements {
		values := make(map[string]*nebula.Value, len(s.Params))
		for i, v := range s.Params {
			if v == nil {
				v = []byte{} // nil would mean no value
			}
			values["p"+strconv.Itoa(i)] = &nebula.Value{SVal: v}
		}
		if _, err := p.runOnce(ctx, true, s.Text, values); err != nil {
			return err
		}
	}
	return nil
}

// sendTogether sends statements that write different rows, several at a time. It repeats none, and begins none after a failure. It
// waits for all that it has begun, since one that is given up could still take effect. If any of them may, it returns that error.
func (p *pool) sendTogether(ctx context.Context, statements []statement) error {
	var (
		mu      sync.Mutex // guards failure
		failure error
		sending errgroup.Group
	)
	sending.SetLimit(max(1, p.opts.Sessions/2)) // the others are for readers
	for _, s := range statements {
		sending.Go(func() error {
			mu.Lock()
			failed := failure != nil
			mu.Unlock()
			if failed {
				return nil
			}
			err := p.sendOnce(ctx, s)
			mu.Lock()
			defer mu.Unlock()
			if err != nil && (failure == nil || uncertain(err) && !uncertain(failure)) {
				failure = err
			}
			return nil
		})
	}
	_ = sending.Wait() // the error is in failure
	return failure
}

// send sends statements in order, and repeats each as run does.
func (p *pool) send(ctx context.Context, statements ...statement) error {
	for _, s := range statements {
		if err := p.retry(ctx, func() error { return p.sendOnce(ctx, s) }); err != nil {
			return err
		}
	}
	return nil
}

// insertHeads and deleteHeads begin the statements for each of tables.
var insertHeads, deleteHeads = heads(tables)

func heads(tables []table) (inserts, deletes []string) {
	for i := range tables {
		inserts, deletes = append(inserts, tables[i].insertHead()), append(deletes, tables[i].deleteHead())
	}
	return inserts, deletes
}

// A statementWriter combines the writes of many rows into few large statements. The zero value is empty.
type statementWriter struct {
	complete []statement
	// The other fields belong to the text that is being written.
	text   []byte
	params [][]byte
	size   int    // bytes of params
	head   string // of its last row
}

// beginRow begins a row, which the caller appends to text. head begins the statement that writes such rows.
func (w *statementWriter) beginRow(head string) {
	if len(w.text)+w.size >= statementBytes {
		w.endText()
	}
	switch {
	case len(w.text) == 0:
		w.text = append(w.text, head...)
	case w.head != head:
		w.text = append(append(w.text, "; "...), head...)
	default:
		w.text = append(w.text, ',')
	}
	w.head = head
}

func (w *statementWriter) endText() {
	if len(w.text) > 0 {
		w.complete = append(w.complete, statement{string(w.text), w.params})
		w.text, w.params, w.size = w.text[:0], nil, 0
	}
}

// statements returns all that has been written.
func (w *statementWriter) statements() []statement {
	w.endText()
	return w.complete
}

// insertBlob writes a blob, whose content must not change until the statements are sent.
func (w *statementWriter) insertBlob(id graph.ID, content []byte) {
	w.beginRow(insertHeads[blobTable])
	w.text = append(appendVID(w.text, id), ":($p"...)
	w.text = append(appendInt(w.text, int64(len(w.params))), ')')
	w.params, w.size = append(w.params, content), w.size+len(content)
}

// delete deletes a row.
func (w *statementWriter) delete(k rowKey) {
	w.beginRow(deleteHeads[k.table])
	w.text = k.text(w.text)
}

// row writes a row whose key is given as text. Without values, it is one of a deletion.
func (w *statementWriter) row(head, key string, values ...value) {
	w.beginRow(head)
	w.text = append(w.text, key...)
	for i := range values {
		if i == 0 {
			w.text = append(w.text, ':', '(')
		}
		w.text = append(values[i].append(w.text), ',')
	}
	if len(values) > 0 {
		w.text[len(w.text)-1] = ')'
	}
}

// edgeText returns the key of an edge as statements name it.
func edgeText(from, to string, rank int64) string {
	return quote(from) + "->" + quote(to) + "@" + strconv.FormatInt(rank, 10)
}
