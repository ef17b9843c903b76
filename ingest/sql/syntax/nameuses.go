package syntax

import "strings"

// A Role is what the tokens around a name say about it. A name may have several.
type Role uint16

// The roles.
const (
	// RoleAny is that of every name.
	RoleAny       Role = 1 << iota
	RoleCalled         // before a parenthesis
	RoleRun            // after CALL or EXECUTE
	RoleType           // after ::
	RoleQualifier      // before a dot
	RoleTable          // after FROM, JOIN, INTO or UPDATE
	RoleRowField       // after NEW., OLD. or the UPDATE OF of a trigger
	RoleDefault        // a function without a schema, after DEFAULT
	RoleString         // the whole value of a string
)

// NameUses are the names in a statement, including those in what the parser skips or takes for a string, such as the
// default of a column or the body of a routine.
type NameUses struct {
	// Roles has the names in lower case. Only the last part of a dotted name has the role of the whole.
	Roles map[string]Role
	// Upserts are the inserts whose ON CONFLICT lists columns.
	Upserts []Upsert
}

// An Upsert has the last part of the name of a table and some columns, in lower case.
type Upsert struct {
	Table   string
	Columns []string
}

// NamesIn returns the names in a part of the script.
func (s *Script) NamesIn(at Span) *NameUses {
	const stringLevels = 2 // the body of a routine may have dynamic SQL
	u := &NameUses{Roles: map[string]Role{}}
	u.add(at.In(s.Text), s.Dialect, stringLevels)
	return u
}

// add adds the names in a text, and in its strings down to some levels.
func (u *NameUses) add(text string, d *Dialect, levels int) {
	l := lexPooled(text, d)
	defer l.release()
	p := parser{text: l.text, d: d, toks: l.toks}
	var role Role // what the token before says
	inserted := ""
	for p.tok().kind != tEnd {
		switch t := p.tok(); {
		case p.take("ON", "CONFLICT"):
			start := p.i
			if columns := p.indexColumns(); columns != nil {
				u.Upserts = append(u.Upserts, Upsert{inserted, columns})
			}
			p.moveTo(start)
		case p.take("FOR", "UPDATE"):
			role = 0
		case p.take("UPDATE", "OF"):
			for more := true; more && p.identAhead(0); more = p.eat(',') {
				u.addName(&p, RoleRowField)
			}
		case t.kind == tString:
			value := p.unquote(t)
			u.Roles[strings.ToLower(value)] |= RoleString
			if levels > 0 {
				u.add(value, d, levels-1)
			}
			role = 0
			p.step(1)
		case t.kind == tWord || t.kind == tQuoted:
			isInserted := p.i > 0 && p.toks[p.i-1].wordIs(p.text, "INTO")
			name := u.addName(&p, role)
			if isInserted {
				inserted = name
			}
			role = rolesAfter[name]
		default:
			role = rolesAfter[p.textOf(t)]
			p.step(1)
		}
	}
}

// rolesAfter has the roles of the names that follow some tokens.
var rolesAfter = map[string]Role{
	"call": RoleRun, "exec": RoleRun, "execute": RoleRun, "::": RoleType, "default": RoleDefault,
	"from": RoleTable, "join": RoleTable, "into": RoleTable, "update": RoleTable, "only": RoleTable,
}

// addName reads a dotted name with a role, and returns its last part.
func (u *NameUses) addName(p *parser, role Role) (name string) {
	for {
		name = strings.ToLower(p.identOf(p.tok()).Text)
		p.step(1)
		if !p.at('.') || !p.identAhead(1) {
			break
		}
		u.Roles[name] |= RoleAny | RoleQualifier
		role &^= RoleDefault
		if name == "new" || name == "old" {
			role |= RoleRowField
		}
		p.step(1)
	}
	if p.at('(') {
		role |= RoleCalled
	} else {
		role &^= RoleDefault
	}
	u.Roles[name] |= RoleAny | role
	return name
}
