package jobname

import (
	"testing"

	"headwater/graph"
	"headwater/ingest"
)

func TestFold(t *testing.T) {
	for _, c := range [][2]string{
		{"nightly_sales.load", ""},
		{"test.jaffle_shop.unique_stg_payments_payment_id.3744510712", ""}, // the hash is part of the test's name
		{"shop.marts.jaffle.revenue.build.run", "shop.marts.jaffle.revenue"},
		{"shop.marts.jaffle.revenue.build.test", "shop.marts.jaffle.revenue.test"},
		{"ci.build.release", ""},
		{"taxi.adaptive_spark_plan.lake_trips", "taxi.write.lake_trips"},
		{"taxi.execute_insert_into_hadoop_fs_relation_command.lake_trips", "taxi.write.lake_trips"},
		{"taxi.execute_insert_into_hive_table.db_trips", "taxi.write.db_trips"},
		{"taxi.adaptive_spark_plan", ""},
		{"load_orders_2026-12-21", "load_orders_{date}"},
		{"load_orders_20261221", "load_orders_{date}"},
		{"load-20261221T034110Z.step2", "load-{date}.step2"},
		{"scheduled__2026-12-21T03:41:10.123456+00:00", "scheduled__{date}"},
		{"export 1782013270 part", "export {date} part"},
		{"export_1782013270123", "export_{date}"},
		{"sync_0b5f4b1e-9c7e-4a49-8f0e-0d9c3b1f7a55_eu", "sync_{id}_eu"},
		{"20261221_034110_00042_abcde", "{id}"},
		{"application_1782013270123_0042", "{id}"},
		{"etl.9e107d9d372bb6826bd81d3542a419d6", "etl.{id}"},
		{"hourly_2026122103.load", "hourly_{date}.load"},
		{"hourly_2026-12-21T03", "hourly_{date}"},
		{"hourly 2026-12-21 03", "hourly {date}"},
		{"hourly/2026/12/21/03", "hourly/{date}"},
		{"hourly_2026_12_21t03", "hourly_{date}"},
		{"load dt=2026-12-21/hour=03", "load dt={date}"},
		{"load 2026-12-21 035", "load {date} 035"},
		{"sync_0b5f4b1e_9c7e_4a49_8f0e_0d9c3b1f7a55.write", "sync_{id}.write"},
		{"daily_2026-12-21_123", "daily_{date}_123"},
		{"load_7739201107_2026-12-21", "load_7739201107_{date}"},
		{"account-4711-202612219999", ""}, // a longer number is no date
		{"2026-12-21/2026-12-22", "{date}/{date}"},
	} {
		want := c[1]
		if want == "" {
			want = c[0]
		}
		if got, _ := fold(c[0]); got != want {
			t.Errorf("%s: got %s, want %s", c[0], got, want)
		}
	}
}

func TestNames(t *testing.T) {
	job := func(name string) graph.Name {
		return graph.Name{Kind: graph.ProcessKind, Namespace: "trino://host:8080", Name: name}
	}
	writes := func(table string) graph.Content {
		return graph.Content{Writes: []graph.Dataset{{Name: graph.Name{Kind: graph.DataStoreKind, Namespace: "hive", Name: table}}}}
	}
	var rules []Rule
	for _, c := range [][3]string{{"", `orders-(\w+)-\d+`, "orders of $1"}, {"trino://*", `keep.*`, "$0"}, {"other*", `.*`, "never"}} {
		r, err := NewRule(c[0], c[1], c[2])
		if err != nil {
			t.Fatal(err)
		}
		rules = append(rules, r)
	}
	for _, c := range [][3]string{{"[", "a", "b"}, {"", "(", "b"}, {"", "a", ""}, {"", "", "b"}} {
		if _, err := NewRule(c[0], c[1], c[2]); err == nil {
			t.Errorf("%q: no error", c)
		}
	}
	for _, c := range []struct {
		name    string
		content graph.Content
		want    string
	}{
		{"20261221_034110_00042_abcde", graph.Content{SQL: "INSERT INTO sales.daily SELECT * FROM orders WHERE day = DATE '2026-12-21'", Dialect: "trino"}, "INSERT INTO sales.daily cfb6b0db"},
		{"20261222_034110_00007_abcde", graph.Content{SQL: "INSERT INTO sales.daily\nSELECT * FROM orders WHERE day = DATE '2026-12-22'", Dialect: "trino"}, "INSERT INTO sales.daily cfb6b0db"},
		{"20261222_034110_00008_abcde", graph.Content{SQL: "SELECT count(*) FROM orders", Dialect: "trino"}, "SELECT bcf775f2"},
		{"20261222_034110_00009_abcde", graph.Content{SQL: "CREATE TABLE a.b(x int)", Dialect: "trino"}, "CREATE TABLE a.b 61de8096"},
		{"sync 0b5f4b1e-9c7e-4a49-8f0e-0d9c3b1f7a55", writes("a"), "sync {id} a"},
		{"0b5f4b1e-9c7e-4a49-8f0e-0d9c3b1f7a55", writes("b"), "b"},
		{"daily_2026-12-21", writes("a"), "daily_{date}"},
		{"orders-eu-42", writes("a"), "orders of eu"},
		{"keep_2026-12-21", writes("a"), "keep_2026-12-21"},
	} {
		decode := NewDecoder(rules, func(ingest.Message) ingest.Decoded {
			content := c.content
			content.Processes = []graph.ProcessFlow{{From: job("first_2026-12-21"), To: job(c.name)}}
			return ingest.Decoded{Deltas: []graph.Delta{{Subject: job(c.name), Content: content, Observed: []graph.Observation{{Name: job(c.name)}}}}}
		})
		d := decode(ingest.Message{}).Deltas[0]
		if d.Subject != job(c.want) || d.Observed[0].Name != d.Subject {
			t.Errorf("%s: got %s, want %s", c.name, d.Subject.Name, c.want)
		}
		if p := d.Content.Processes[0]; p.From != job("first_{date}") || p.To != d.Subject {
			t.Errorf("%s: depends on %s, which leads to %s", c.name, p.From.Name, p.To.Name)
		}
	}
}
