package catalog

import (
	"slices"
	"time"

	"headwater/internal/accept"
)

// An AcceptedDoubt is the stable ID of a doubt, with the checksum of its file at the time that it was accepted.
type AcceptedDoubt struct {
	ID       string `json:"id"`
	Checksum string `json:"checksum,omitempty"`
}

// AcceptDoubts accepts some doubts for one reason.
type AcceptDoubts struct {
	Doubts []AcceptedDoubt `json:"doubts"`
	Reason string          `json:"reason"`
}

// ReopenDoubts undoes AcceptDoubts for some IDs, whatever their checksums are.
type ReopenDoubts struct {
	IDs []string `json:"ids"`
}

func (AcceptDoubts) kind() string { return "doubts.accept" }
func (ReopenDoubts) kind() string { return "doubts.reopen" }

// acceptedKey includes the checksum, because files in two repositories can have the same path, and so the same ID.
func acceptedKey(e accept.Entry) string { return e.Doubt + " " + e.Checksum }

func (c AcceptDoubts) apply(d *draft) error {
	if err := checkText("the reason", c.Reason, accept.MaxReason); err != nil {
		return err
	}
	var added []accept.Entry
	for _, doubt := range c.Doubts {
		e := accept.Entry{Doubt: doubt.ID, Checksum: doubt.Checksum, Reason: c.Reason}
		e.Who, e.At = d.who, time.Unix(0, d.at).UTC()
		if old, _ := getRow(d.accepted, acceptedKey(e)); old.Reason != c.Reason {
			added = append(added, e)
		}
	}
	if err := accept.Check(added); err != nil {
		return refused("%v", err)
	}
	for _, e := range added {
		d.accepted = withRow(d.accepted, acceptedKey(e), e)
		d.record(added[0].Doubt, nil, c)
	}
	if len(d.accepted) > accept.MaxEntries {
		return refused("at most %d doubts can be accepted; reopen some, or accept them in .headwater.yml",
			accept.MaxEntries)
	}
	return nil
}

func (c ReopenDoubts) apply(d *draft) error {
	ids := slices.Sorted(slices.Values(c.IDs))
	var removed []accept.Entry
	d.accepted = slices.DeleteFunc(slices.Clone(d.accepted), func(r row[accept.Entry]) bool {
		_, found := slices.BinarySearch(ids, r.value.Doubt)
		if found {
			removed = append(removed, r.value)
		}
		return found
	})
	if len(removed) == 0 {
		return refused("no editor has accepted these doubts; if they are accepted in .headwater.yml, remove them there")
	}
	d.record(removed[0].Doubt, removed, nil)
	return nil
}

// AcceptedDoubts returns a copy of the doubts that editors have accepted, sorted by ID.
func (s *State) AcceptedDoubts() []accept.Entry { return slices.Collect(allRows(s.accepted)) }
