package doubt

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"hash/fnv"
	"slices"
	"strconv"
)

// A Knowledge has what one or all regions know to lack. It is immutable. A nil Knowledge has nothing.
type Knowledge struct {
	// Parts with files precede those with jobs, whose reasons are less exact.
	Parts   []*Part
	Sources []Source
	// Always are the doubts that every answer about the graph has: leads that are missing themselves.
	Always []Doubt
	// Unruled and Alike are set at gateways, and are neither joined nor encoded.
	Unruled Unruled
	Alike   *Alike
	// Stale has what the parts do not cover yet.
	Stale []Stale
	// Backlogs has one for each region that reports it. Unshared is set at gateways, and is neither joined nor encoded.
	// They are no part of the stamp, so an answer with a doubt from them must not be cached.
	Backlogs []Backlog
	Unshared Unshared
}

// Join returns the knowledge of several regions.
func Join(all ...*Knowledge) *Knowledge {
	joined := &Knowledge{}
	for _, k := range all {
		if k != nil {
			joined.Parts, joined.Sources = append(joined.Parts, k.Parts...), append(joined.Sources, k.Sources...)
			joined.Always, joined.Stale = append(joined.Always, k.Always...), append(joined.Stale, k.Stale...)
			joined.Backlogs = append(joined.Backlogs, k.Backlogs...)
		}
	}
	return joined
}

// Stamp returns a text that differs whenever the knowledge does.
func (k *Knowledge) Stamp() string {
	if k == nil {
		return ""
	}
	var stamp uint64
	for _, p := range k.Parts {
		if p.Schemas == nil {
			stamp ^= p.Version
		}
	}
	if k.Alike != nil {
		stamp ^= k.Alike.stamp
	}
	for _, s := range k.Stale {
		stamp ^= s.Version
	}
	if len(k.Sources)+len(k.Always)+len(k.Unruled) > 0 {
		h := fnv.New64a()
		fmt.Fprint(h, k.Sources, k.Always, k.Unruled)
		stamp ^= h.Sum64()
	}
	return strconv.FormatUint(stamp, 36)
}

// Versions returns those of the parts.
func (k *Knowledge) Versions() (versions []uint64) {
	for i := 0; k != nil && i < len(k.Parts); i++ {
		versions = append(versions, k.Parts[i].Version)
	}
	return versions
}

// sentKnowledge has the fields of Knowledge that a region sends.
type sentKnowledge struct {
	Parts    []*Part
	Sources  []Source
	Always   []Doubt
	Stale    []Stale
	Backlogs []Backlog
}

// Encode returns the knowledge for a gateway, without the leads of the parts that it has already.
func (k *Knowledge) Encode(known []uint64) ([]byte, error) {
	sent := sentKnowledge{Sources: k.Sources, Always: k.Always, Stale: k.Stale, Backlogs: k.Backlogs}
	for _, p := range k.Parts {
		if slices.Contains(known, p.Version) {
			p = &Part{Version: p.Version}
		}
		sent.Parts = append(sent.Parts, p)
	}
	var b bytes.Buffer
	err := gob.NewEncoder(&b).Encode(sent)
	return b.Bytes(), err
}

// Decode returns what Encode has written for the versions of k, which may be nil.
func (k *Knowledge) Decode(b []byte) (*Knowledge, error) {
	next := &Knowledge{}
	if err := gob.NewDecoder(bytes.NewReader(b)).Decode(next); err != nil {
		return nil, fmt.Errorf("decode the doubts of a region: %w", err)
	}
	versions := k.Versions()
	for i, p := range next.Parts {
		if known := slices.Index(versions, p.Version); known >= 0 {
			next.Parts[i] = k.Parts[known]
		}
	}
	return next, nil
}

// FailedJobs returns the leads of the jobs that have no lineage because all of their runs have failed.
func (k *Knowledge) FailedJobs() (leads []*Lead) {
	if k == nil {
		return nil
	}
	for _, p := range k.Parts {
		for i := range p.Leads {
			if p.Leads[i].OnlyFailed {
				leads = append(leads, &p.Leads[i])
			}
		}
	}
	return leads
}
