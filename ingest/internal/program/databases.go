package program

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/pgsession"
	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/rules"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

func init() {
	register(library{
		words: ".execute .query( .run_query copy_expert copy_from execute_values execute_batch duckdb getConnection prepareStatement " +
			"JdbcTemplate jdbcTemplate",
		calls: map[string]func(*reader, eval.Args) eval.Value{
			"sqlalchemy.create_engine sqlalchemy.create_async_engine pyodbc.connect DriverManager.getConnection": func(r *reader, a eval.Args) eval.Value {
				return r.connect("", a)
			},
			"cassandra.Cluster": func(r *reader, a eval.Args) eval.Value {
				hosts := append(r.texts(a.Get(0, "contact_points")), "")
				return r.connectTo(r.database("cassandra", hosts[0], r.text(a.Get(1, "port")), ""))
			},
			"sqlalchemy.text psycopg2.SQL psycopg.SQL psycopg2.AsIs": func(_ *reader, a eval.Args) eval.Value { return a.Get(0) },
			"sqlalchemy.sessionmaker sqlalchemy.Session sqlalchemy.scoped_session": func(r *reader, a eval.Args) eval.Value {
				return r.connectionAmong(a.Values())
			},
			"urllib.quote_plus": func(r *reader, a eval.Args) eval.Value {
				if strings.Contains(strings.ToLower(r.m.Text(a.Get(0))), "server=") { // for odbc_connect
					return a.Get(0)
				}
				return r.m.Derived(a.Values()...)
			},
			"URL.create sqlalchemy.URL": func(r *reader, a eval.Args) eval.Value {
				if odbc := field(a.Get(6, "query"), "odbc_connect"); odbc != nil {
					return r.m.Concat(r.m.Text(a.Get(0, "drivername")), ":///?odbc_connect=", r.m.Text(odbc))
				}
				part := func(i int, name string) string { return r.m.Text(either(a.Get(i, name), "")) }
				return part(0, "drivername") + "://" + strings.TrimSuffix(part(3, "host")+":"+part(4, "port"), ":") + "/" + part(5, "database")
			},
			"psycopg2.Identifier psycopg.Identifier": func(r *reader, a eval.Args) eval.Value {
				return r.m.Concat(`"`, r.m.Join(eval.ListOf(a.List...), `"."`), `"`)
			},
			"psycopg2.Literal psycopg.Literal psycopg2.Placeholder psycopg.Placeholder": func(*reader, eval.Args) eval.Value { return "%s" },
			"psycopg2.execute_values psycopg2.execute_batch": func(r *reader, a eval.Args) eval.Value {
				return r.connectionAmong(a.List).execute(a.Get(1, "sql"), a.From(2).Values())
			},
			"duckdb.sql duckdb.execute duckdb.query duckdb.register": func(r *reader, a eval.Args) eval.Value {
				return r.m.Call(r.m.Attribute(r.connectTo(r.database("duckdb", "", "", "")), a.Name), a)
			},
		},
		find: func(r *reader, name string) eval.Value {
			if scheme := driverOf(name); scheme != "" && slices.Contains(connecting, lastPart(name)) {
				return &imported{r, name, func(r *reader, a eval.Args) eval.Value { return r.connect(scheme, a) }}
			}
			return nil
		},
		methods: map[string]func(*reader, *eval.Unknown, eval.Args) eval.Value{
			"copy_expert copy_from": func(r *reader, _ *eval.Unknown, a eval.Args) eval.Value {
				return r.m.Call(r.m.Attribute(r.connectionAmong(nil), a.Name), a)
			},
			"fetchall fetchmany fetchone": func(r *reader, of *eval.Unknown, a eval.Args) eval.Value { return r.fetched(of, a.Name) },
			"scalar scalar_one scalar_one_or_none": func(r *reader, of *eval.Unknown, a eval.Args) eval.Value {
				return r.m.Derived(r.fetched(of, a.Name))
			},
		},
	})
	connectionMethods = eval.Methods[*connection]{
		"cursor connect connection begin transaction raw_connection getconn acquire createStatement execution_options get_conn get_cursor " +
			"get_sqlalchemy_engine get_client get_uri": func(_ *eval.Machine, c *connection, a eval.Args) eval.Value {
			next := c.cursor()
			next.isCursor = strings.HasSuffix(a.Name, "cursor") || a.Name == "createStatement"
			return next
		},
		"execute executemany executescript execute_string exec_driver_sql executeQuery executeUpdate addBatch prepareStatement prepareCall " +
			"run sql query command scalars": func(_ *eval.Machine, c *connection, a eval.Args) eval.Value {
			if a.Name == "query" && c.r.hasMapped(a.List...) {
				return c.useMapped(a)
			}
			cursor := c
			if strings.HasPrefix(a.Name, "prepare") {
				cursor = c.cursor()
			}
			for _, sql := range c.r.flat(a.Get(0, "sql", "query", "statement", "operation")) {
				cursor.execute(sql, a.From(1).Values())
			}
			return cursor
		},
		"get_records get_first get_pandas_df get_df fetch fetchrow fetchval query_df query_dataframe": func(_ *eval.Machine, c *connection, a eval.Args) eval.Value {
			return c.r.fetched(c.execute(a.Get(0, "sql", "query"), nil), a.Name)
		},
		"fetchall fetchmany fetchone fetch_pandas_all fetchdf fetch_df df pl arrow to_df to_pandas all mappings result_rows collect": func(_ *eval.Machine, c *connection, a eval.Args) eval.Value {
			return c.r.fetched(c.rows, a.Name)
		},
		mappedWrites: func(_ *eval.Machine, c *connection, a eval.Args) eval.Value { return c.useMapped(a) },
		"commit rollback": func(_ *eval.Machine, c *connection, a eval.Args) eval.Value {
			c.r.session(c.target).endTransaction(pgsession.Parse(a.Name).Verb)
			return nil
		},
		"callproc": func(m *eval.Machine, c *connection, a eval.Args) eval.Value {
			return c.execute("CALL "+m.Text(a.Get(0))+"()", nil)
		},
		"table": func(_ *eval.Machine, c *connection, a eval.Args) eval.Value {
			return c.r.read(c.r.table(c.db, a.Get(0)))
		},
		"read_csv read_parquet read_json": func(_ *eval.Machine, c *connection, a eval.Args) eval.Value { return readFrame(c.r, a) },
		"register": func(m *eval.Machine, c *connection, a eval.Args) eval.Value {
			c.r.defineLocal(c.target, c.r.text(a.Get(0)), a.Get(1))
			return c
		},
		"insert_rows insert insert_df": func(_ *eval.Machine, c *connection, a eval.Args) eval.Value {
			if to := c.r.table(c.db, a.Get(-1, "database"), a.Get(0, "table")); to.Name != "" {
				c.noteInsert(to, a.Values()...)
				t := Transfer{To: to, Unchanged: true, Columns: c.r.texts(a.Get(2, "target_fields", "column_names"))}
				t.ByName = a.Name == "insert_df" && t.Columns == nil
				c.r.transfer(t, a.Get(1, "rows", "data", "df"))
			}
			return nil
		},
		"write_pandas": func(_ *eval.Machine, c *connection, a eval.Args) eval.Value {
			c.r.write(c.r.table(c.db, a.Get(-1, "database"), a.Get(-1, "schema"), a.Get(1, "table_name")), a.Get(0, "df"))
			return nil
		},
		"copy_expert": func(_ *eval.Machine, c *connection, a eval.Args) eval.Value {
			return c.copy(a.Get(0, "sql"), a.Get(1, "file", "filename"))
		},
		"copy_from bulk_load": func(m *eval.Machine, c *connection, a eval.Args) eval.Value {
			file, table := a.Get(0, "file"), a.Get(1, "table")
			if a.Name == "bulk_load" {
				file, table = a.Get(1, "tmp_file"), a.Get(0, "table")
			}
			return c.copy("COPY "+m.Text(table)+" FROM STDIN", file)
		},
	}.Split()
}

