package audit

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/ingest/metadata"
	"headwater/internal/testkit/graphtest"
)

// dependentsAfter describes what needs each table after some deltas.
func dependentsAfter(t *testing.T, deltas []graph.Delta) string {
	lists := map[string]metadata.DependentList{}
	for _, d := range deltas {
		if d.Origin != graph.LoggedDependentsOrigin {
			continue
		}
		var facets map[string]metadata.DependentList
		for _, o := range d.Observed {
			if err := json.Unmarshal(o.Facets, &facets); err != nil {
				t.Fatal(err)
			}
		}
		lists[d.Subject.Name[strings.LastIndexByte(d.Subject.Name, '.')+1:]] = facets[metadata.LoggedDependentsFacet]
	}
	var all []string
	for table, list := range lists {
		for _, o := range list.Objects {
			all = append(all, fmt.Sprintf("%s needs %s%v", o.Name, table, o.Columns))
		}
	}
	slices.Sort(all)
	return strings.Join(all, "; ")
}

func TestLoggedObjectsNeedTheirColumns(t *testing.T) {
	const (
		tables    = "CREATE TABLE u (id int PRIMARY KEY, org int); CREATE TABLE o (who int, fee int); "
		key       = tables + "ALTER TABLE o ADD CONSTRAINT k FOREIGN KEY (who) REFERENCES u; "
		generated = tables + "ALTER TABLE o ADD tax int GENERATED ALWAYS AS (fee * 2) STORED; "
		policy    = tables + "CREATE POLICY p ON o USING (who IN (SELECT u.id FROM u)) WITH CHECK (fee > 0); "
		trigger   = tables + "CREATE TRIGGER t BEFORE UPDATE OF fee ON o FOR EACH ROW WHEN (old.who <> new.who) " +
			"EXECUTE FUNCTION f(); "
		keyOfO = "k on table o needs u[id]"
	)
	for _, c := range []struct{ namespace, statements, want string }{
		{postgres, key, keyOfO},
		{postgres, "CREATE TABLE o (who int REFERENCES u (id))", "o_who_fkey on table o needs u[id]"},
		{postgres, "CREATE TABLE o (who int REFERENCES u)", "o_who_fkey on table o needs u[*]"},
		{postgres, key + "ALTER TABLE o DROP CONSTRAINT k", ""},
		{postgres, key + "ALTER TABLE o RENAME CONSTRAINT k TO l", "l on table o needs u[id]"},
		{postgres, key + "ALTER TABLE o DROP COLUMN who", ""},
		{postgres, key + "ALTER TABLE o DROP COLUMN fee", keyOfO},
		{postgres, key + "ALTER TABLE u RENAME COLUMN id TO uid", "k on table o needs u[uid]"},
		{postgres, key + "ALTER TABLE u RENAME TO v", "k on table o needs v[id]"},
		{postgres, key + "ALTER TABLE o RENAME TO p; ALTER TABLE p DROP CONSTRAINT k", ""},
		{postgres, key + "DROP TABLE o", ""},
		{postgres, key + "DROP TABLE u CASCADE; CREATE TABLE u (id int)", ""},
		{postgres, key + "CREATE TABLE IF NOT EXISTS o (who int)", keyOfO},
		{postgres, key + "TRUNCATE o; ALTER TABLE u ADD note text", keyOfO},
		{postgres, key + "BEGIN; DROP TABLE o; ROLLBACK; ALTER TABLE u RENAME id TO n", "k on table o needs u[n]"},
		{postgres, generated, "tax needs o[fee]"},
		{postgres, generated + "ALTER TABLE o RENAME tax TO vat", "vat needs o[fee]"},
		{postgres, generated + "ALTER TABLE o ALTER tax DROP EXPRESSION", ""},
		{postgres, policy, "p on table o needs o[fee who]; p on table o needs u[id]"},
		{postgres, policy + "ALTER POLICY p ON o USING (true)", "p on table o needs o[fee]"},
		{postgres, policy + "DROP POLICY p ON o", ""},
		{postgres, trigger, "shop.public.o.t needs o[fee who]"},
		{postgres, trigger + "DROP TRIGGER t ON o", ""},
		{postgres, "CREATE TABLE o (day date, id int) PARTITION BY RANGE (day)", "the partition key needs o[day]"},
		{mysql, key, "k on table o needs o[who]; " + keyOfO},
		{mysql, tables + "ALTER TABLE o ADD FOREIGN KEY (who) REFERENCES u (id); " +
			"ALTER TABLE o ADD FOREIGN KEY (fee) REFERENCES u (org); ALTER TABLE o DROP FOREIGN KEY o_ibfk_1",
			"o_ibfk_2 on table o needs o[fee]; o_ibfk_2 on table o needs u[org]"},
		{snowflake, key, ""}, // it does not enforce keys
	} {
		deltas := newLog().run(c.namespace, "1", strings.TrimSuffix(c.statements, "; "))
		if got := dependentsAfter(t, deltas); got != c.want {
			t.Errorf("%s:\ngot  %q\nwant %q", c.statements, got, c.want)
		}
	}
}

func TestLoggedObjectsOutlastTheState(t *testing.T) {
	l := newLog()
	deltas := l.run(postgres, "1",
		"CREATE TABLE o (who int REFERENCES u (id)); CREATE TABLE p (org int REFERENCES u (org))")
	graphtest.Feed(t, l.options.Graph.(*graphtest.Model), deltas...)
	clear(l.state)
	l.Decoder = NewDecoder(l.options)
	deltas = append(deltas, l.run(postgres, "1", "ALTER TABLE o DROP who")...)
	if got := dependentsAfter(t, deltas); got != "p_org_fkey on table p needs u[org]" {
		t.Errorf("got %q", got)
	}
}
