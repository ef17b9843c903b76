package sql

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// receiver returns the column, field or variable whose method is called, such as the t.p.k of t.p.k.string(). It
// returns nil for a function, whose qualifier is a schema or a package.
func (r *resolver) receiver(x *syntax.Call, s *scope) syntax.Expr {
	if !r.rules.methods || len(x.Name.Parts) < 2 || x.Over != nil || x.Query != nil || isInDBO(x) {
		return nil
	}
	parts := x.Name.Parts[:len(x.Name.Parts)-1]
	at := syntax.Span{Start: x.Name.Start, End: parts[len(parts)-1].End}
	switch {
	case strings.HasPrefix(parts[0].Text, "@"):
		return &syntax.Variable{Span: at, Name: parts[0].Text}
	case r.isBuiltInMethod(x) || r.isVariable(parts[0].Text) || r.startsWithColumn(parts, s):
		return &syntax.Ref{Name: syntax.Name{Span: at, Parts: parts}}
	}
	return nil
}

// startsWithColumn reports whether a dotted name evidently starts with a column or a parameter. A column that no schema
// lists needs the alias of its table, because databases and schemas are often named like tables.
func (r *resolver) startsWithColumn(parts []syntax.Ident, s *scope) bool {
	isParam := func(p param) bool { return strings.EqualFold(p.name, parts[0].Text) }
	hasColumn := func(b binding) bool { return r.findColumn(b.rel, parts[0].Text) >= 0 }
	for ; s != nil; s = s.parent {
		r.steps += len(s.params)
		if slices.ContainsFunc(s.params, isParam) || slices.ContainsFunc(s.tables, hasColumn) {
			return true
		}
		for k := 1; k < len(parts); k++ {
			r.checkDeadline()
			b := s.findTable(r, parts[:k])
			if b != nil && (strings.EqualFold(b.alias, parts[0].Text) || r.findColumn(b.rel, parts[k].Text) >= 0) {
				return true
			}
		}
	}
	return false
}

// isBuiltInMethod reports whether a call has the name of a method of one of T-SQL's own types.
func (r *resolver) isBuiltInMethod(x *syntax.Call) bool {
	return r.rules.name == "tsql" && len(x.Name.Parts) > 1 && builtInMethods[strings.ToUpper(x.Func)] && !isInDBO(x)
}

// builtInMethods are those of xml, of hierarchyid, and of geometry and geography.
var builtInMethods = wordSet(`
VALUE QUERY EXIST NODES

GETANCESTOR GETDESCENDANT GETLEVEL GETREPARENTEDVALUE ISDESCENDANTOF TOSTRING

STAREA STASBINARY STASTEXT STBOUNDARY STBUFFER STCENTROID STCONTAINS STCONVEXHULL STCROSSES STCURVEN STCURVETOLINE
STDIFFERENCE STDIMENSION STDISJOINT STDISTANCE STENDPOINT STENVELOPE STEQUALS STEXTERIORRING STGEOMETRYN STGEOMETRYTYPE
STINTERIORRINGN STINTERSECTION STINTERSECTS STISCLOSED STISEMPTY STISRING STISSIMPLE STISVALID STLENGTH STNUMCURVES
STNUMGEOMETRIES STNUMINTERIORRING STNUMPOINTS STOVERLAPS STPOINTN STPOINTONSURFACE STRELATE STSTARTPOINT STSYMDIFFERENCE
STTOUCHES STUNION STWITHIN ASBINARYZM ASGML ASTEXTZM BUFFERWITHCURVES BUFFERWITHTOLERANCE CURVETOLINEWITHTOLERANCE
ENVELOPEANGLE ENVELOPECENTER FILTER INSTANCEOF ISVALIDDETAILED MAKEVALID MINDBCOMPATIBILITYLEVEL NUMRINGS REDUCE
REORIENTOBJECT RINGN SHORTESTLINETO
`)

// isSpatialProperty reports whether a name may be a property of a column of T-SQL's geometry or geography.
func (r *resolver) isSpatialProperty(parts []syntax.Ident) bool {
	return r.rules.name == "tsql" && len(parts) == 2 && spatialProperties[strings.ToUpper(parts[1].Text)]
}

var spatialProperties = wordSet(`LAT LONG STX STY STSRID HASM HASZ`)

// isInDBO reports whether a qualified call names a function in T-SQL's default schema.
func isInDBO(x *syntax.Call) bool {
	return strings.EqualFold(x.Name.Parts[len(x.Name.Parts)-2].Text, "dbo")
}
