package derive

import (
	"cmp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/naming"
	"headwater/internal/identity/dated"
)

// datasetNames are names of datasets, with the parts of what SQL calls them.
type datasetNames struct {
	names []graph.Name
	parts [][]string
	// bare has the indexes of those that only a name without a schema means.
	bare map[int]bool
}

// addSQLName adds a dataset with a name of the process's own. One of a single part, as dbt's models have, is not the end of a longer
// one: raw.orders is not the model orders.
func (d *datasetNames) addSQLName(n graph.Name, inSQL string) {
	d.add(n, inSQL)
	if last := len(d.names) - 1; d.names[last] == n && len(d.parts[last]) == 1 {
		if d.bare == nil {
			d.bare = map[int]bool{}
		}
		d.bare[last] = true
	}
}

func (d *datasetNames) add(n graph.Name, inSQL string) {
	parts := naming.Parts(inSQL)
	if i := slices.Index(d.names, n); i < 0 || !slices.Equal(d.parts[i], parts) {
		d.names, d.parts = append(d.names, n), append(d.parts, parts)
	}
}

// candidates returns the indexes of the datasets whose names have the longest end in common with that of a table.
func (d *datasetNames) candidates(table []string) (found []int) {
	most := 0
	for i, parts := range d.parts {
		switch n := commonSuffix(parts, table); {
		case n < min(len(parts), len(table)) || n < most || len(table) > 1 && d.bare[i]:
		case n > most || len(found) == 1 && same(d.names[found[0]], d.names[i]):
			found, most = append(found[:0], i), n
		default:
			found = append(found, i)
		}
	}
	return found
}

// match returns the dataset that the SQL means by a table, or false if there is none, or nothing decides between several.
func (x *Names) match(d *datasetNames, table []string) (graph.Name, bool) {
	found := d.candidates(table)
	prefer := func(better func(namespace string, parts []string) bool) {
		worse := func(i int) bool { return !better(d.names[i].Namespace, d.parts[i]) }
		if len(found) > 1 && slices.ContainsFunc(found, func(i int) bool { return !worse(i) }) {
			found = slices.DeleteFunc(found, worse)
		}
	}
	prefer(func(namespace string, parts []string) bool { // with the same case
		stored := x.storedCase(namespace, table)
		return parts[len(parts)-1] == strings.Trim(stored[len(stored)-1], `"`)
	})
	prefer(func(_ string, parts []string) bool { return !x.qualifies(parts, len(table)+1) })
	prefer(func(namespace string, parts []string) bool {
		return len(parts) > 1 && strings.EqualFold(parts[len(parts)-2], cmp.Or(defaultSchema(namespace), "default"))
	})
	if len(found) != 1 {
		return graph.Name{}, false
	}
	return d.names[found[0]], true
}

func defaultSchema(namespace string) string {
	return graph.DefaultSchema(naming.PlatformOf(namespace).Scheme)
}

var withoutQuotes = strings.NewReplacer(`"`, "", "`", "", "[", "", "]", "")

// qualifies reports whether the SQL spells out the last n parts of a dataset's name.
func (x *Names) qualifies(parts []string, n int) bool {
	if len(parts) < n {
		return false
	}
	if x.plainSQL == "" {
		x.plainSQL = strings.ToLower(withoutQuotes.Replace(x.sql)) + " "
	}
	name := strings.ToLower(strings.Join(parts[len(parts)-n:], "."))
	for _, rest, found := strings.Cut(x.plainSQL, name); found && rest != ""; _, rest, found = strings.Cut(rest, name) {
		if strings.IndexByte(" \t\r\n,;().", rest[0]) >= 0 {
			return true
		}
	}
	return false
}

// storedCase returns the parts of a table's name as a database stores them: some fold what the SQL does not quote.
func (x *Names) storedCase(namespace string, table []string) []string {
	table = slices.Clone(table)
	for i, part := range table {
		ofConnection := i < len(table)-1 && (part == x.rule.Catalog || part == x.rule.Database)
		asItIs := naming.Identifier(namespace, part, false) == part && !strings.Contains(part, ".") // a dot keeps its quotes
		if asItIs || ofConnection {
			continue
		}
		table[i] = naming.Identifier(namespace, part, strings.Contains(x.sql, `"`+part+`"`))
	}
	return table
}

// commonSuffix counts how many parts the name of a dataset has in common with that of a table, from the end.
func commonSuffix(dataset, table []string) int {
	n := 0
	for ; n < min(len(dataset), len(table)); n++ {
		a, b := dataset[len(dataset)-1-n], table[len(table)-1-n]
		if !strings.EqualFold(a, b) && !(strings.HasSuffix(a, "*") && a == naming.Shards(b)) && !dated.Matches(a, b) {
			break
		}
	}
	return n
}
