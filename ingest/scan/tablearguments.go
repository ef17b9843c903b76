package scan

// This file finds the arguments of an unknown call that name tables, and guesses what the call does with each.

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/internal/rules"
	"headwater/ingest/naming"
	"headwater/internal/mention"
)

// A tableIndex has the tables of a folder, to tell which texts name one.
type tableIndex struct {
	// byName has them by their last part, and schemas has the part before that. Both are in lower case.
	byName    map[string][]graph.Name
	schemas   map[string]bool
	isWritten map[graph.Name]bool
	// matches caches the result of find.
	matches map[string][]graph.Name
}

func (s *scanner) newTableIndex() *tableIndex {
	x := &tableIndex{byName: map[string][]graph.Name{}, schemas: map[string]bool{}, isWritten: map[graph.Name]bool{}}
	x.matches = map[string][]graph.Name{}
	for n := range s.tables() {
		if !naming.IsStorage(n.Namespace) && !strings.Contains(n.Name, "/") {
			schema, name := lastParts(n.Name)
			x.byName[name], x.schemas[schema] = append(x.byName[name], n), schema != ""
		}
	}
	var all reach
	for _, j := range s.jobs {
		all.addJob(j)
	}
	for _, n := range all.writes {
		x.isWritten[n] = true
	}
	return x
}

// lastParts returns the schema and the name of a table in lower case. The schema may be empty.
func lastParts(table string) (schema, name string) {
	parts := strings.Split("."+strings.ToLower(table), ".")
	return parts[len(parts)-2], parts[len(parts)-1]
}

var anyVariable = regexp.MustCompile(`\$\{[^}]*\}`)

// find returns the tables that a name may mean. A variable in it stands for any text, but a name that is only
// variables means none in particular.
func (x *tableIndex) find(text string) (found []graph.Name) {
	if known, ok := x.matches[text]; ok {
		return known
	}
	schema, name := lastParts(anyVariable.ReplaceAllString(text, "*"))
	add := func(tables []graph.Name) {
		for _, n := range tables {
			own, _ := lastParts(n.Name)
			if ok, _ := path.Match(schema, own); ok || schema == "" || own == "" {
				found = append(found, n)
			}
		}
	}
	if !strings.Contains(name, "*") {
		add(x.byName[name])
	} else if strings.Trim(schema+name, "*_") != "" {
		for own, tables := range x.byName {
			if ok, _ := path.Match(name, own); ok {
				add(tables)
			}
		}
	}
	slices.SortFunc(found, graph.Name.Compare)
	x.matches[text] = found
	return found
}

// A tableArgument is one that names a table.
type tableArgument struct {
	rules.Argument
	// schema is the name of the argument that qualifies it, or empty.
	schema string
	// known are the tables of the folder that it may mean.
	known []graph.Name
	// use is what the call most likely does with it. isStated is set if the name of the argument says so.
	use      mention.Use
	isStated bool
	// isOpen is set if neither the names in the call nor its rows tell the use.
	isOpen bool
}

const namePart = `(?:[\pL_]|\$\{[^}]*\})(?:[\pL\w-]|\$\{[^}]*\})*`

var (
	tableName = regexp.MustCompile(`^` + namePart + `(?:[.:]` + namePart + `){0,2}$`)
	// fileName matches the end of what is more likely a file, a host or a module than a table.
	fileName = regexp.MustCompile(`(?i)\.(csv|tsv|txt|json|jsonl|parquet|gz|zip|xlsx?|ya?ml|py|sh|jar|log|` +
		`cfg|conf|ini|html|xml|com|org|net|io)$`)
	// tableKey matches the name of an argument for a table, and schemaKey that of one for its schema.
	tableKey  = regexp.MustCompile(`(?i)(table|tbl|(^|[^a-z])(tab|view))s?(_?(name|id)s?)?$|^into$`)
	schemaKey = regexp.MustCompile(`(?i)(schema|dataset|database|db)(_?(name|id))?$`)
	// otherKey matches that of an argument for something else whose name may look the same.
	otherKey = regexp.MustCompile(`(?i)col(umn)?s?(_?names?)?$|(pre|post|suf)fix|_on$|_by$|` +
		`module|class|host|driver$|url$|user(_?name)?$|passw|(^|[._])(task|dag)_?ids?$`)
	targetKey = regexp.MustCompile(`(?i)target|dest|dst|tgt|sink|into|new|` +
		`(^|[._-])(to|out|output)([._-]|$|(?-i:[A-Z]))`)
	sourceKey = regexp.MustCompile(`(?i)source|src|origin|from|old|(^|[._-])(in|input)([._-]|$|(?-i:[A-Z]))`)
	// readingCall matches the name of a function that only reads, and writingCall that of one which writes.
	readingCall = regexp.MustCompile(`(?i)^_*(read|get|fetch|extract|scan|select|query|` +
		`count|check|wait|export|unload|dump|validate)|exists`)
	writingCall = regexp.MustCompile(`(?i)write|save|insert|upsert|merge|store|persist|append|overwrite|` +
		`create|load_(to|into|table)|copy`)
)

