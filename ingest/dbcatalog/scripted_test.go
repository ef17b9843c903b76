package dbcatalog

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"headwater/ingest/internal/httpsql"
)

// A scripted engine answers a statement with the rows after the first of its parts that this has. Values are separated by |, and a row
// that begins with ! is a refusal.
type scripted [][]string

func (scripted) Close() {}

func (s scripted) Query(_ context.Context, statement string, each func([]string) error) error {
	for _, answer := range s {
		if !strings.Contains(statement, answer[0]) {
			continue
		}
		for _, row := range answer[1:] {
			if message, ok := strings.CutPrefix(row, "!"); ok {
				return &httpsql.Refusal{Message: message}
			}
			if err := each(strings.Split(row, "|")); err != nil {
				return err
			}
		}
		break
	}
	return nil
}

// wantListed checks that the items and the problems of a catalog have some parts, and no others that begin with !.
func wantListed(t *testing.T, c *catalog, parts ...string) {
	t.Helper()
	l := c.listing()
	text := fmt.Sprintln("partial:", l.Partial, l.Guesses)
	for _, item := range l.Items {
		text += string(item.Body) + "\n"
	}
	for _, p := range l.Problems {
		text += p.String() + "\n"
	}
	for _, part := range parts {
		if absent, ok := strings.CutPrefix(part, "!"); strings.Contains(text, absent) == ok {
			t.Errorf("want %s", part)
		}
	}
	if t.Failed() {
		t.Log(text)
	}
}

func TestSQLServer(t *testing.T) {
	answers := scripted{
		{"HAS_PERMS_BY_NAME", "1"},
		{"sys.databases", "Shop|1"},
		{"sys.servers", `TILL|MSOLEDBSQL|till-db.example,1444||1`, "ERP|OraOLEDB.Oracle|erp||2", "DB|SQLNCLI|DB||0"},
		{"sys.indexes", "1|index ByNote|[Note] ([Id]>(0))"},
		{"sys.foreign_keys", "1|Id|FK_Copies|etl|Copies|2", "2|Id|FK_Copies|etl|Copies|2"},
		{"sys.columns", "1|Id|int|4|10|0|||0", "1|Since|datetime2|8|27|7|||1", "1|Note|nvarchar|80|0|0|Free text||0", "1|Twice|int|4|10|0||([Id]*(2))|0",
			"2|Id|int|4|10|0|||0", "3|Id|int|4|10|0|||0"},
		{"sys.sql_modules",
			"1|dbo|Orders|U|All orders||", "2|etl|Copies|U|||",
			"3|etl|Recent|V||-- known as new\nCREATE VIEW old_name WITH SCHEMABINDING AS SELECT Orders.Id FROM Orders|",
			"4|etl|Sales|SN|||[TILL].[pos]..[Sales]", "5|etl|Near|SN|||[dbo].[Orders]",
			"6|etl|Load|P||CREATE PROC etl.Load AS DECLARE @t sysname = 'Copies'; EXEC('INSERT ' + @t + ' SELECT Id FROM TILL.pos.dbo.Refunds')|",
			"7|etl|Open|P||CREATE PROC etl.[Open] @t sysname AS EXEC('DELETE ' + @t)|", "8|etl|Hidden|P|||", "9|etl|Native|PC|||",
			"11|etl|Guard|TA|||", "12|etl|Far|SN|||[VAULT].[pos].[dbo].[Cards]", "13|etl|Fetch|P||CREATE PROC etl.[Fetch] AS SELECT Id FROM VAULT.pos.dbo.Cards|",
			"14|etl|Ages|P||CREATE PROC etl.Ages AS SELECT o.Since FROM dbo.Orders o, DB.Shop.etl.Copies|",
			"10|etl|Refill|P||CREATE PROC dbo.Former AS INSERT etl.Copies SELECT Id FROM dbo.Orders|"},
	}
	read := func() *catalog {
		s := &sqlServer{&catalog{namespace: "mssql://db:1433"}, engine{Client: answers}}
		if err := s.read(t.Context(), ""); err != nil {
			t.Fatal(err)
		}
		return s.catalog
	}
	wantListed(t, read(), "partial: false", "the linked server ERP has the provider", `"type":"nvarchar(40)"`, "All orders",
		`CREATE VIEW [Shop].[etl].[Recent] ([Id]) AS\nSELECT Orders.Id FROM [dbo].[orders]`,
		`"name":"shop.etl.sales","reporter":"synonym","sameAs":{"namespace":"mssql://till-db.example:1444","name":"pos.dbo.sales"}`,
		`"name":"shop.etl.near","reporter":"synonym","sameAs":{"namespace":"mssql://db:1433","name":"shop.dbo.orders"}`,
		`"namespace":"mssql://till:1433","name":"pos.dbo.refunds","reporter":"synonym","sameAs":{"namespace":"mssql://till-db.example:1444"`,
		"shop.etl.far: the linked server VAULT", "shop.etl.fetch (procedure): the linked server VAULT",
		`"name":"FK_Copies on table shop.etl.copies","columns":["Id"]}`, `shop.etl.copies","columns":["Id"],"own":true`,
		`"name":"index ByNote","columns":["Id","Note"],"own":true,"onlyDrop":true`,
		`!"name":"Since"`, "!shop.etl.ages (procedure):", "shop.etl.guard (trigger): it is written in .net",
		"CREATE PROC [etl].[Refill] AS", "CREATE PROC etl.Load AS",
		"!shop.etl.load (procedure):", "shop.etl.open (procedure): a part of a statement is only known", "is encrypted, or hidden", "it is written in .net")
	if got := read().restricted; got != nil {
		t.Errorf("without a denial, %q are restricted", got)
	}
	answers = append(answers, []string{"sys.database_permissions", "1"})
	if got := strings.Join(read().restricted, " "); got != "shop.*" {
		t.Errorf("with a denial, %q are restricted", got)
	}
	answers[2] = append(answers[2], "VAULT|MSOLEDBSQL|||3")
	wantListed(t, read(), "shop.etl.far: the linked server VAULT has no data source",
		"shop.etl.fetch (procedure): the linked server VAULT has no data source")
	answers[1] = append(answers[1], "Other|0")
	wantListed(t, read(), "partial: true", "Other: the database is offline")
	answers[0][1] = "0"
	wantListed(t, read(), "partial: true", "lacks VIEW DEFINITION")
}