// A connection is one to a database, a cursor or a statement of it, or what makes these.
type connection struct {
	r *reader
	target
	// rows are those of its last query. filled are the tables into which its last statement puts its parameters.
	rows   *eval.Unknown
	filled []task.Ref
	// id is its key in connectionIDs, or empty.
	id string
	// isCursor is set if the transaction goes on after it is closed.
	isCursor bool
}

var connectionMethods eval.Methods[*connection]

// Attribute implements eval.Object.
func (c *connection) Attribute(m *eval.Machine, name string) (eval.Value, bool) {
	if strings.HasPrefix(name, "set") && c.filled != nil { // a parameter in JDBC
		return eval.Method(func(_ *eval.Machine, a eval.Args) eval.Value {
			for _, table := range c.filled {
				c.r.transfer(Transfer{To: table}, a.List...)
			}
			return nil
		}), true
	}
	method, ok := connectionMethods.Bind(c, name)
	if ok && c.r.program.Rules.Match(rules.Function, name) != nil {
		return c.r.describedMethod(c, name, method), true
	}
	return method, ok
}

// Call implements eval.Callable, for a factory of sessions.
func (c *connection) Call(*eval.Machine, eval.Args) eval.Value { return c.cursor() }

// Enter implements eval.Context. The transaction ends with the block.
func (c *connection) Enter(*eval.Machine) (eval.Value, func()) {
	return c, func() {
		if !c.isCursor {
			c.r.session(c.target).endTransaction(pgsession.Commit)
		}
	}
}

