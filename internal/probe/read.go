package probe

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"headwater/internal/columntype"
	"headwater/internal/probe/content"
	"headwater/internal/probe/database"
	"headwater/internal/probe/match"
	"headwater/internal/traced"
)

// DefaultMaxRows is how many rows of a table are read by default.
const DefaultMaxRows = 2_000_000

// The newest rows of a written table are the samples of its columns: twice as many as there were requests that write
// it, within these bounds.
const minWritten, maxWritten = 500, 20_000

// A table is one that the recorded endpoints use.
type table struct {
	// name is that in the traces. stored is nil if the database lacks it.
	name    string
	stored  *database.Table
	columns map[string]*column
	// writes counts the requests that write it.
	writes int
	// unread is why it could not be read, and isCut is set if it has more rows than were.
	unread string
	isCut  bool
	// hasLostRows is set if a recorded request has deleted from it.
	hasLostRows bool
}

// A column is one that the recorded endpoints use.
type column struct {
	table *table
	name  string
	// stored is nil if the column cannot be read.
	stored *database.Column
	family columntype.Family
	// values is nil until the column has been read. written is nil unless an endpoint writes it.
	values  *match.Source
	written *target
	// isUpdated is set if a recorded request has updated it.
	isUpdated bool
	// isCut is set if written lacks samples.
	isCut bool
}

func (c *column) place() traced.Place { return traced.Place{Table: c.table.name, Column: c.name} }

// A candidate is a column as one endpoint uses it.
type candidate struct {
	*column
	loads, writes, inserts bool
	// firstRead and lastWrite are steps, or 0 if they are unknown.
	firstRead, lastWrite uint16
}

// A tracedDatabase has the tables of one database in the traces.
type tracedDatabase struct {
	name   string
	tables []string
}

// storedTable returns the table that a traced name means, or nil.
func storedTable(db *database.DB, name string) *database.Table {
	nearest := traced.Nearest(name, db.Tables, func(t *database.Table) string { return t.Name })
	if len(nearest) != 1 {
		return nil
	}
	return nearest[0]
}

func (d *tracedDatabase) countIn(db *database.DB) (n int) {
	for _, name := range d.tables {
		if storedTable(db, name) != nil {
			n++
		}
	}
	return n
}

// findTables returns the tables that the recorded endpoints use in some databases, by their traced names.
func (p *Probe) findTables(databases []*database.DB) (map[string]*table, error) {
	byName := map[string]*tracedDatabase{}
	for _, e := range p.recorded() {
		for _, u := range e.Uses {
			name, _, _ := strings.Cut(u.Table, ".")
			d := cmp.Or(byName[name], &tracedDatabase{name: name})
			byName[name] = d
			if !slices.Contains(d.tables, u.Table) {
				d.tables = append(d.tables, u.Table)
			}
		}
	}
	if len(byName) == 0 {
		return nil, errors.New("the traces of the recorded requests have no SQL; " +
			"turn on the instrumentation of the database driver, or probe the service that has the database")
	}

	// A database is the traced one of the same name, or else the one whose tables it has most of.
	tables := map[string]*table{}
	all := slices.SortedFunc(maps.Values(byName), func(a, b *tracedDatabase) int { return cmp.Compare(a.name, b.name) })
	for _, db := range databases {
		d := cmp.Or(byName[db.Name],
			slices.MaxFunc(all, func(a, b *tracedDatabase) int { return a.countIn(db) - b.countIn(db) }))
		slices.Sort(d.tables)
		if found := d.countIn(db); 2*found <= len(d.tables) && found < len(d.tables) {
			missing := slices.IndexFunc(d.tables, func(name string) bool { return storedTable(db, name) == nil })
			return nil, fmt.Errorf("%s seems to be the wrong database: it has %d of the %d tables that the recorded "+
				"requests use, and lacks %s", db.Address, found, len(d.tables), d.tables[missing])
		}
		for _, name := range d.tables {
			tables[name] = &table{name: name, stored: storedTable(db, name), columns: map[string]*column{}}
		}
		delete(byName, d.name)
	}
	p.counts.OtherDatabases = slices.Sorted(maps.Keys(byName))
	return tables, nil
}

// recorded returns the endpoints with requests.
func (p *Probe) recorded() []*endpoint {
	return slices.DeleteFunc(slices.Clone(p.endpoints), func(e *endpoint) bool { return e.requests == 0 })
}

// column returns the one with a name, which it adds if it is new.
func (t *table) column(name string) *column {
	c := &column{table: t, name: name}
	if t.stored != nil {
		if stored := t.stored.Column(name); stored != nil {
			c.name, c.family = stored.Name, columntype.FamilyOf(stored.Type)
			if stored.IsReadable {
				c.stored = stored
			}
		}
	}
	t.columns[c.name] = cmp.Or(t.columns[c.name], c)
	return t.columns[c.name]
}

