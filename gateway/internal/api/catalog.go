package api

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"headwater/gateway/catalog"
)

// A Catalog is the configuration that the gateways replicate with raft: regions, aliases, naming rules, global tables
// and so on, as set by people. *catalog.Replica implements it, and *catalog.Local for a server that runs alone.
type Catalog interface {
	Now() (*catalog.State, catalog.Age)
	Members() []catalog.Peer
	Change(ctx context.Context, c catalog.Command) (catalog.Result, error)
	Join(ctx context.Context, who string, p catalog.Peer) error
	Leave(ctx context.Context, who, name string) error
}

var errNoCatalog = &clientError{
	code:       codeUnavailable,
	message:    "this server has no catalog; send the request to a gateway",
	extensions: map[string]any{"reason": "NO_CATALOG"},
}

// Catalog implements the GraphQL field Query.catalog.
func (q *query) Catalog(ctx context.Context) (*catalogState, error) {
	o := sessionOf(ctx).untracked()
	if o.Catalog == nil {
		return nil, errNoCatalog
	}
	state, age := o.Catalog.Now()
	return &catalogState{state, age, o.Catalog, o.Namespaces}, nil
}

// A catalogState implements the GraphQL type Catalog. All its fields are read from one version of the catalog, so that
// they are consistent.
type catalogState struct {
	state      *catalog.State
	age        catalog.Age
	catalog    Catalog
	namespaces func() map[string][]string // Options.Namespaces
}

// Version implements the GraphQL field Catalog.version.
func (c *catalogState) Version() int { return int(c.state.Version()) }

// Leader implements the GraphQL field Catalog.leader.
func (c *catalogState) Leader() string { return c.age.Leader }

// AgeSeconds implements the GraphQL field Catalog.ageSeconds.
func (c *catalogState) AgeSeconds() *float64 {
	age, ok := c.age.SinceContact(time.Now())
	if !ok {
		return nil
	}
	s := age.Round(time.Millisecond).Seconds()
	return &s
}

// Regions implements the GraphQL field Catalog.regions.
func (c *catalogState) Regions() []catalog.Region { return slices.Collect(c.state.Regions()) }

// Gateways implements the GraphQL field Catalog.gateways.
func (c *catalogState) Gateways() []*CatalogGateway {
	var list []*CatalogGateway
	for _, p := range c.catalog.Members() {
		list = append(list, &CatalogGateway{Name: p.Name, Raft: p.Address, URL: p.URL, Leads: p.Name == c.age.Leader})
	}
	return list
}

// NamespaceRules implements the GraphQL field Catalog.namespaceRules.
func (c *catalogState) NamespaceRules() []catalog.NamespaceRule {
	return slices.Collect(c.state.NamespaceRules())
}

// Suspects implements the GraphQL field Catalog.suspects.
func (c *catalogState) Suspects() []catalog.Suspect {
	if c.namespaces == nil {
		return nil
	}
	return c.state.Suspects(c.namespaces())
}

// NamingRules implements the GraphQL field Catalog.namingRules.
func (c *catalogState) NamingRules() []catalog.NamingRule {
	return slices.Collect(c.state.NamingRules())
}

// Filters implements the GraphQL field Catalog.filters.
func (c *catalogState) Filters() []catalogFilter { return filtersOf(c.state) }

func filtersOf(state *catalog.State) []catalogFilter {
	var list []catalogFilter
	for f := range state.Filters() {
		list = append(list, catalogFilter{f})
	}
	return list
}

// Notices implements the GraphQL field Catalog.notices.
func (c *catalogState) Notices() []catalogNotice {
	var list []catalogNotice
	for n := range c.state.Notices() {
		list = append(list, catalogNotice{n})
	}
	return list
}

// Aliases implements the GraphQL field Catalog.aliases.
func (c *catalogState) Aliases(first *int, after *string) (*CatalogAliasConnection, error) {
	all := slices.Collect(c.state.Aliases())
	return pageOf("aliases", all, func(a catalog.Alias) string { return a.From.String() }, first, after,
		func(a catalog.Alias) *catalogAlias { return &catalogAlias{a} })
}