// Carried implements eval.Carrier.
func (c *connection) Carried(*eval.Machine) []eval.Rows { return c.rows.Rows }

// Fetched implements eval.Cursor.
func (c *connection) Fetched() *eval.Unknown { return c.rows }

func (c *connection) cursor() *connection {
	return &connection{r: c.r, target: c.target, id: c.id, rows: &eval.Unknown{}}
}

// same returns a new value with the rows of another, as they are.
func (r *reader) same(u *eval.Unknown) *eval.Unknown {
	again := r.m.Derived(u)
	again.Unchanged = u.Unchanged
	return again
}

// connectionAmong returns the connection among some values. If there is none, it is the last that the program has made, or else one
// to the database that it most likely means.
func (r *reader) connectionAmong(values []eval.Value) *connection {
	for _, v := range values {
		if instance, ok := v.(*eval.Instance); ok {
			v = instance.Base
		}
		switch x := eval.Known(v).(type) {
		case *connection:
			return x
		case *bigQuery:
			return x.connection
		case string:
			if strings.Contains(x, "://") && !strings.ContainsAny(x, " \n") {
				return r.connect("", eval.Positional(x))
			}
		}
	}
	if r.lastConnection == nil {
		r.connectTo(r.database(r.platformIn(""), "", "", ""))
	}
	return r.lastConnection.cursor()
}

var (
	// fillingStatement matches one that writes what the program passes.
	fillingStatement = regexp.MustCompile(sqlLead + `(?:(?:insert|replace|upsert)\b[^(]*?(?:\(([^()]*)\)\s*)?\bvalues\b(.*)|update\s|merge\s)`)
	// onlyParameters matches values that are one parameter each, or all in one.
	onlyParameters = regexp.MustCompile(`(?is)^\s*(%s|\((\s*(%s|\?|[:$]\d+)\s*,?)+\))?\s*(on\s.*|;|$)`)
	attachment     = regexp.MustCompile(`(?i)\battach\s[^;]*\b(type\s+(postgres|mysql)|(postgres|postgresql|mysql|md):)`)
	valuesWord     = regexp.MustCompile(`(?i)\bvalues\b`)
	tableAfterFrom = regexp.MustCompile(`(?i)\b(?:from|join)\s+([A-Za-z_]\w*)(?:[^\w.(]|$)`)
)

