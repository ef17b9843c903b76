package usage

import (
	"cmp"
	"context"
	"encoding/hex"
	"maps"
	"slices"
	"time"

	"headwater/graph"
	"headwater/ingest"
)

// A Total sums up the reads of a name over all days of a question.
type Total struct {
	// ID is that of the name, in hexadecimal, which sorts as IDs do.
	ID    string
	Reads int
}

// TotalID returns the Total.ID of a name.
func TotalID(n graph.Name) string { return hex.EncodeToString([]byte(idKey(n))) }

// A Coverage says on how many days of a question a log has covered a namespace.
type Coverage struct {
	// Region is set by a gateway.
	Region    string `json:",omitempty"`
	Namespace string
	Days      int
}

// countsPerPage is about how many counts are read for a page of totals, so that a region answers well within its time limit.
const countsPerPage = 100_000

func (s *Store) totals(ctx context.Context, after string, days []time.Time, a *Answer) error {
	last, err := hex.DecodeString(after)
	if err != nil {
		return &graph.BadInputError{What: "after: is not the next of a page of totals"}
	}
	for _, t := range days {
		var day []Total
		var next string
		prefix := ingest.DayKey(tablePrefix, t)
		s.State.Scan(prefix+string(last)+"\x00", ingest.PrefixEnd(prefix), func(key string, value []byte) bool {
			if len(day) > min(countsPerPage/len(days), MaxList) {
				next = day[len(day)-1].ID
				return false
			}
			var count Count
			count, err = graph.Decode(value, "count", codeCount)
			day = append(day, Total{hex.EncodeToString([]byte(key[len(prefix):])), count.Reads})
			return err == nil
		})
		a.addTotals(day, next)
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return err
		}
	}
	if after != "" {
		return nil
	}
	return s.coverage(ctx, days, a)
}

// coverage sets Answer.Covered.
func (s *Store) coverage(ctx context.Context, days []time.Time, a *Answer) error {
	covered := map[string]int{}
	for _, t := range days {
		err := s.scan(ctx, ingest.DayKey(logPrefix, t), func(namespace string, _ []byte) error {
			covered[namespace]++
			return nil
		})
		if err != nil {
			return err
		}
	}
	for _, namespace := range slices.Sorted(maps.Keys(covered)) {
		a.Covered = append(a.Covered, Coverage{Namespace: namespace, Days: covered[namespace]})
	}
	return nil
}

// addTotals adds sorted totals that are complete up to next, or altogether if that is empty. The page then ends where the first
// of its parts does.
func (a *Answer) addTotals(totals []Total, next string) {
	if next != "" && (a.Next == "" || next < a.Next) {
		a.Next = next
	}
	var sums []Total
	for have := a.Totals; len(have)+len(totals) > 0; {
		from := &have
		if len(have) == 0 || len(totals) > 0 && totals[0].ID < have[0].ID {
			from = &totals
		}
		t := (*from)[0]
		if *from = (*from)[1:]; a.Next != "" && t.ID > a.Next {
			break
		}
		if n := len(sums); n > 0 && sums[n-1].ID == t.ID {
			sums[n-1].Reads += t.Reads
		} else {
			sums = append(sums, t)
		}
	}
	a.Totals = sums
}
