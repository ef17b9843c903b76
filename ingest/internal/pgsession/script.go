package pgsession

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A Timeline has the commands of a script in the order of its text. What a routine sets ends with its definition.
type Timeline []placed

type placed struct {
	Command
	offset int32
}

// Applies reports whether the engines of a dialect may have PostgreSQL's search path. KingbaseES is parsed as Oracle.
func Applies(dialect string) bool {
	return slices.Contains([]string{"postgres", "redshift", "duckdb", "vertica", "ansi", "oracle"}, dialect)
}

// TimelineOf returns that of a script. It is empty in a dialect without a search path.
func TimelineOf(script *syntax.Script) (t Timeline) {
	if Applies(script.Dialect.Name) {
		t.add(script.Statements, script)
	}
	return t
}

func (t *Timeline) add(statements []*syntax.Statement, script *syntax.Script) {
	for _, s := range statements {
		b, isBlock := s.Body.(*syntax.Block)
		switch {
		case !isBlock || len(b.Statements) == 0:
			if c := CommandOf(syntax.SessionEffectOf(s.In(script.Text), script.Dialect)); c.Verb != None {
				*t = append(*t, placed{c, s.End})
			}
		case b.Kind == "FUNCTION" || b.Kind == "PROCEDURE":
			start := max(s.Start, b.Statements[0].Start)
			end := min(s.End, b.Statements[len(b.Statements)-1].End)
			own := CommandOf(script.OwnPathOf(s, syntax.Span{Start: start, End: end}))
			*t = append(*t, placed{Command{Verb: enterRoutine}, start}, placed{own, start})
			t.add(b.Statements, script)
			*t = append(*t, placed{Command{Verb: leaveRoutine}, s.End})
		default:
			t.add(b.Statements, script)
		}
	}
}

// Advance runs the commands up to an offset of the script, and removes them. It reports whether there were any.
func (t *Timeline) Advance(s *Session, offset int32) (ran bool) {
	for ; len(*t) > 0 && (*t)[0].offset <= offset; *t = (*t)[1:] {
		s.Run((*t)[0].Command)
		ran = true
	}
	return ran
}

// A Script is SQL with the places at which it depends on its session. It is not modified.
type Script struct {
	// Temporary are the temporary tables that it creates.
	Temporary []string

	text     string
	timeline Timeline
	// short are the tables without a schema, except those that it defines itself.
	short []syntax.Ident
}

func storedIdent(id syntax.Ident) string {
	if id.Quoted {
		return id.Text
	}
	return strings.ToLower(id.Text)
}

// NewScript parses SQL.
func NewScript(text string) *Script {
	tree := syntax.Parse(text, postgres)
	s := &Script{text: text, timeline: TimelineOf(tree)}
	local := map[string]bool{}
	define := func(t *syntax.Table, isTemporary bool) {
		if t == nil || len(t.Name.Parts) != 1 {
			return
		}
		name := storedIdent(t.Name.Parts[0])
		local[name] = true
		if isTemporary {
			s.Temporary = append(s.Temporary, name)
		}
	}
	for _, statement := range tree.Statements {
		syntax.Inspect(statement, func(n syntax.Node) bool {
			switch n := n.(type) {
			case *syntax.CTE:
				local[storedIdent(n.Name)] = true
			case *syntax.CreateTable:
				define(n.Name, n.Temporary)
			case *syntax.CreateView:
				define(n.Name, n.Temporary)
			case *syntax.Select:
				define(n.Into, n.IntoTemp)
			case *syntax.Table:
				if len(n.Name.Parts) == 1 {
					s.short = append(s.short, n.Name.Parts[0])
				}
			}
			return true
		})
	}
	slices.SortFunc(s.short, func(a, b syntax.Ident) int { return cmp.Compare(a.Start, b.Start) })
	s.short = slices.DeleteFunc(slices.Compact(s.short), func(id syntax.Ident) bool { return local[storedIdent(id)] })
	return s
}

// Qualify runs the script in a session, and returns it with the schemas that schemaOf gives to its short names. That
// sees the session as it is at the name, and returns SQL, or an empty string to leave the name.
func (s *Script) Qualify(session *Session, schemaOf func(table string) string) string {
	var b strings.Builder
	var written int32
	timeline := s.timeline
	for _, table := range s.short {
		timeline.Advance(session, table.Start)
		if schema := schemaOf(storedIdent(table)); schema != "" {
			b.WriteString(s.text[written:table.Start] + schema + ".")
			written = table.Start
		}
	}
	timeline.Advance(session, int32(len(s.text)))
	return b.String() + s.text[written:]
}
