package graph

import (
	"strings"

	"headwater/graph/codec"
)

// A DeclarationKind says what a declaration is about.
type DeclarationKind uint8

// The kinds of declarations.
const (
	FlowDeclaration DeclarationKind = iota + 1
	OwnerDeclaration
	DescriptionDeclaration
	TagDeclaration
	// JobDeclaration says that the processes Of and From are one job, or with the action Remove that they are not. If it removes and has no
	// From, Of is a job of its own.
	JobDeclaration
)

func (k DeclarationKind) String() string {
	return map[DeclarationKind]string{
		FlowDeclaration: "FLOW", OwnerDeclaration: "OWNER", DescriptionDeclaration: "DESCRIPTION", TagDeclaration: "TAG",
		JobDeclaration: "JOB",
	}[k]
}

// A DeclarationAction is what a person does with a flow, an owner, a description or a tag.
type DeclarationAction uint8

// Declare states that it exists, and Remove that it does not, whatever producers report. Withdraw takes back either.
const (
	Declare DeclarationAction = iota
	Remove
	Withdraw
)

func (a DeclarationAction) String() string {
	return map[DeclarationAction]string{Declare: "DECLARE", Remove: "REMOVE", Withdraw: "WITHDRAW"}[a]
}

// A Declaration is one fact that a person states. It is a contribution of its own, whose subject is the data store or process of
// Of. One with the action Withdraw is not stored: it deletes the contribution.
type Declaration struct {
	Kind   DeclarationKind
	Action DeclarationAction
	// Of is the node that has the owner, the description or the tag, or that the flow leads to. From is where a flow begins.
	Of, From Name
	// Value is the owner, the text of the description, or the tag as name or name=value.
	Value    string
	Who, Why string
}

// DeclarationOrigin begins the origins of declarations.
const DeclarationOrigin = "declared/"

// IsDeclaration reports whether an origin is that of a declaration.
func IsDeclaration(origin string) bool { return strings.HasPrefix(origin, DeclarationOrigin) }

// RemovesFlow reports whether d, which may be nil, removes a flow.
func (d *Declaration) RemovesFlow() bool {
	return d != nil && d.Kind == FlowDeclaration && d.Action == Remove
}

// Tag returns the tag of a TagDeclaration.
func (d *Declaration) Tag() Tag {
	name, value, _ := strings.Cut(d.Value, "=")
	return Tag{Name: strings.TrimSpace(name), Value: strings.TrimSpace(value), Column: d.Of.Column}
}

// Facts returns the facts that a declaration states. A removed owner is in Owners, with FactOwners in Deleted, and a removed tag
// in Tags, with FactTags.
func (d *Declaration) Facts() (f Facts) {
	switch {
	case d.Kind == TagDeclaration && d.Action == Remove:
		f.Tags, f.Deleted = []Tag{d.Tag()}, []string{FactTags}
	case d.Kind == TagDeclaration:
		f.Tags = []Tag{d.Tag()}
	case d.Kind == OwnerDeclaration && d.Action == Remove:
		f.Owners, f.Deleted = []string{d.Value}, []string{FactOwners}
	case d.Kind == OwnerDeclaration:
		f.Owners = []string{d.Value}
	case d.Kind != DescriptionDeclaration:
	case d.Of.Column != "":
		f.Columns = []Field{{Path: d.Of.Column, Description: d.Value}}
	case d.Action == Remove:
		f.Deleted = []string{FactDescription}
	default:
		f.Description = d.Value
	}
	return f
}

func codeDeclaration(c *codec.Coder, d **Declaration) {
	if c.Decoding() {
		*d = &Declaration{}
	}
	v := *d
	codec.Small(c, &v.Kind)
	codec.Small(c, &v.Action)
	CodeName(c, &v.Of)
	CodeName(c, &v.From)
	c.String(&v.Value)
	c.String(&v.Who)
	c.String(&v.Why)
}

// A Removal leaves flows out of the rows of a contribution that reports them, because a person has removed them. A region keeps the
// removals of each contribution in line with the declarations.
type Removal struct {
	// From and To are names as contributions report them. A data store includes its columns.
	From, To ID
	// Since and Until are the period in which it applies. Until is 0 if that has not ended.
	Since, Until int64
}

// Hides reports whether the removal applies to a flow.
func (r *Removal) Hides(from, to ID) bool {
	return (r.To == to || r.To == to.Base()) && (r.From == from || r.From == from.Base())
}

// CodeRemovals codes removals, for values of other packages that hold some.
func CodeRemovals(c *codec.Coder, list *[]Removal) {
	codec.List(c, list, 2*len(ID{}), func(c *codec.Coder, r *Removal) {
		CodeID(c, &r.From)
		CodeID(c, &r.To)
		c.Int64(&r.Since)
		c.Int64(&r.Until)
	})
}
