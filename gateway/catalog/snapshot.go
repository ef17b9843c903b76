package catalog

import (
	"bufio"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"
	"slices"
)

// snapshotFormat is the version of the format that Snapshot writes.
const snapshotFormat = 1

// A snapshotHeader is the first line of a snapshot.
type snapshotHeader struct {
	Catalog        int    `json:"catalog"` // snapshotFormat
	Seq            uint64 `json:"seq"`
	Version        uint64 `json:"version"`
	LastGeneration uint64 `json:"lastGeneration"`
	// Both are omitted at level 0, which older releases can then read.
	Level          int    `json:"level,omitempty"`
	LedgerRevision uint64 `json:"ledgerRevision,omitempty"`
	// PlaceholderKey is omitted until the first policy.
	PlaceholderKey string `json:"placeholderKey,omitempty"`
}

// A snapshotTrailer is the last line. If it is missing or its checksum differs,
// the snapshot is truncated or damaged.
type snapshotTrailer struct {
	Rows int    `json:"rows"`
	Sum  string `json:"sum"` // SHA-256 of all lines before, in hex
}

// A snapshotRow is one entry of a State, such as a region.
type snapshotRow struct {
	Type  string          `json:"t"`
	Value json.RawMessage `json:"v"`
}

// Snapshot writes the State as lines of JSON, one entry a line, which needs no
// second copy in memory at either end. Equal states write equal bytes.
func (s *State) Snapshot(w io.Writer) error { return s.snapshot(w, nil) }

// snapshot is Snapshot with a cache of lines by their entries, which may be nil.
func (s *State) snapshot(w io.Writer, lines map[any][]byte) error {
	out := &snapshotWriter{w: bufio.NewWriterSize(w, 64<<10), sum: sha256.New(), lines: lines}
	out.writeLine(snapshotHeader{snapshotFormat, s.seq, s.version, s.lastGeneration, s.level, s.ledger.revision, s.placeholderKey})
	writeRows(out, "region", s.regions)
	writeRows(out, "gateway", s.gateways)
	writeRows(out, "namespace", s.namespaces)
	writeRows(out, "alias", s.aliases)
	writeRows(out, "naming", s.naming)
	writeRows(out, "table", s.tables)
	writeRows(out, "filter", s.filters)
	writeRows(out, "notice", s.notices)
	writeRows(out, "policy", s.policies)
	writeRows(out, "generation", s.generations)
	writeRows(out, "grant", s.grants)
	writeRows(out, "layers", s.layerings)
	writeRows(out, "deadline", s.deadlines)
	writeRows(out, "notification", s.notifications)
	writeRows(out, "announcement", s.announcements)
	writeRows(out, "incident", s.incidentActions)
	writeRows(out, "levels", s.securityLevels)
	writeRows(out, "tag", s.tagDefinitions)
	writeRows(out, "tagRule", s.tagRules)
	writeRows(out, "flag", s.flags)
	writeRows(out, "accepted", s.accepted)
	writeRows(out, "tracking", s.tracking)
	writeRows(out, "quality", s.qualityRecords)
	writeRows(out, "ledger", s.ledger.entries)
	for _, e := range s.audit {
		out.writeRow("audit", e)
	}
	for _, id := range s.receiptOrder {
		r, _ := getRow(s.receipts, id)
		out.writeRow("receipt", r)
	}
	out.writeLine(snapshotTrailer{out.rows, hex.EncodeToString(out.sum.Sum(nil))})
	if len(lines) > 2*out.rows { // most of them are of entries that are gone
		clear(lines)
	}
	if out.err == nil {
		out.err = out.w.Flush()
	}
	if out.err != nil {
		return fmt.Errorf("write catalog snapshot: %w", out.err)
	}
	return nil
}

// A snapshotWriter writes lines of JSON and their checksum. It keeps the first
// error.
type snapshotWriter struct {
	w     *bufio.Writer
	sum   hash.Hash
	rows  int
	err   error
	lines map[any][]byte
}

func (l *snapshotWriter) encode(v any) []byte {
	b, err := json.Marshal(v)
	l.err = cmp.Or(l.err, err)
	return b
}

func (l *snapshotWriter) write(line []byte) {
	if l.err == nil {
		l.sum.Write(line)
		_, l.err = l.w.Write(line)
	}
}

func (l *snapshotWriter) writeLine(v any) { l.write(append(l.encode(v), '\n')) }

func (l *snapshotWriter) writeRow(t string, v any) {
	var line []byte
	isCached := false
	switch v.(type) {
	case *AuditEntry, *receipt, *Alias, NamingRule, TagRule, *IncidentAction: // these are numerous, comparable, and never modified
		line, isCached = l.lines[v], l.lines != nil
	}
	if line == nil {
		line = append(l.encode(snapshotRow{t, l.encode(v)}), '\n')
		if isCached && l.err == nil {
			l.lines[v] = line
		}
	}
	l.rows++
	l.write(line)
}

func writeRows[T any](l *snapshotWriter, t string, all list[T]) {
	for _, r := range all {
		l.writeRow(t, r.value)
	}
}

// Restore reads a State that Snapshot wrote. It returns an error if the
// snapshot is truncated, damaged or has an unknown format.
func Restore(r io.Reader) (*State, error) {
	s, err := restore(bufio.NewReaderSize(r, 64<<10))
	if err != nil {
		return nil, fmt.Errorf("read catalog snapshot: %w", err)
	}
	return s, nil
}

