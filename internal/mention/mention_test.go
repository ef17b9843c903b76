package mention

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// describe writes the tables of a set with the words of the text, as name:uses, and ? after those that are not sure.
func describe(s Set, text string) string {
	words := map[Word]string{}
	for _, w := range regexp.MustCompile(`[\pL\d_-]+`).FindAllString(strings.ReplaceAll(text, `\n`, " "), -1) {
		words[Hash(w)] = strings.ToLower(w)
	}
	uses := func(u Use) string {
		return map[Use]string{Reads: "r", Writes: "w", Reads | Writes: "rw", Writes | Defines: "d"}[u]
	}
	var list []string
	for _, t := range s.Tables {
		entry := strings.TrimPrefix(words[t.Schema]+"."+words[t.Name], ".") + ":" + uses(t.Use)
		if !t.Sure {
			entry += "?"
		}
		list = append(list, entry)
	}
	if s.Unnamed != 0 {
		list = append(list, "*:"+uses(s.Unnamed))
	}
	slices.Sort(list)
	return strings.Join(list, " ")
}

func TestFind(t *testing.T) {
	for _, c := range []struct {
		name       string
		language   Language
		text, want string
	}{
		{"SQL in a string", Program, `cur.execute("insert into mart.pay select a from hr.staff s join Teams t on s.id = t.id")`, "hr.staff:r mart.pay:w teams:r"},
		{"messages", SQL, "call log('Insert data into staff'); call log('Delete old rows from pay')", ""},
		{"descriptions in SQL Server", SQL, "exec sys.sp_addextendedproperty N'Note', @value=N'select from staff'", ""},
		{"a message in a template", SQL, `{{ run("merge pay using s") }} {{ fail("Merge condition for " ~ x) }}`, "pay:w"},
		{"flags", Config, `{"is_link_table": "yes", "drop_table": true, "issue_table": "staff"}`, "staff:rw"},
		{"a condition in a script", Script, `hive -e "select a from pay where meta_table='staff'"`, "pay:r"},
		{"a long run of joined commas", SQL, "set @q = 'select a from pay' + " + strings.Repeat("','+", 500_000) + "' staff'",
			"pay:r"},
		{"a path in a stage", SQL, "copy into @hr.outbox/pay.parquet from hr.pay", ""},
		{"labels", SQL, "set @m = 'Insert staff (new): ' + @n; set @m = 'Insert hr.pay: ' + @n", ""},
		{"columns before a variable", SQL, "set @q = 'insert pay (a) ' + @rows", "pay:w"},
		{"errors", SQL, "raiserror(N'select from staff', 1, 1) throw 50000, 'insert into pay', 1", ""},
		{"comments in other quotes", SQL, `comment "insert into pay"; comment on x is $$select from staff$$`, ""},
		{"SQL after a message", SQL, "print N'next' set @q = N'select a from staff'", "staff:r"},
		{"statements without INTO", SQL, "exec('insert pay select 1'); exec('delete s from staff s')", "pay:w staff:w"},
		{"the row of a trigger", SQL, "select nextval('s') into NEW.id", ""},
		{"tables after commas", Program, `q = "select a from staff s, hr.teams t where x"`, "hr.teams:r staff:r"},
		{"arguments after a query", Program, `run("select a from staff", conn, timeout)`, "staff:r"},
		{"imports and prose", Program, "x = 'select a from staff'\nfrom os import path\n# copied from teams\nimport a from 'b'", "staff:r"},
		{"methods with the names of keywords", Program, `df.select("a").join(other, "id"); os.path.join(a, b); d.update(e); x.insert(0, y)`, ""},
		{"joined strings", Program, "\"select a \" +\n \"from \" +\n \"staff where x\"", "staff:r"},
		{"a variable for the table", Program, `"select a from " + table + " where x"`, "*:r"},
		{"a variable for the schema", Program, `"insert into " + schema + ".pay values (1)"; f"delete from {db}.old where x"`, "old:w pay:w"},
		{"a list of names for a variable", Program, "for t in ['staff', 'teams']:\n  run(f'truncate table {t}')", "*:w staff:rw? teams:rw?"},
		{"plain strings", Program, `print("staff", row["pay_day"], {"team_id": 1})`, ""},
		{"strings that look like tables", Program, `copy("hr.staff", "pay_runs")`, "hr.staff:rw? pay_runs:rw?"},
		{"Spark", Program, `spark.read.table("staff").write.mode("x").saveAsTable(f"{db}.pay")`, "pay:w staff:r"},
		{"pandas", Program, `df.to_sql("pay", engine)`, "pay:w"},
		{"a path", Program, `read_it("s3://lake/raw/staff/")`, "raw.staff:rw?"},
		{"references", Program, `select a from ${ref("staff")} join {{ source('hr', 'teams') }}`, "hr:r staff:r teams:r"},
		{"a notebook", Program, "# MAGIC CREATE OR REPLACE TABLE pay AS\n# MAGIC SELECT a FROM staff", "pay:d staff:r"},
		{"escapes of JSON", Program, `["select a\n", "from\n", "\"hr\".\"staff\"\n"]`, "hr.staff:r"},
		{"brackets and backticks", Program, "'select a from [db].[hr].[staff] join `my-project.hr.teams` join db..pay'", "hr.staff:r hr.teams:r pay:r"},
		{"common table expressions", Program, `"with a as (select x from staff), b as (select 1) select x from a join b"`, "staff:r"},
		{"FROM in functions", Program, `"select extract(year from born), a is distinct from b from staff, unnest(x)"`, "staff:r"},
		{"MERGE and UPDATE", Program, `"merge into pay p using staff s on x when matched then update set a = 1; update teams set a = 2"`, "pay:w staff:r teams:w"},
		{"a connection", Program, `open(host: "db.example", :dbname => "my_shop", ghost: "hr.staff")`, "hr.staff:rw?"},
		{"a password", Program, `connect(password="very_secret")`, ""},
		{"keys", Config, "source_table: hr.staff\ntarget-table: pay\nname: pay_runs\nmutable: yes", "hr.staff:r pay:w"},
		{"SQL in XML", Config, `<select id="a">select a from staff where id = #{id}</select>`, "staff:r"},
		{"dynamic SQL", SQL, "select a from teams; exec('insert pay select a from hr.staff where b = ''x''')", "hr.staff:r pay:w"},
		{"the body of a function", SQL, "create function f() as $body$ select a from staff $body$; select b from teams", "staff:r"},
		{"connectors", SQL, "create table t (a int) with ('topic' = 'staff-events'); select 1 where table_name = 'x'", "staff-events:rw"},
		{"descriptions", SQL, `create table t (a int comment 'it\'s to update x set by hand'); comment on table t is 'we copy rows, and select a from b'`, ""},
		{"values in a comment", BrokenSQL, "-- -d target_table=mart.pay -d day=today\ninsert into ${target_table} select 1", "*:w mart.pay:w?"},
		{"names in a script", Script, "pg_dump -t teams db; ls -t old; send hr.staff > out; python run.py; source('tools.R')", "hr.staff:rw? teams:r"},
		{"COPY and TRUNCATE", Program, `f("COPY staff (a, b) TO STDOUT", "COPY pay FROM STDIN", "truncate teams", "Copy files to it", "insert coins")`, "pay:w staff:rw teams:w"},
		{"aliases", BrokenSQL, "select s.a from hr.staff people jion teams t", "hr.staff:r jion:rw? s.a:rw? teams:rw?"},
		{"INSERT IGNORE", SQL, "insert ignore into pay values (1)", "pay:w"},
		{"builders of queries", Program, `knex("staff").select("born")`, "staff:rw"},
		{"modes of files", Program, `run(f"delete from {t}"); open(p, "a")`, "*:w"},
		{"files and messages", SQL, "print 'truncate table pay'; bulk insert pay from 'pay.csv'", "pay:w"},
		{"words in a literal", SQL, "select case when a then 'TAKEN FROM STOCK' end from teams", ""},
		{"DELETE in prose", Program, "x = 'Will delete the oldest of the files that it gets at night from servers'\nfrom os import path", ""},
		{"other things that are copied or resolved", Program, "COPY setup.py setup.cfg ./\nrequire.resolve('zoom')\n'copy hr.staff to stdout'", "hr.staff:r"},
		{"comments", SQL, "-- insert into a\n/* it's\ninsert into b */ select 'x'", ""},
		{"damaged keywords", BrokenSQL, "insrt pay select 1 frm hr.staff", "frm:rw? hr.staff:rw? insrt:rw? pay:rw?"},
		{"other alphabets", Program, `"select a from Größen"`, "größen:r"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := describe(Find(c.text, c.language), c.text); got != c.want {
				t.Errorf("got  %s\nwant %s", got, c.want)
			}
		})
	}
}

