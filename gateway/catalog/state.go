// Package catalog is the configuration that all gateways agree on: regions and
// their addresses, aliases and other rules for names, global tables, filters,
// notices, deadlines, rules for notifications, and the generation of each
// region's border index.
//
// It is a replicated state machine in two layers:
//
//   - [State] is the pure core: an immutable value. Apply takes a [Command] and
//     returns the next State, without I/O, clock or randomness.
//   - [Replica] is the thin shell: it replicates commands with raft among three
//     or five gateways, applies them to its own State, and answers reads from
//     there. [Local] is the shell of a server that runs alone.
//
// Open starts a Replica. Replica.Change makes a change such as [SetAlias] from
// any gateway, Replica.Now returns the current State, and Replica.Watch reports
// new versions.
package catalog

import (
	"encoding/json"
	"fmt"
	"iter"
	"maps"
	"slices"
	"unicode/utf8"

	"headwater/ingest/naming"
	"headwater/internal/accept"
)

// A State is the catalog at one version. It is immutable, so any number of
// goroutines may read it without locks; callers must not modify the slices in
// the values that it returns. New returns the first State, Apply the next.
//
// Apply keeps these invariants:
//
//  1. Determinism. The next State depends on nothing but the State and the
//     command, so replicas that apply the same log have equal states, whose
//     snapshots are equal byte for byte. Times and ids arrive in the command,
//     and nothing depends on the order of a map.
//  2. Atomicity. A command is applied completely or refused. A refusal changes
//     nothing but seq and the receipts. The previous State stays as it was.
//  3. Idempotence. A command that arrives again with its id returns its first
//     result, refusals included, and changes nothing. One whose receipt may
//     have been dropped is refused (see Command.BaseSeq).
//  4. seq grows by one with each command that is new, version by one with each
//     that changed something. Each version has one entry in the audit trail.
//  5. Every region that is named by a rule, an alias or a member of a global
//     table exists.
//  6. Resolve terminates: aliases and naming rules form no cycles, neither
//     alone nor together, and their chains are short.
//  7. A data store is a member of at most one global table, and once, under
//     whichever of its names.
//  8. A global table is declared or has members.
//  9. Generation numbers grow across all regions and are never reused.
//
// A LedgerWrite is exempt from 3 and 4: see Ledger.
type State struct {
	// seq counts the commands that were applied, version those that changed
	// something.
	seq, version   uint64
	lastGeneration uint64
	// level is the highest level of the commands that were applied.
	level int
	// replacements is local to a process, and not in snapshots. See Key.
	replacements uint64

	regions     list[Region]
	gateways    list[Gateway]
	namespaces  list[NamespaceRule]
	aliases     list[*Alias] // each change copies the list, so its rows are kept small
	naming      list[NamingRule]
	tables      list[Table]
	filters     list[Filter]
	notices     list[Notice]
	generations list[Generation]
	grants      list[GrantTerm]

	deadlines     list[Deadline]
	notifications list[NotificationRule]
	announcements list[Announcement]
	ledger        Ledger

	incidentActions list[*IncidentAction]

	// layerings has at most one entry.
	layerings      list[Layering]
	securityLevels list[[]string] // has at most one row
	tagDefinitions list[TagDefinition]
	tagRules       list[TagRule]
	policies       list[Policy]
	placeholderKey string

	flags          list[Flag]
	accepted       list[accept.Entry]
	tracking       list[bool] // has a row while quality is recorded
	qualityRecords list[QualityRecord]

	// memberships is derived from tables: the table of each member, by the key
	// of the name that the member resolves to.
	memberships list[*membership]

	audit []*AuditEntry // oldest first
	// receipts has the results of the last commands by id; receiptOrder has the
	// ids, oldest first.
	receipts     list[*receipt]
	receiptOrder []string
}

// Limits of the history that a State keeps.
const (
	maxAuditEntries = 1000
	maxReceipts     = 4096
	maxAuditText    = 4 << 10
)

// New returns the empty catalog, version 0.
func New() *State { return &State{} }

// Version returns the number of changes made so far.
func (s *State) Version() uint64 { return s.version }

// Key identifies the content of the catalog within one process, for caches. The
// version is not enough: it begins again when a gateway gives way to its former
// cluster.
func (s *State) Key() uint64 { return s.replacements<<48 | s.version }

// Seq returns the number of commands applied so far, including those that were
// refused or changed nothing. See Command.BaseSeq.
func (s *State) Seq() uint64 { return s.seq }

