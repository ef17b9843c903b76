package arrival

import (
	"testing"
	"time"

	"headwater/internal/cluster/undo"
	"headwater/internal/testkit/statetest"
)

func TestMessagesAreClassifiedByTheirCopies(t *testing.T) {
	ann, bob, pull := undo.Sender{Client: "token ann"}, undo.Sender{Client: "token bob"}, undo.Sender{Source: "dw"}
	state, now := statetest.Map{}, int64(0)
	var mark []byte
	send := func(s undo.Sender, want Kind) {
		t.Helper()
		now++
		var got Kind
		got, mark = (&Txn{State: state, Sender: s, Time: now}).Note(mark, "querylog", "db")
		if got != want {
			t.Errorf("%v at %d: got %d, want %d", s, now, got, want)
		}
	}
	retract := func(q undo.Retraction) {
		now++
		q.From, q.Until = time.Unix(0, 0), time.Unix(0, now)
		if err := RecordRetraction(state, &q, now); err != nil {
			t.Fatal(err)
		}
	}

	send(ann, New)
	send(bob, Seconded)
	send(pull, Seconded)
	retract(undo.Retraction{Token: "ann", Namespace: "other"})
	retract(undo.Retraction{Source: "dw"})
	send(ann, Repeated)
	send(pull, Repeated)
	retract(undo.Retraction{Token: "ann"})
	send(ann, Resent)
	send(ann, Repeated)
	send(bob, Repeated)

	mark = []byte{1} // as earlier releases have stored it
	send(bob, Repeated)
	send(ann, Resent)
	send(ann, Repeated)
}

func TestSpanKeepsWhatIsOutsideARetraction(t *testing.T) {
	q := &undo.Retraction{From: time.Unix(0, 10), Until: time.Unix(0, 20)}
	span := func(first, last int64) Span { return Span{First: time.Unix(0, first), Last: time.Unix(0, last)} }
	for _, c := range [][4]int64{{5, 25, 5, 25}, {5, 15, 5, 9}, {10, 20, 20, 20}, {10, 19, 0, 0}} {
		got, remains := span(c[0], c[1]).Without(q)
		if remains != (c[2] != 0) || remains && got != span(c[2], c[3]) {
			t.Errorf("%v: got %v, %t", c, got, remains)
		}
	}
}
