package pull

import (
	"fmt"
	"maps"
	"slices"

	"headwater/ingest"
	"headwater/ingest/redact"
	"headwater/internal/accept"
)

// noteAccepted records the doubts that an update accepts. An update that has failed may not have read the settings.
func (s *state) noteAccepted(u *Update) {
	if u.Err != nil && len(u.Accepted) == 0 {
		return
	}
	s.Accepted = nil
	for _, e := range u.Accepted {
		s.Accepted = append(s.Accepted, accept.Entry{
			Doubt: e.Doubt, Checksum: e.Checksum, Reason: redact.Text(e.Reason),
		})
	}
}

// acceptedIn returns the accepted doubts of all sources.
func acceptedIn(sources map[string]*state) (entries []accept.Entry) {
	for _, name := range slices.Sorted(maps.Keys(sources)) {
		for _, e := range sources[name].Accepted {
			e.Source = name
			entries = append(entries, e)
		}
	}
	return entries
}

// checksumOf returns that of a part's file. A part without one, such as a routine, changes with what it mentions.
func checksumOf(u *ingest.Unread) string {
	if u.Checksum != "" || u.Extent == ingest.UnreadNames {
		return u.Checksum
	}
	parts := []string{u.Why().ShortKey()}
	for _, t := range u.Mentions.Tables {
		parts = append(parts, fmt.Sprintf("%d %d %d", t.Schema, t.Name, t.Use))
	}
	return accept.Hash(parts...)
}