func TestOracle(t *testing.T) {
	answers := scripted{
		{"oracle_maintained FROM dba_users", "ETL|N", "SYS|Y"},
		{"oracle_maintained FROM all_users", "ETL|N"},
		{"global_name", "SHOP.EXAMPLE.COM"},
		{"_db_links", "TILL.ABROAD.EXAMPLE|POS|//abroad:1521/till|PUBLIC",
			"TILL.EXAMPLE.COM|POS|(DESCRIPTION=(ADDRESS=(PROTOCOL=TCP)(HOST=till-db)(PORT=1522))(CONNECT_DATA=(SERVICE_NAME=till)))|PUBLIC", "OLD||olddb|ETL"},
		{"owner = 'PUBLIC'", "CLIENTS|CRM|CUSTOMERS|"},
		{"_synonyms", "SALES||SALES|TILL.EXAMPLE.COM"},
		{"_tab_columns", "COPIES|ID|NUMBER|10||0|The key|All copies|1", "COPIES|NOTE|VARCHAR2|||40||All copies|2", "NAMES|WHO|VARCHAR2|||40|||1"},
		{"_part_key_columns", "COPIES|constraint ONCE|ID", "COPIES|constraint ONCE|NOTE"},
		{"_constraints", "COPIES|ID|FK_SALES|POS|SALES"},
		{"_views", "NAMES|SELECT clients.name FROM clients"},
		{"_source", "LOADS|PACKAGE|PACKAGE loads AS PROCEDURE run; END;", "LOADS|PACKAGE BODY|PACKAGE BODY loads AS PROCEDURE run IS BEGIN\n",
			"LOADS|PACKAGE BODY|INSERT INTO copies (id) SELECT id FROM refunds@till; END; END;", "SEALED|PROCEDURE|PROCEDURE sealed wrapped \na000000\n1"},
	}
	read := func() *catalog {
		d := &oracleDatabase{catalog: &catalog{namespace: "oracle://db:1521"}, engine: engine{Client: answers}, service: "SHOP"}
		if err := d.read(t.Context()); err != nil {
			t.Fatal(err)
		}
		return d.catalog
	}
	wantListed(t, read(), "partial: false", "the database link OLD", `"type":"NUMBER(10,0)"`, "All copies", "!SHOP.SYS",
		`SELECT clients.name FROM \"CRM\".\"CUSTOMERS\" clients`, "!SHOP.ETL.LOADS (package):", "wrapped pl/sql",
		`"name":"SHOP.ETL.SALES","reporter":"synonym","sameAs":{"namespace":"oracle://till-db:1522","name":"TILL.POS.SALES"}`,
		`"name":"FK_SALES on table SHOP.POS.SALES","columns":["ID"]}`,
		`"name":"constraint ONCE","columns":["ID","NOTE"],"own":true,"onlyDrop":true`,
		`"sameAs":{"namespace":"oracle://till-db:1522","name":"TILL.POS.REFUNDS"}`)
	answers[0][1] = "!ORA-00942: table or view does not exist"
	wantListed(t, read(), "partial: true", "lacks SELECT_CATALOG_ROLE", "SHOP.ETL.COPIES")
}