func isTableName(text string) bool { return tableName.MatchString(text) && !fileName.MatchString(text) }

// tablesIn returns the arguments of a call that name tables: those that are called so, those that name a table or a
// schema of the folder, and the other qualified names beside these or beside SQL.
func (x *tableIndex) tablesIn(c rules.Call) []tableArgument {
	var list []tableArgument
	hasSQL := slices.ContainsFunc(c.Arguments, func(a rules.Argument) bool { return a.IsSQL })
	isSure := hasSQL || c.HasRule
	for _, a := range c.Arguments {
		if a.IsSQL || !isTableName(a.Text) || otherKey.MatchString(a.Name) {
			continue
		}
		if mention.IsFlag(a.Name) || mention.IsConstant(a.Text) {
			continue
		}
		t := tableArgument{Argument: a}
		isNamed := tableKey.MatchString(a.Name)
		if schema, ok := schemaArgument(c, a); ok && isNamed {
			t.schema, t.Text = schema.Name, schema.Text+"."+a.Text
		}
		schema, _ := lastParts(t.Text)
		isQualified := schema != "" && !schemaKey.MatchString(a.Name)
		getsRows := (c.HasRows || c.HasRule) && x.byName[a.Text] != nil
		mayBeEnd := (isQualified || getsRows) && !c.HasBothEnds
		if isNamed || mayBeEnd {
			t.known = x.find(t.Text)
			isKnown := t.known != nil || x.schemas[schema]
			list, isSure = append(list, t), isSure || isNamed || isKnown
		}
	}
	if !isSure || list == nil {
		return nil
	}
	x.guessUses(c, list)
	return list
}

// schemaArgument returns the argument that qualifies one for a table: target_schema for target_table, or else schema.
func schemaArgument(c rules.Call, table rules.Argument) (found rules.Argument, ok bool) {
	for _, a := range c.Arguments {
		prefix := schemaKey.ReplaceAllString(a.Name, "")
		isSchema := prefix != a.Name && isTableName(a.Text)
		if isSchema && strings.HasPrefix(table.Name, prefix) && !strings.Contains(table.Text, ".") {
			isBetter := len(a.Name) > len(found.Name) && prefix != "" || strings.Contains(a.Name, "schema")
			if !ok || isBetter {
				found, ok = a, true
			}
		}
	}
	return found, ok
}

// guessUses sets what a call does with its tables. Unless their names say otherwise, data goes to the last one.
func (x *tableIndex) guessUses(c rules.Call, tables []tableArgument) {
	name := c.Name[strings.LastIndexByte(c.Name, '.')+1:]
	hasTarget := slices.ContainsFunc(tables, func(t tableArgument) bool { return targetKey.MatchString(t.Name) })
	hasInput := c.HasRows || slices.ContainsFunc(c.Arguments, func(a rules.Argument) bool { return a.IsSQL }) ||
		tables[0].Name != tables[len(tables)-1].Name
	isNamedForUse := readingCall.MatchString(name) || writingCall.MatchString(name)
	tellsUse := hasTarget || c.HasRows || isNamedForUse
	for i := range tables {
		t := &tables[i]
		hasWriter := slices.ContainsFunc(t.known, func(n graph.Name) bool { return x.isWritten[n] })
		t.use, t.isStated = mention.Reads, targetKey.MatchString(t.Name) || sourceKey.MatchString(t.Name)
		t.isOpen = !t.isStated && !tellsUse
		switch {
		case targetKey.MatchString(t.Name):
			t.use = mention.Writes
		case t.isStated, hasTarget, t.Name != tables[len(tables)-1].Name, readingCall.MatchString(name):
		case c.HasResult && !c.HasRows && !writingCall.MatchString(name):
		case hasInput || !hasWriter || writingCall.MatchString(name):
			t.use = mention.Writes
		}
	}
}
