package parser

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/task"
	"headwater/internal/problem"
)

func init() {
	commands := map[string]func(*reader, command){"sqoop": func(r *reader, c command) { r.sqoop(c.args) }}
	for _, tool := range sqoopTools {
		commands["sqoop-"+tool] = func(r *reader, c command) { r.sqoop(append([]string{tool}, c.args...)) }
	}
	register(taskType{name: "sqoop", parse: parseSqoop, commands: commands})
}

var sqoopTools = []string{"import", "import-all-tables", "export", "eval", "job"}

// parseSqoop reads a command line with or without the word sqoop, or a file of options.
func parseSqoop(r *reader, text string) {
	lines := sqoopOptionsFile(r.expand(text))
	if slices.Contains(sqoopTools, element(lines, 0)) {
		r.sqoop(lines)
		return
	}
	if trimmed := strings.TrimSpace(text); slices.Contains(sqoopTools, element(strings.Fields(trimmed), 0)) {
		text = strings.Replace(text, trimmed, "sqoop "+trimmed, 1)
	}
	parseShell(r, text)
}

// sqoopOptionsFile returns the arguments in a file that has one on each line.
func sqoopOptionsFile(text string) (args []string) {
	for line := range strings.Lines(strings.NewReplacer("\\\r\n", "", "\\\n", "").Replace(text)) {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		if len(line) > 1 && (line[0] == '"' || line[0] == '\'') && line[0] == line[len(line)-1] {
			line = line[1 : len(line)-1]
		}
		args = append(args, line)
	}
	return args
}

// sqoopOptions are those with a value that is used, or that could be taken for another option or a tool.
const sqoopOptions = "--connect --table --columns -e|--query --where --target-dir --warehouse-dir --export-dir --schema " +
	"--hive-table --hive-database --hcatalog-table --hcatalog-database --hbase-table --column-family --exclude-tables " +
	"--username --password --create --exec --call -D -m"

func (r *reader) sqoop(args []string) {
	if i := slices.Index(args, "--options-file"); i >= 0 && i+1 < len(args) {
		if inner, text := r.open("sqoop", args[i+1], nil); inner != nil {
			included := slices.DeleteFunc(sqoopOptionsFile(text), func(arg string) bool { return arg == "--options-file" })
			r.sqoop(slices.Concat(args[:i], included, args[i+2:]))
		}
		return
	}
	o := parseOptions(args, sqoopOptions)
	tool := element(o.all(""), 0)
	if tool == "job" { // sqoop job --create name -- import …
		if i := slices.Index(args, "--"); i >= 0 && o.has("--create") {
			r.sqoop(args[i+1:])
		} else if o.has("--exec") {
			r.problem(0, problem.SavedJob.New(o.get("--exec")))
		}
		return
	}
	db := asUser(r.connect("", o.get("--connect")), o.get("--username"))
	if schema := o.get("--schema"); schema != "" {
		database, _, _ := strings.Cut(db.Schema, ".")
		db.Schema = strings.TrimPrefix(database+"."+schema, ".")
	}
	switch tool {
	case "import":
		r.sqoopImport(o, db, o.get("--table"))
	case "import-all-tables":
		for _, name := range r.allTables(0, db) {
			if !slices.Contains(commaList(o.get("--exclude-tables")), name) {
				r.sqoopImport(o, db, name)
			}
		}
	case "export":
		r.sqoopExport(o, db)
	case "eval":
		if db.Namespace != "" {
			r.addSQL(task.Step{SQL: o.get("--query"), Dialect: dialectOf(db), Database: db, Lines: []int{max(1, r.line)}})
		}
	}
}

var sqoopConditions = regexp.MustCompile(`\\?\$\{?CONDITIONS\}?`)

func (r *reader) sqoopImport(o options, db task.Database, table string) {
	var rs rows
	if query := o.get("--query"); query != "" {
		rs = r.query(0, db, sqoopConditions.ReplaceAllString(query, "1 = 1"))
	} else if from, ok := r.table(0, db, table); ok {
		rs = r.readSelect(0, db, from, commaList(o.get("--columns")), o.get("--where"))
	}
	var to task.Ref
	var ok bool
	switch {
	case o.has("--hcatalog-table"):
		if to, ok = r.hiveTable(o.get("--hcatalog-database"), o.get("--hcatalog-table")); ok {
			r.writeByName(0, rs.renamed(strings.ToLower), to)
		}
	case o.has("--hbase-table"):
		if to, ok = r.table(0, r.database("hbase", "", "", ""), o.get("--hbase-table")); ok {
			r.writeByName(0, rs.renamed(func(name string) string { return o.get("--column-family") + ":" + name }), to)
		}
	case o.has("--hive-import"):
		// Sqoop loads text files into the table, and creates it first if there is none.
		if to, ok = r.hiveTable(o.get("--hive-database"), cmp.Or(o.get("--hive-table"), table)); ok {
			names := r.Columns(to)
			if names == nil {
				names = rs.renamed(strings.ToLower).names()
			} else if len(names) > len(rs.columns) && (o.has("--hive-partition-key") || o.has("--hive-partition-value")) {
				names = names[:len(names)-1]
			}
			r.write(0, rs, to, names)
		}
	default:
		folder := o.get("--target-dir")
		if base := o.get("--warehouse-dir"); folder == "" && base != "" {
			folder = strings.TrimRight(base, "/") + "/" + table
		}
		if to, ok = r.location(0, "", cmp.Or(folder, path.Join("/user/${USER}", table))); ok {
			r.write(0, rs, to, nil)
		}
	}
	if !ok {
		r.discard(rs)
	}
}

func (r *reader) hiveTable(database, name string) (task.Ref, bool) {
	return r.table(0, r.database("hive", "", "", cmp.Or(database, "default")), name)
}

func (r *reader) sqoopExport(o options, db task.Database) {
	var from task.Ref
	var found bool
	byName, names := o.has("--hcatalog-table"), commaList(o.get("--columns"))
	if byName {
		from, found = r.hiveTable(o.get("--hcatalog-database"), o.get("--hcatalog-table"))
	} else {
		from, found = r.location(0, "", o.get("--export-dir"))
	}
	var rs rows
	if found {
		rs = r.readAll(from)
	}
	to, ok := r.table(0, db, o.get("--table"))
	switch {
	case !ok:
		r.discard(rs)
	case byName && found:
		rs = r.readColumns(0, from, names)
		if known := (rows{columns: r.readAll(to).columns}); known.columns != nil && names == nil { // others are not exported
			rs.columns = slices.DeleteFunc(rs.columns, func(c task.Column) bool { return known.index(c.Name) < 0 })
		}
		r.writeByName(0, rs, to)
	default:
		r.write(0, rs, to, names)
	}
}