// execute runs SQL with some parameters, and returns its rows. targets are the only data stores to which these go, if
// that is known.
func (c *connection) execute(sql eval.Value, parameters []eval.Value, targets ...task.Ref) *eval.Unknown {
	r := c.r
	c.rows, c.filled = r.m.Derived(), nil
	if u, ok := sql.(*eval.Unknown); ok {
		if rows := c.executeBuilt(u, parameters); rows != nil {
			c.rows = rows
			return rows
		}
	}
	text, ok := r.sqlOf(sql, targets...)
	if !ok {
		return c.rows
	}
	if c.dialect == "duckdb" && attachment.MatchString(text) {
		r.problem(problem.AttachedServer.New())
	}
	if c.dialect == "duckdb" { // it finds the variables of the program
		for _, m := range tableAfterFrom.FindAllStringSubmatch(text, -1) {
			if u, ok := r.m.Variable(m[1]).(*eval.Unknown); ok && u.Path == "" && (u.Rows != nil || u.Callee != nil) {
				r.defineLocal(c.target, m[1], u)
			}
		}
	}
	r.runText(c.target, text)
	plain := r.text(text)
	c.noteSQL(plain)
	local := r.followLocal(c.target, plain)
	if m := fillingStatement.FindStringSubmatch(plain); m != nil && (valuesWord.MatchString(m[0]) || r.m.RowsOf(append(parameters, text)...) != nil) {
		c.filled = r.analyze(c.target, r.standalone(c.target, plain), false).Writes
		isInsert := valuesWord.MatchString(m[0])
		t := Transfer{Unchanged: isInsert && !strings.Contains(m[0], "${") && onlyParameters.MatchString(m[2])}
		for name := range strings.FieldsFuncSeq(m[1], func(c rune) bool { return strings.ContainsRune(", \t\n\"`[]", c) }) {
			t.Columns = append(t.Columns, name)
		}
		t.ByPosition = isInsert && t.Columns == nil
		if len(c.filled) == 1 && r.m.RowsOf(text) == nil && !isUnknown(m[1]+m[2]) {
			c.bind(&t, plain, parameters)
		}
		for _, t.To = range c.filled {
			if isInsert {
				c.noteInsert(t.To, append(parameters, text)...)
			}
			r.transfer(t, append(parameters, text)...)
		}
	} else if beginsAsQuery(plain) {
		c.rows = r.rowsFrom(Source{SQL: r.standalone(c.target, plain), Dialect: c.dialect, Database: c.db, id: c.id, doubt: r.collectedIn(text)})
		c.rows.Rows, c.rows.Unchanged = append(c.rows.Rows, local...), local == nil
	} else {
		r.followCollected(c.target, text)
	}
	return c.rows
}

// defineLocal lets SQL read the rows in a value by a name. It sees a view whose columns have no sources.
func (r *reader) defineLocal(t target, name string, rows eval.Value) {
	r.session(t).local[strings.ToLower(name)] = r.m.RowsOf(rows)
	r.runText(t, "CREATE TEMPORARY VIEW "+name+" AS SELECT computed.* FROM (SELECT program() AS computed)")
}

// followLocal returns the rows of the program that a statement reads, and records where it puts them.
func (r *reader) followLocal(t target, sql string) []eval.Rows {
	session, all := r.session(t), &eval.Unknown{}
	if len(session.local) == 0 {
		return nil
	}
	for _, word := range sqlWord.FindAllString(strings.ToLower(sql), -1) {
		all.Rows = r.m.RowsOf(all, &eval.Unknown{Rows: session.local[word]})
	}
	if m := definitionStart.FindStringSubmatch(sql); m != nil && temporary.MatchString(sql) {
		session.local[strings.ToLower(strings.Trim(m[1], "`\""))] = all.Rows
	} else if all.Rows != nil {
		for _, table := range r.analyze(t, r.standalone(t, sql), false).Writes {
			r.transfer(Transfer{To: table}, all)
		}
	}
	return all.Rows
}

var copyStatement = regexp.MustCompile(sqlLead + `copy\s+(?:\((.*)\)|([^\s(]+)\s*(?:\(([^)]*)\))?)\s*(from\s+stdin|to\s+stdout)`)

// copy is COPY of PostgreSQL, from or to a file of the client or a buffer.
func (c *connection) copy(sql, file eval.Value) eval.Value {
	r := c.r
	m := copyStatement.FindStringSubmatch(r.m.Text(sql))
	if m == nil {
		return c.execute(sql, nil)
	}
	if strings.EqualFold(m[4][:2], "to") {
		r.store(file, c.execute(cmp.Or(m[1], "SELECT "+cmp.Or(m[3], "*")+" FROM "+m[2]), nil))
	} else if to := r.table(c.db, m[2]); to.Name != "" {
		rows := r.load(file)
		c.noteInsert(to, rows)
		r.transfer(Transfer{To: to}, rows)
	}
	return r.m.Derived()
}