func TestColumns(t *testing.T) {
	for text, want := range map[string]string{
		`"select s.born, count(*), a * 2 from staff s where address.city = 1"`: "born address.zip",
		`host: "a.b"; "select born from staff"`:                                "born",
		`"select * from staff"`:                                                "born pay address.zip",
		`"select s.* from staff s"`:                                            "born pay address.zip",
		`f"select {columns} from staff"`:                                       "born pay address.zip",
		`"select " + columns + " from staff"`:                                  "born pay address.zip",
		`spark.table("staff").select("born")`:                                  "born pay address.zip",
		`"select born from staff"; f("hr.others")`:                             "born pay address.zip",
	} {
		s := Find(text, Program)
		used := slices.DeleteFunc([]string{"born", "pay", "address.zip"}, func(c string) bool { return !s.MayUse(c) })
		if got := strings.Join(used, " "); got != want {
			t.Errorf("%s may use %q, want %q", text, got, want)
		}
	}
}

func TestLines(t *testing.T) {
	s := Find("/* a\nb */\n-- c\nexec('select a\nfrom staff')", SQL)
	if len(s.Tables) != 1 || s.Tables[0].Line != 5 {
		t.Errorf("got %+v, want staff in line 5", s.Tables)
	}
}

func TestNamesMatch(t *testing.T) {
	for _, c := range []struct {
		a, b string
		want bool
	}{
		{"db.hr.staff", "HR.Staff", true}, {"db.hr.staff", "staff", true}, {`hr."Staff"`, "${x}.staff", true},
		{"/raw/staff/", "raw.staff", true}, {"hr.staff", "old.staff", false}, {"hr.staff", "hr.teams", false},
	} {
		if got := Named(c.a, Reads).Matches(Named(c.b, Reads)); got != c.want {
			t.Errorf("%s matches %s: %t", c.a, c.b, got)
		}
	}
	for _, file := range []string{"m/pay.sql", "mart.pay.sql", "V2__pay.sql", "load_pay.sh", "pay/query.sql"} {
		if !slices.ContainsFunc(OfPath(file), Named("mart.pay", Writes).Matches) {
			t.Errorf("%s is not named after mart.pay", file)
		}
	}
}

