package parser

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/ingest"
	"headwater/ingest/task"
	"headwater/internal/mention"
)

func TestTasksRecordTheSchemasThatTheyDependOn(t *testing.T) {
	const (
		server = "mysql://db:3306"
		cdc    = `{"connector.class": "io.debezium.connector.mysql.MySqlConnector", "database.hostname": "db", ` +
			`"topic.prefix": "cdc", "table.include.list": %q}`
		sqoop   = "sqoop import --connect jdbc:mysql://db/shop --target-dir hdfs://nn/out "
		longest = "psql -h pg -c 'insert into mart.the_longest_script (a, b, c) select a, b, c from raw.source'\n"
	)
	env := &testEnv{columns: map[task.Ref][]string{
		{Namespace: server, Name: "shop.src"}: {"x", "y"}, {Namespace: server, Name: "shop.dst"}: {"y", "x"},
	}}
	decode := task.NewDecoder(func(t *task.Task) task.Parsed { return ParseWith(env, t) })
	for _, c := range []struct{ kind, config, want string }{
		{"kafka-connect", fmt.Sprintf(cdc, "shop.src"), "shop.src"},
		{"kafka-connect", fmt.Sprintf(cdc, "shop.s.*"), "pattern, shop.src"},
		{"shell", sqoop + "--table src", "shop.src by position"},
		{"shell", sqoop + "--table src --columns x,y", ""},
		{"shell", sqoop + `--query 'select * from src where $CONDITIONS'`, "shop.src by position"},
		{"shell", sqoop + `--query 'select x from src where $CONDITIONS'`, ""},
		{"shell", longest + "mysql -h db shop -e 'insert into dst (x) select x from src'", ""},
		{"shell", longest + "mysql -h db shop -e 'insert into dst select x, y from src'",
			"shop.dst by position, shop.src by position"},
	} {
		one := task.Task{Namespace: "n", ID: "t", Type: c.kind, Config: task.Text(c.config)}
		one.Servers = []string{"kafka://broker:9092"}

		// The lookups are in one of the facets of the task.
		var got []string
		for _, o := range decode(ingest.Message{Body: one.Message(), Received: time.Unix(1, 0)}).Deltas[0].Observed {
			var facets map[string]json.RawMessage
			var lookups []mention.Lookup
			_ = json.Unmarshal(o.Facets, &facets)
			_ = json.Unmarshal(facets[mention.LookupsFacet], &lookups)
			for _, l := range lookups {
				if l.Pattern != "" {
					l.Name = "pattern"
				}
				got = append(got, l.Name+map[bool]string{true: " by position"}[l.ByPosition])
			}
		}
		if slices.Sort(got); strings.Join(got, ", ") != c.want {
			t.Errorf("%s depends on %q, want %q", c.config, got, c.want)
		}
	}
}