// Region returns the region with the given name.
func (s *State) Region(name string) (Region, bool) { return getRow(s.regions, name) }

// Table returns the global table with the given name.
func (s *State) Table(name string) (Table, bool) { return getRow(s.tables, name) }

// Gateway returns the gateway with the given name.
func (s *State) Gateway(name string) (Gateway, bool) { return getRow(s.gateways, name) }

// Generation returns the current generation of a region's border index, or the
// zero Generation if none has begun.
func (s *State) Generation(region string) Generation {
	g, _ := getRow(s.generations, region)
	return g
}

// Regions returns all regions, sorted by name.
func (s *State) Regions() iter.Seq[Region] { return allRows(s.regions) }

// Gateways returns all gateways, sorted by name.
func (s *State) Gateways() iter.Seq[Gateway] { return allRows(s.gateways) }

// NamespaceRules returns all namespace rules, sorted by namespace.
func (s *State) NamespaceRules() iter.Seq[NamespaceRule] { return allRows(s.namespaces) }

// Aliases returns all aliases, sorted by the name that they replace.
func (s *State) Aliases() iter.Seq[Alias] {
	return func(yield func(Alias) bool) {
		allRows(s.aliases)(func(a *Alias) bool { return yield(*a) })
	}
}

// NamingRules returns all naming rules, sorted by region, namespace and prefix.
func (s *State) NamingRules() iter.Seq[NamingRule] { return allRows(s.naming) }

// Tables returns all global tables, sorted by name.
func (s *State) Tables() iter.Seq[Table] { return allRows(s.tables) }

// Filters returns all filters, sorted by name.
func (s *State) Filters() iter.Seq[Filter] { return allRows(s.filters) }

// Notices returns all notices, sorted by name, including those that have
// expired.
func (s *State) Notices() iter.Seq[Notice] { return allRows(s.notices) }

// Generations returns the current generation of each region, sorted by region.
func (s *State) Generations() iter.Seq[Generation] { return allRows(s.generations) }

// Audit returns the last 1000 changes, newest first.
func (s *State) Audit() iter.Seq[AuditEntry] {
	return func(yield func(AuditEntry) bool) {
		for _, e := range slices.Backward(s.audit) {
			if !yield(*e) {
				return
			}
		}
	}
}

// A draft is the next State while a command is applied to it, with what the
// command did, for the audit trail. Its lists are immutable, so the State that
// it was copied from does not change.
type draft struct {
	State
	who           string // Command.Who
	at            int64  // Command.At
	changed       bool   // by the command
	subject       string // name of what was changed
	before, after any    // nil if it did not exist
	generation    uint64 // result of BeginGeneration
}

// record notes what the command changed, for the audit trail. before or after
// is nil if the subject was added or removed.
func (d *draft) record(of string, before, after any) {
	d.changed, d.subject, d.before, d.after = true, of, before, after
}

// auditText returns v as JSON, truncated to maxAuditText bytes.
func auditText(v any) string {
	b, err := json.Marshal(v)
	switch {
	case err != nil:
		return err.Error()
	case string(b) == "null":
		return ""
	}
	if len(b) <= maxAuditText {
		return string(b)
	}
	cut := b[:maxAuditText]
	for !utf8.Valid(cut) {
		cut = cut[:len(cut)-1]
	}
	return fmt.Sprintf("%s… (%d bytes in total)", cut, len(b))
}

// A Suspect is a namespace that several regions report and for which there is
// no rule. It may be the same database, or different ones under one name. Until
// somebody decides with SetNamespaceRule, each region's names stay separate.
type Suspect struct {
	Namespace string   // in lower case where its system ignores case
	Regions   []string // sorted
}

// Suspects returns the namespaces that need a rule, sorted. reported has the
// namespaces that each region reports.
func (s *State) Suspects(reported map[string][]string) []Suspect {
	regions := map[string][]string{}
	for _, region := range slices.Sorted(maps.Keys(reported)) {
		for _, ns := range reported[region] {
			ns, _ = naming.Namespace(ns)
			ns = foldNamespace(ns)
			if at := regions[ns]; len(at) == 0 || at[len(at)-1] != region {
				regions[ns] = append(at, region)
			}
		}
	}
	for r := range s.NamespaceRules() {
		ns, _ := naming.Prefix(r.Namespace, "")
		delete(regions, foldNamespace(ns))
	}
	var out []Suspect
	for _, ns := range slices.Sorted(maps.Keys(regions)) {
		if len(regions[ns]) > 1 {
			out = append(out, Suspect{ns, regions[ns]})
		}
	}
	return out
}
