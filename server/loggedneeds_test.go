package server

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"headwater/ingest/scan"
)

// loggedDaily returns the messages of a statement that a user has run on each of three days.
func loggedDaily(user, statement string) (messages []any) {
	const format = `{"query": {"namespace": "db", "time": %q, "user": %q, "statement": %q}}`
	for days := 3; days > 0; days-- {
		at := time.Now().AddDate(0, 0, -days).Format(time.RFC3339)
		messages = append(messages, fmt.Sprintf(format, at, user, statement))
	}
	return messages
}

func TestLoggedQueriesBreak(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.plant()
		query := `{ impact(of: ` + dbRef("crm.users#id") + `, change: DROP) {
			fixes { reason doubt needs { kind name statement observedDays } } }
			needs(of: ` + dbRef("crm.users") + `) { needs { name statement doubt columns { name } } } }`
		c.report("admin", loggedDaily("zqxclerk", "select zqxemail from crm.users where id = 'zqxliteral'")...)

		const fix = `"doubt":null,"needs":[{"kind":"LOGGED_QUERY","name":%s,"statement":%s,`
		const statement = `"select zqxemail from crm.users where id = '?'"`
		c.as("reader").await(query, fmt.Sprintf(fix, "null", statement))
		c.as("admin").want(query, fmt.Sprintf(fix, `"zqxclerk"`, statement))
		c.as("reader").want(query, fmt.Sprintf(fix, "null", statement))

		c.restrict()
		answer := c.ask("reader", query)
		if !strings.Contains(answer, fmt.Sprintf(fix, "null", "null")) || strings.Contains(answer, marker) {
			t.Errorf("a restricted reader gets %s", answer)
		}
	})
}

func TestObjectsInFilesNeedColumns(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		const loans = "create table loans (id int primary key, fee int);"
		send := func(name, ddl string) {
			o := scan.Options{Name: name, Namespaces: []string{"postgres://db:5432/lib"}, Dialect: "postgres"}
			c.sendSource("eu", o, map[string]string{"tables.sql": ddl})
		}
		const query = `{ impact(of: {namespace: "postgres://db:5432", name: "lib.public.loans", column: "id"},
			change: DROP) { fixes { needs { kind } } } }`
		const key, policy = `{"needs":[{"kind":"FOREIGN_KEY"}]}`, `{"needs":[{"kind":"POLICY"}]}`

		// The objects of two repositories add up, and each ends with its own definition.
		send("desk", loans+"create policy own on loans using (id > 0);")
		send("fines", "create table fines (loan int references loans (id));")
		c.as("reader").await(query, `"fixes":[`+key+","+policy+"]")
		send("desk", loans)
		c.as("reader").await(query, `"fixes":[`+key+"]")
	})
}

func TestAScanEndsALoggedKeyThatItLacks(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		log := func(at time.Time, statement string) {
			const format = `{"query": {"namespace": "postgres://db:5432", "time": %q, "statement": %q}}`
			c.report("admin", fmt.Sprintf(format, at.Format(time.RFC3339Nano), statement))
		}
		const query = `{ needs(of: {namespace: "postgres://db:5432", name: "lib.public.loans", column: "id"}) {
			needs { name } } }`
		log(time.Now().Add(-time.Hour), "create table lib.public.fines (loan int references lib.public.loans (id))")
		c.report("admin", `{"dataStore": {"namespace": "postgres://db:5432", "name": "lib.public.loans",
			"columns": [{"name": "id"}]}}`)
		c.as("reader").await(query, `"needs":[{"name":"fines_loan_fkey on table fines"}]`)
		c.report("admin", `{"dataStore": {"namespace": "postgres://db:5432", "name": "lib.public.loans",
			"reporter": "catalog", "columns": [{"name": "id"}]}}`)
		c.as("reader").await(query, `"needs":[]`)
		log(time.Now().Add(time.Minute), "create table lib.public.fees (loan int references lib.public.loans (id))")
		c.as("reader").await(query, `"needs":[{"name":"fees_loan_fkey on table fees"}]`)
	})
}

func TestTagsReachLoggedGeneratedColumns(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.as("admin").want(defineTags, `"changed":true`)
		c.report("admin",
			loggedDaily("dba", "create table crm.members (mail text, login text generated always as (lower(mail)))")[0],
			loggedDaily("dba", "alter table crm.members add host text generated always as (substr(mail, 3))")[1])
		c.as("admin").change(`kind: TAG, of: %s, value: "pii"`, dbRef("crm.members#mail"))
		for _, column := range []string{"login", "host"} {
			c.as("admin").await(`{ tagged(tag: "pii") { places { node { ... on Column { path } } } } }`, column)
		}
	})
}

func TestTriggersAndPartitionKeysInFilesNeedColumns(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		o := scan.Options{Name: "desk", Namespaces: []string{"postgres://db:5432/lib"}, Dialect: "postgres"}
		c.sendSource("eu", o, map[string]string{
			"stamp.sql": `create function stamp() returns trigger language plpgsql as
				$$ begin new.touched := now(); return new; end $$;`,
			"tables.sql": `create table staff (id int);
				create table loans (day date, fee int, touched date, clerk int, note text) partition by range (day);
				create trigger stamped before update of fee on loans for each row execute function stamp();
				create trigger gone before update of note on loans for each row execute function stamp();
				drop trigger gone on loans;
				create policy own on loans using (exists (select 1 from staff s where s.id = loans.clerk));`,
		})
		const trigger = `[{"name":"lib.public.loans.stamped"}]`
		for column, want := range map[string]string{
			"day": `[{"name":"the partition key"}]`, "fee": trigger, "touched": trigger, "note": `[],"certain":true`,
		} {
			const query = `{ needs(of: {namespace: "postgres://db:5432", name: "lib.public.loans", column: %q}) {
				needs { name } certain doubts { message } } }`
			c.as("reader").await(fmt.Sprintf(query, column), `"needs":`+want)
		}
	})
}