func TestLongTextsAreLimited(t *testing.T) {
	var text strings.Builder
	for i := range 3 * maxTables {
		fmt.Fprintf(&text, "word%d ", i)
	}
	s := Find(text.String()+"select a from staff", BrokenSQL)
	if len(s.Tables) != maxTables || !slices.ContainsFunc(s.Tables, Named("staff", Reads).Matches) || s.Columns != nil {
		t.Errorf("got %d tables and %d columns; want the limit with staff in it, and any column", len(s.Tables), len(s.Columns))
	}
}

func FuzzFind(f *testing.F) {
	f.Add(`select a from "${x}".[b] join s3://a/b/ {{ ref('c') }} $$ /* %(a)s`)
	f.Fuzz(func(t *testing.T, text string) {
		for language := range BrokenSQL + 1 {
			for _, table := range Find(text, language).Tables {
				if table.Name == 0 || table.Use == 0 || int(table.Line) > 1+strings.Count(text, "\n") {
					t.Errorf("invalid mention %+v", table)
				}
			}
		}
	})
}

func TestAFileIsNotKnownByItsExtension(t *testing.T) {
	file := Named("out/fares.csv", Reads)
	if file.Matches(Named("csv", Reads)) || !file.Matches(Named("fares.csv", Reads)) {
		t.Error("out/fares.csv must match fares.csv, and not the word csv")
	}
}

func TestWholeRowsHaveEveryColumn(t *testing.T) {
	for text, want := range map[string]bool{
		`"select id from hr.staff order by %s"`: true,
		`"copy hr.staff to stdout"`:             true, `"select row_to_json(s) from hr.staff s"`: true, `"select upper(name) from hr.staff s"`: false,
	} {
		if found := Find(text, Program); found.MayUse("pay") != want {
			t.Errorf("%s may use any column: %v, want %v", text, !want, want)
		}
	}
}

func TestACompressedFileIsKnownByItsStem(t *testing.T) {
	for _, extension := range []string{".json.gz", ".csv.gz", ".jsonl.zst"} {
		fares, crews := Named("out/fares"+extension, Reads), Named("out/crews"+extension, Reads)
		if fares.Matches(crews) || !fares.Matches(Named("fares"+extension, Reads)) {
			t.Errorf("%s: files are not told apart by their stems", extension)
		}
		found := Find(`load("s3://lake/out/fares`+extension+`")`, Script).Tables
		found = append(found, Find(`load("fares`+extension+`")`, Program).Tables...)
		if !slices.ContainsFunc(found, fares.Matches) || slices.ContainsFunc(found, crews.Matches) {
			t.Errorf("%s: a text mentions %v, want only %v", extension, found, fares)
		}
	}
	if CanName("out/${table}.csv.gz") {
		t.Error("a file with a variable as its stem can be named")
	}
}

func TestInSchema(t *testing.T) {
	for text, staysOpen := range map[string]bool{
		"insert into late select * from loans":                       false,
		"use archive; insert into late select 1":                     true,
		"set search_path = archive; insert into late select 1":       true,
		"insert into ${target}.late select 1":                        true,
		"execute format('insert into %I.late select 1', kept_there)": true,
	} {
		tables := InSchema(Find(text, Program).Tables, text, "public")
		if !slices.ContainsFunc(tables, Named("lib.public.late", Writes).Matches) ||
			slices.ContainsFunc(tables, Named("lib.archive.late", Writes).Matches) != staysOpen {
			t.Errorf("%s: got %v", text, tables)
		}
	}
}