// GlobalTables implements the GraphQL field Catalog.globalTables.
func (c *catalogState) GlobalTables(first *int, after *string) (*GlobalTableConnection, error) {
	all := slices.Collect(c.state.Tables())
	return pageOf("global tables", all, func(t catalog.Table) string { return t.Name }, first, after,
		func(t catalog.Table) *globalTable { return &globalTable{t} })
}

// GlobalTable implements the GraphQL field Catalog.globalTable.
func (c *catalogState) GlobalTable(name string) *globalTable {
	t, ok := c.state.Table(name)
	if !ok {
		return nil
	}
	return &globalTable{t}
}

// Audit implements the GraphQL field Catalog.audit.
func (c *catalogState) Audit(first *int, after *string) (*AuditConnection, error) {
	all := slices.Collect(c.state.Audit())
	return pageOf("the audit trail", all, func(e catalog.AuditEntry) string { return strconv.FormatUint(e.Version, 10) },
		first, after, func(e catalog.AuditEntry) *auditEntry { return &auditEntry{e} })
}

// pageOf returns the requested page of a list, with 100 elements by default. key returns an element's unique key, which
// cursors contain.
func pageOf[T, N any](list string, all []T, key func(T) string, first *int, after *string,
	newNode func(T) N) (*connection[N], error) {
	p, err := newPage(list, first, after, 100)
	if err != nil {
		return nil, err
	}
	c, elements := newConnection[N](p, all, key)
	for _, e := range elements {
		c.Nodes = append(c.Nodes, newNode(e))
	}
	return c, nil
}

// A catalogAlias implements the GraphQL type CatalogAlias.
type catalogAlias struct{ catalog.Alias }

// From implements the GraphQL field CatalogAlias.from.
func (a *catalogAlias) From() *ReportedName { return newReportedName(a.Alias.From.Graph()) }

// To implements the GraphQL field CatalogAlias.to.
func (a *catalogAlias) To() *ReportedName { return newReportedName(a.Alias.To.Graph()) }

// A globalTable implements the GraphQL type GlobalTable.
type globalTable struct{ catalog.Table }

// MemberCount implements the GraphQL field GlobalTable.memberCount.
func (t *globalTable) MemberCount() int { return len(t.Table.Members) }

// Members implements the GraphQL field GlobalTable.members.
func (t *globalTable) Members(first *int, after *string) (*GlobalTableMemberConnection, error) {
	list := "members of " + strings.ReplaceAll(t.Name, "\x00", "") // NUL separates the parts of a cursor
	return pageOf(list, t.Table.Members, catalog.Member.String, first, after, func(m catalog.Member) *GlobalTableMember {
		return &GlobalTableMember{ID: m.Graph().ID().String(), Region: m.Region, Namespace: m.Namespace, Name: m.Name.Name,
			Sources: m.Sources}
	})
}

// A catalogFilter implements the GraphQL type CatalogFilter.
type catalogFilter struct{ catalog.Filter }

// Match implements the GraphQL field CatalogFilter.match.
func (f *catalogFilter) Match() *catalog.Pattern { return &f.Filter.Match }

// A catalogNotice implements the GraphQL type CatalogNotice.
type catalogNotice struct{ catalog.Notice }

// Match implements the GraphQL field CatalogNotice.match.
func (n *catalogNotice) Match() *catalog.Pattern { return &n.Notice.Match }

// Until implements the GraphQL field CatalogNotice.until.
func (n *catalogNotice) Until() Time { return Time(n.Notice.Until) }

// An auditEntry implements the GraphQL type AuditEntry.
type auditEntry struct{ catalog.AuditEntry }

// Version implements the GraphQL field AuditEntry.version.
func (e *auditEntry) Version() int { return int(e.AuditEntry.Version) }

// At implements the GraphQL field AuditEntry.at.
func (e *auditEntry) At() Time { return Time(e.AuditEntry.At) }