func restore(r *bufio.Reader) (*State, error) {
	b, err := r.ReadBytes('\n')
	if err != nil {
		return nil, fmt.Errorf("first line: %w", err)
	}
	h, err := decodeStrictly[snapshotHeader](b)
	switch {
	case err != nil:
		return nil, fmt.Errorf("not a snapshot: %w", err)
	case h.Catalog != snapshotFormat:
		return nil, fmt.Errorf("it has format %d, but this version of headwater knows only %d", h.Catalog,
			snapshotFormat)
	case h.Level > knownLevel:
		return nil, fmt.Errorf("it has commands of level %d, but this version of headwater knows only %d", h.Level,
			knownLevel)
	}
	s := &State{seq: h.Seq, version: h.Version, lastGeneration: h.LastGeneration, level: h.Level,
		ledger: Ledger{revision: h.LedgerRevision}, placeholderKey: h.PlaceholderKey}
	sum := sha256.New()
	for rows := 0; ; rows++ {
		sum.Write(b)
		if b, err = r.ReadBytes('\n'); err != nil {
			return nil, fmt.Errorf("it is truncated after %d rows: %w", rows, err)
		}
		l, err := decodeStrictly[snapshotRow](b)
		if err == nil {
			err = s.addRow(l)
		}
		if err == nil {
			continue
		}
		end, notTail := decodeStrictly[snapshotTrailer](b)
		switch {
		case notTail != nil:
			return nil, fmt.Errorf("row %d: %w", rows+1, err)
		case end.Rows != rows || end.Sum != hex.EncodeToString(sum.Sum(nil)):
			return nil, fmt.Errorf("it is damaged: the checksum of its %d rows is wrong", rows)
		}
		break
	}
	// Keys are not stored but computed, and another version of headwater may
	// fold names differently, so sort again.
	sortRows(s.namespaces)
	sortRows(s.aliases)
	sortRows(s.naming)
	sortRows(s.receipts)
	s.memberships, err = s.indexMembers(slices.Collect(s.Tables())...)
	return s, err
}

// addRow adds the entry of a snapshot row to the State.
func (s *State) addRow(l snapshotRow) error {
	switch l.Type {
	case "region":
		return readRow(l.Value, &s.regions, func(r Region) string { return r.Name })
	case "gateway":
		return readRow(l.Value, &s.gateways, func(g Gateway) string { return g.Name })
	case "namespace":
		return readRow(l.Value, &s.namespaces, func(r NamespaceRule) string { return foldNamespace(r.Namespace) })
	case "alias":
		return readRow(l.Value, &s.aliases, func(a *Alias) string { return cmp.Or(a, &Alias{}).From.key() })
	case "naming":
		return readRow(l.Value, &s.naming, NamingRule.key)
	case "table":
		return readRow(l.Value, &s.tables, func(t Table) string { return t.Name })
	case "filter":
		return readRow(l.Value, &s.filters, func(f Filter) string { return f.Name })
	case "notice":
		return readRow(l.Value, &s.notices, func(n Notice) string { return n.Name })
	case "policy":
		return readRow(l.Value, &s.policies, func(p Policy) string { return p.Tag })
	case "generation":
		return readRow(l.Value, &s.generations, func(g Generation) string { return g.Region })
	case "grant":
		return readRow(l.Value, &s.grants, func(g GrantTerm) string { return g.Region })
	case "layers":
		return readRow(l.Value, &s.layerings, func(Layering) string { return layeringKey })
	case "deadline":
		return readRow(l.Value, &s.deadlines, func(d Deadline) string { return d.Name })
	case "notification":
		return readRow(l.Value, &s.notifications, func(r NotificationRule) string { return r.Name })
	case "announcement":
		return readRow(l.Value, &s.announcements, Announcement.key)
	case "incident":
		return readRow(l.Value, &s.incidentActions, (*IncidentAction).key)
	case "levels":
		return readRow(l.Value, &s.securityLevels, func([]string) string { return levelsKey })
	case "tag":
		return readRow(l.Value, &s.tagDefinitions, func(t TagDefinition) string { return t.Name })
	case "tagRule":
		return readRow(l.Value, &s.tagRules, func(r TagRule) string { return r.Name })
	case "flag":
		return readRow(l.Value, &s.flags, func(f Flag) string { return flagKey(f.ID) })
	case "accepted":
		return readRow(l.Value, &s.accepted, acceptedKey)
	case "tracking":
		return readRow(l.Value, &s.tracking, func(bool) string { return trackingKey })
	case "quality":
		return readRow(l.Value, &s.qualityRecords, func(r QualityRecord) string { return r.Day })
	case "ledger":
		return readRow(l.Value, &s.ledger.entries, func(e LedgerEntry) string { return e.Key })
	case "audit":
		e, err := decodeStrictly[AuditEntry](l.Value)
		s.audit = append(s.audit, &e)
		return err
	case "receipt":
		r, err := decodeStrictly[*receipt](l.Value)
		if err == nil && r == nil {
			err = errors.New("empty receipt")
		}
		if err == nil {
			s.receiptOrder = append(s.receiptOrder, r.ID)
			s.receipts = append(s.receipts, row[*receipt]{r.ID, r})
		}
		return err
	}
	return fmt.Errorf("unknown type %q", l.Type)
}

func readRow[T any](raw json.RawMessage, l *list[T], key func(T) string) error {
	v, err := decodeStrictly[T](raw)
	if err == nil {
		*l = append(*l, row[T]{key(v), v})
	}
	return err
}
