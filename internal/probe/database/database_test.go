package database

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"headwater/internal/testkit/dbtest"
)

func TestPostgres(t *testing.T) {
	s := dbtest.StartPostgres(t)
	dbtest.Execute(t, s.Postgres("postgres"), `create user reader password 'hunter2'`,
		`create table "odd""name" (id int primary key, note text, photo bytea, at timestamptz)`,
		`insert into "odd""name" values (1, 'old', null, null), (2, repeat('x', 20000), null, null)`,
		`update "odd""name" set note = 'new', at = '2020-03-05 16:07+01' where id = 1`,
		`create table guarded (note text)`, `alter table guarded enable row level security`,
		`create table written (note text)`,
		`create function writes() returns text language sql as $$ insert into written values ('x') returning note $$`,
		`create view writing as select writes() as note`,
		`create view failing as select note::int as note from "odd""name"`,
		`grant all on all tables in schema public to reader`)
	check(t, "postgres://reader:hunter2@127.0.0.1:"+s.Port+"/postgres", map[string]string{
		`postgres.public.odd"name`: "[1 new 2020-03-05 15:07:00+00] [2 16000 ]",
		"postgres.public.guarded":  notAllowed,
		"postgres.public.written":  "",
		"postgres.public.writing":  "the server answers with SQLSTATE 25006", // the transaction is read-only
		"postgres.public.failing":  "the server answers with SQLSTATE 22P02", // its message has a value
	})
}

func TestMariaDB(t *testing.T) {
	s, db := dbtest.StartMariaDB(t)
	dbtest.Execute(t, db, "create database shop", "create user reader identified by 'hunter2'",
		"create table shop.`odd``name` (id int primary key, note text, photo blob, updated_at datetime)",
		"insert into shop.`odd``name` values (1, 'new', null, '2020-03-05 15:07'), (2, repeat('x', 20000), null, null)",
		"create table shop.written (note text)",
		"grant all on shop.* to reader")
	check(t, "mysql://reader:hunter2@127.0.0.1:"+s.Port+"/shop", map[string]string{
		"shop.odd`name": "[1 new 2020-03-05 15:07:00] [2 16000 ]",
		"shop.written":  "",
	})
}

// check reads all tables, newest rows first, and compares the rows or the refusal of each.
func check(t *testing.T, url string, want map[string]string) {
	for _, wrong := range []string{strings.Replace(url, "hunter2", "hunter3", 1), url + "_other", url + "#hunter"} {
		if _, err := Open(t.Context(), wrong); err == nil || strings.Contains(err.Error(), "hunter") {
			t.Errorf("got %v, want an error without the password", err)
		}
	}
	db, err := Open(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	err = db.query(t.Context(), "insert into written values ('x')", nil)
	if err == nil || !strings.Contains(strings.ToLower(err.Error()), "only transaction") {
		t.Errorf("a write got %v, want an error about the read-only transaction", err)
	}
	if len(db.Tables) != len(want) {
		t.Errorf("%d tables, want %d", len(db.Tables), len(want))
	}
	for _, table := range db.Tables {
		var columns []*Column
		for _, c := range table.Columns {
			if c.IsReadable {
				columns = append(columns, &c)
			}
		}
		var rows []string
		err := table.Read(t.Context(), columns, 10, true, func(row []string) {
			longest := strings.Repeat("x", MaxValue)
			rows = append(rows, strings.Replace(fmt.Sprint(row), longest, fmt.Sprint(MaxValue), 1))
		})
		if refusal, ok := errors.AsType[*Refusal](err); ok {
			rows, err = []string{refusal.Reason}, nil
		}
		if got := strings.Join(rows, " "); got != want[table.Name] || err != nil {
			t.Errorf("%s: got %.100q, %v; want %q", table.Name, got, err, want[table.Name])
		}
	}
}