// candidates returns the columns that an endpoint uses in some tables, sorted.
func (e *endpoint) candidates(tables map[string]*table) []*candidate {
	found := map[*column]*candidate{}
	for _, u := range e.Uses {
		t, names := tables[u.Table], []string{u.Column}
		if t == nil {
			continue
		}
		if u.Column == "" {
			t.hasLostRows = t.hasLostRows || e.writes > 0
			continue
		}
		if u.Column == "*" {
			names = nil
			for i := 0; t.stored != nil && i < len(t.stored.Columns); i++ {
				names = append(names, t.stored.Columns[i].Name)
			}
		}
		for _, name := range names {
			column := t.column(name)
			found[column] = cmp.Or(found[column], &candidate{column: column})
			found[column].add(u)
			if u.Writes && !u.Inserts && e.writes > 0 {
				column.isUpdated = true
			}
		}
	}
	return slices.SortedFunc(maps.Values(found), func(a, b *candidate) int {
		return cmp.Or(cmp.Compare(a.table.name, b.table.name), cmp.Compare(a.name, b.name))
	})
}

// mayWriteBack reports whether an endpoint that writes a column may only save what it has loaded from there.
func (c *candidate) mayWriteBack() bool { return c.loads && !c.inserts }

func (c *candidate) add(u Use) {
	if u.Loads && (!c.loads || u.Step < c.firstRead) {
		c.firstRead = u.Step
	}
	isLater := u.Step == 0 || c.lastWrite != 0 && u.Step > c.lastWrite
	if u.Writes && (!c.writes || isLater) {
		c.lastWrite = u.Step
	}
	c.loads, c.writes, c.inserts = c.loads || u.Loads, c.writes || u.Writes, c.inserts || u.Inserts
}

// readable returns those columns of a table that can be read and that keep returns true for.
func (t *table) readable(keep func(*column) bool) (columns []*column, stored []*database.Column) {
	for _, name := range slices.Sorted(maps.Keys(t.columns)) {
		if c := t.columns[name]; c.stored != nil && t.unread == "" && keep(c) {
			columns, stored = append(columns, c), append(stored, c.stored)
		}
	}
	return columns, stored
}

// noteRefusal records the error of reading a table, unless it ends the probe.
func (t *table) noteRefusal(err error) error {
	if refusal, ok := errors.AsType[*database.Refusal](err); ok {
		t.unread = refusal.Reason
		return nil
	}
	return err
}

// The samples of a written column have one of these in place of a request. Each request that writes a table is taken
// to have written one of its newest rows. A repeated text is in such a row and in an old one.
var freshRow, oldRow, repeatedRow = new(request), new(request), new(request)

// sampleWritten adds the newest rows of a table to the samples of its written columns.
func (p *Probe) sampleWritten(ctx context.Context, t *table, maxRows int) error {
	columns, stored := t.readable(func(c *column) bool { return c.written != nil && c.family != columntype.Boolean })
	if len(columns) == 0 {
		return nil
	}
	limit, rows := min(max(2*t.writes, minWritten), maxWritten, maxRows), 0
	return t.noteRefusal(t.stored.Read(ctx, stored, limit, true, func(row []string) {
		age := freshRow
		rows++
		if rows > t.writes {
			age = oldRow
		}
		for i, c := range columns {
			texts := partsOf(row[i], c.family)
			if len(texts) == 0 {
				texts = []string{content.Unescape(row[i])}
			}
			for _, text := range texts {
				c.isCut = !match.IsTooShort(text) && !p.addSample(c.written, text, age, maxWritten) || c.isCut
			}
		}
	}))
}

// lookUp streams the values of a table past the samples.
func (p *Probe) lookUp(ctx context.Context, t *table, maxRows int) error {
	columns, stored := t.readable(func(*column) bool { return true })
	if len(columns) == 0 {
		return nil
	}
	for _, c := range columns {
		c.values = p.index.NewSource(c.family)
	}
	rows := 0
	err := t.stored.Read(ctx, stored, maxRows+1, false, func(row []string) {
		if t.isCut = rows == maxRows; t.isCut {
			return
		}
		rows++
		for i, c := range columns {
			c.values.Add(content.Unescape(row[i]), partsOf(row[i], c.family))
		}
	})
	p.counts.Tables, p.counts.Rows = p.counts.Tables+1, p.counts.Rows+rows
	return t.noteRefusal(err)
}

// A partList is the content.Sink for the texts in a value.
type partList []string

func (l *partList) Text(_, text string) { *l = append(*l, text) }
func (*partList) Key(string)            {}

// partsOf returns the texts in a value that is a document, and otherwise nil.
func partsOf(value string, family columntype.Family) []string {
	if family != columntype.Text && family != columntype.Unknown || !strings.ContainsAny(value, "{[<\n") {
		return nil
	}
	var parts partList
	content.ReadValue(value, &parts)
	return parts
}