func TestLinksAndColumnsOfOracle(t *testing.T) {
	d := &oracleDatabase{catalog: &catalog{namespace: "oracle://db:1521"}, service: "SHOP", engine: engine{Client: scripted{
		{"oracle_maintained FROM", "CRM|N", "ETL|N"},
		{"_db_links", "TILL|POS|//shared:1521/till|PUBLIC", "TILL|POS|//own:1521/till|ETL"},
		{"owner = 'PUBLIC'"},
		{"_synonyms", "SALES||SALES|TILL"},
		{"dba_mview_comments", "SUMS|ID|NUMBER|||0||By day|1", "SUMS|UNSEEN|NUMBER|||0||By day|"},
		{"_mviews", "SUMS|SELECT id FROM refunds@till"},
	}}}
	if err := d.read(t.Context()); err != nil {
		t.Fatal(err)
	}
	wantListed(t, d.catalog, "!several links", "By day", "!UNSEEN",
		`"SHOP.CRM.SALES","reporter":"synonym","sameAs":{"namespace":"oracle://shared:1521"`,
		`"SHOP.ETL.SALES","reporter":"synonym","sameAs":{"namespace":"oracle://own:1521"`,
		`"oracle://shared:1521","name":"TILL.POS.REFUNDS"`, `"oracle://own:1521","name":"TILL.POS.REFUNDS"`)
}

func TestQueryIn(t *testing.T) {
	for definition, want := range map[string]string{
		`create view "as" (a comment 'it\'s as', b) /* as */ comment = $$as$$ as (select 1)`:       "(select 1)",
		"CREATE VIEW `p.as` OPTIONS(description=\"a) as\") -- as\nAS\nWITH x AS (SELECT 1) FROM x": "WITH x AS (SELECT 1) FROM x",
		"CREATE VIEW [seen as new] AS SELECT 1":                                                    "SELECT 1",
		"CREATE VIEW dbo.Categorías AS SELECT 1":                                                   "SELECT 1",
		"create dynamic table t execute as user ann as select 1":                                   "select 1",
		"create view v": "",
	} {
		if got := queryIn(definition); got != want {
			t.Errorf("%s: got %q", definition, got)
		}
	}
}

func TestTruncatedLineageOfSnowflakeIsIgnored(t *testing.T) {
	s := &snowflakeAccount{cloud: &cloud{catalog: &catalog{namespace: "snowflake://acme"}}}
	const record = `[{"objectName": "A.B.T", "columns": [{"columnName": "X", "directSources": [{"objectName": %q, "columnName": "TRUNCATED"}]}]}]`
	for source, counts := range map[string]bool{"A.B.S": true, "TRUNCATED": false} {
		if q := s.lineageOf([]string{"1", "id", fmt.Sprintf(record, source)}); (q != nil) != counts {
			t.Errorf("from %s: got %v", source, q)
		}
	}
}

func TestFinalizerOfATaskGraph(t *testing.T) {
	u, _ := parseURL("snowflake://ann:s3cret@acme")
	s, err := openSnowflake(u, &catalog{})
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range []map[string]string{
		{"name": "CLEAN_UP", "task_relations": `{"FinalizedGraph": "SHOP.DW.NIGHT", "Predecessors": []}`},
		{"name": "LOAD", "task_relations": `{"TaskGraph": "SHOP.DW.NIGHT", "Predecessors": []}`},
	} {
		s.addScheduled("SHOP", "DW", func(column string) string { return row[column] })
	}
	s.linkFinalizers()
	if got := s.tasks[0].Upstream; len(got) != 1 || got[0].ID != "SHOP.DW.LOAD (task)" {
		t.Errorf("got %v", got)
	}
}
