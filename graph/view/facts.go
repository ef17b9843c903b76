package view

import (
	"cmp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
)

// ReportedFacts are the facts that one contribution reports about a node, with their precedence.
type ReportedFacts struct {
	Rank         uint8
	From         int64
	Contribution graph.Key
	Alias        graph.ID // is the alias under which the contribution knows the node, or zero. Stores leave it out.
	Facts        graph.Facts
}

// compareFacts orders reports by precedence: those of the node itself, then those of its writers, then those of its
// readers, and within a rank the newest first. A contribution that uses several names of the node has several reports.
func compareFacts(a, b ReportedFacts) int {
	return cmp.Or(cmp.Compare(a.Rank, b.Rank), cmp.Compare(b.From, a.From), a.Contribution.Compare(b.Contribution),
		a.Alias.Compare(b.Alias))
}

// MergeFacts merges the facts reported about one node, in any order. Each fact is taken from the report with the
// highest precedence, unless another is the authority on it: see [applyAuthorities]. Tags are joined; so are columns if only readers
// report them, since a reader may have read only some. Declared facts are left to [Node.ApplyDeclared].
func MergeFacts(pieces []ReportedFacts) (f graph.Facts, updated int64) {
	f, _, _, updated = mergeFacts(pieces)
	return f, updated
}

// mergeFacts is MergeFacts. It also returns the documented columns that may exist although the schema lacks them,
// and Node.Fields.
func mergeFacts(pieces []ReportedFacts) (f graph.Facts, documented, fields []graph.Field, updated int64) {
	pieces = withoutStatements(pieces)
	for i := range pieces {
		if pieces[i].Contribution.Origin == graph.LoggedSchemaOrigin {
			pieces[i].Rank = plan.RankWriter
		}
	}
	slices.SortFunc(pieces, compareFacts)
	for i := range pieces {
		if p := &pieces[i]; len(p.Facts.Schema()) < len(p.Facts.Columns) {
			documented, p.Facts.Columns = withDocumented(documented, p.Facts.Columns), nil
		}
	}
	tags := map[[2]string]bool{}
	columns := map[string]bool{}
	whole, altered := false, lastLoggedAlteration(pieces)
	isTable := slices.ContainsFunc(pieces, func(p ReportedFacts) bool {
		return len(p.Facts.Columns) > 0 && !isText(&p) && p.Rank != plan.RankDeclared
	})
	for i := range pieces {
		p := &pieces[i]
		if isDropped(p.Contribution.Origin) {
			continue
		}
		if updated = max(updated, p.From); p.Rank == plan.RankDeclared {
			continue
		}
		for _, s := range [...][2]*string{{&f.Kind, &p.Facts.Kind}, {&f.Platform, &p.Facts.Platform}, {&f.URL, &p.Facts.URL},
			{&f.Description, &p.Facts.Description}, {&f.Display, &p.Facts.Display}} {
			*s[0] = cmp.Or(*s[0], *s[1])
		}
		if len(f.Owners) == 0 {
			f.Owners = p.Facts.Owners
		}
		for _, t := range p.Facts.Tags {
			if k := [2]string{t.Column, t.Name}; !tags[k] {
				tags[k] = true
				f.Tags = append(f.Tags, t)
			}
		}
		switch {
		case whole || len(p.Facts.Columns) == 0 || p.From < altered:
		case isTable && isText(p):
		case isPartial(p, pieces):
		case p.Rank != plan.RankReader:
			if f.Columns, whole = slices.Clone(p.Facts.Columns), true; p.Facts.IsAltered() {
				f.Deleted = p.Facts.Deleted
			}
		default:
			for _, c := range p.Facts.Columns {
				if k := strings.ToLower(c.Path); !columns[k] {
					columns[k] = true
					f.Columns = append(f.Columns, c)
				}
			}
		}
	}
	applyAuthorities(&f, pieces, altered)
	documentColumns(f.Columns, documented)
	fields = declaredFields(f.Columns, documented, pieces, whole)
	if whole {
		documented = fieldsWithin(f.Columns, documented)
	}
	for i := range pieces {
		if p := &pieces[i]; isDropped(p.Contribution.Origin) {
			isLeft := strings.HasPrefix(p.Contribution.Origin, graph.LeftOrigin)
			for _, t := range p.Facts.Tags {
				if k := [2]string{t.Column, t.Name}; !tags[k] && (isLeft || !describedAfter(pieces, t.Column, p.From)) {
					tags[k] = true
					f.Tags = append(f.Tags, t)
				}
			}
		}
	}
	slices.SortStableFunc(f.Columns, func(a, b graph.Field) int {
		return cmp.Or(cmp.Compare(a.Ordinal, b.Ordinal), cmp.Compare(a.Path, b.Path))
	})
	slices.SortFunc(f.Tags, compareTags)
	return f, documented, fields, updated
}

// isDropped reports whether an origin has the tags of something that was dropped.
func isDropped(origin string) bool { return strings.HasPrefix(origin, graph.DroppedOrigin) }

// describedAfter reports whether a data store itself or a writer has reported a column of it after some time. An empty column
// means the data store as a whole.
func describedAfter(pieces []ReportedFacts, column string, at int64) bool {
	isColumn := func(c graph.Field) bool { return strings.EqualFold(c.Path, column) }
	return slices.ContainsFunc(pieces, func(p ReportedFacts) bool {
		describes := len(p.Facts.Columns)+len(p.Facts.Tags) > 0
		if column != "" {
			describes = slices.ContainsFunc(p.Facts.Columns, isColumn)
		}
		return describes && p.Rank <= plan.RankWriter && p.From > at
	})
}

func compareTags(a, b graph.Tag) int {
	return cmp.Or(cmp.Compare(a.Column, b.Column), cmp.Compare(a.Name, b.Name))
}

// isText reports whether a reader saw nothing but lines of text. Spark does so before it reads a file as a table, and calls the
// only column value.
func isText(p *ReportedFacts) bool {
	return p.Rank == plan.RankReader && len(p.Facts.Columns) == 1 && p.Facts.Columns[0].Path == "value"
}

// nodeFacts are the facts of a data store or process and of all its columns. They are shared, and immutable once
// complete.
type nodeFacts struct {
	base             graph.ID
	version          uint64 // version is rowView.factsVersion when they were read.
	name             graph.Name
	aliases          []graph.Name
	facts            graph.Facts
	declared         []DeclaredFacts
	updated, deleted int64
	irregular        bool
	reports          *Reports // nil in those that are cached
	// lacksColumns is set if columns, index and tags have not been built.
	lacksColumns bool
	// documented are those that the schema, if any, does not rule out. columns are the schema, sorted by position and path, followed by these, and
	// by the columns that only flows refer to.
	documented, columns []graph.Field
	fields              []graph.Field          // see Node.Fields
	index               map[uint64]int32       // index in columns followed by fields, by ID.ColumnHash
	tags                map[uint64][]graph.Tag // tags of columns, by ID.ColumnHash
}

// addDefaults sets the display name, and the kind and platform of a data store if none is reported.
func (k *nodeFacts) addDefaults() {
	if k.facts.Display != "" {
		k.name.Name = k.facts.Display
	}
	if k.name.Kind != graph.DataStoreKind {
		return
	}
	if strings.HasPrefix(k.name.Name, "@") && DefaultPlatform(k.name.Namespace) == "snowflake" { // a stage, or a path in it
		k.facts.Kind = cmp.Or(k.facts.Kind, "FILE")
	}
	k.facts.Kind = cmp.Or(k.facts.Kind, defaultKind(k.name.Namespace))
	k.facts.Platform = cmp.Or(k.facts.Platform, DefaultPlatform(k.name.Namespace))
}

// indexColumns adds the columns that flows refer to, and indexes all columns of a data store.
func (k *nodeFacts) indexColumns(named []plan.ColumnRow) {
	k.columns = slices.Clip(k.facts.Columns)
	k.index = make(map[uint64]int32, len(k.columns)+len(named))
	for i := range k.columns {
		if tail := k.base.Column(k.columns[i].Path).ColumnHash(); !k.has(tail) {
			k.index[tail] = int32(i)
		}
	}
	for _, c := range k.documented {
		if tail := k.base.Column(c.Path).ColumnHash(); !k.has(tail) {
			k.index[tail] = int32(len(k.columns))
			k.columns = append(k.columns, c)
		}
	}
	for _, r := range named {
		if tail := r.Column.ColumnHash(); !k.has(tail) {
			k.index[tail] = int32(len(k.columns))
			k.columns = append(k.columns, graph.Field{Path: r.Display})
		}
	}
	for i, f := range k.fields {
		k.index[k.base.Column(f.Path).ColumnHash()] = int32(len(k.columns) + i)
	}
	for _, t := range k.facts.Tags {
		if t.Column != "" {
			if k.tags == nil {
				k.tags = map[uint64][]graph.Tag{}
			}
			tail := k.base.Column(t.Column).ColumnHash()
			k.tags[tail] = append(k.tags[tail], t)
		}
	}
}

func (k *nodeFacts) has(tail uint64) bool {
	_, ok := k.index[tail]
	return ok
}

// column returns the column or field for a value of k.index.
func (k *nodeFacts) column(i int) *graph.Field {
	if i < len(k.columns) {
		return &k.columns[i]
	}
	return &k.fields[i-len(k.columns)]
}

// node returns the node itself, or one of its columns. It returns false for a hub, and for a column that neither the
// schema nor a flow has.
func (k *nodeFacts) node(id graph.ID, want Want) (Node, bool) {
	n := Node{ID: id, Name: k.name, Facts: k.facts, Updated: k.updated, Deleted: k.deleted, Declared: k.declared}
	if !id.IsColumn() {
		n.Aliases, n.Reports, n.Irregular = k.aliases, k.reports, k.irregular
		if want != WantBrief {
			n.Fields = k.fields
		}
		if want&WantColumns != 0 {
			n.Facts.Columns = k.columns
		} else if want&WantDocumented != 0 && len(n.Facts.Columns) == 0 && len(k.documented) > 0 {
			n.Facts.Columns = append(slices.Clip(k.documented), graph.Field{Path: "*"})
		}
		n.ApplyDeclared()
		return n, !id.IsHub()
	}
	i, ok := k.index[id.ColumnHash()]
	if !ok {
		return n, false
	}
	n.Column = k.column(int(i))
	n.Name.Column = n.Column.Path
	n.Facts.Description = n.Column.Description
	n.Facts.Columns = nil
	n.Facts.Tags = k.tags[id.ColumnHash()]
	n.ApplyDeclared()
	return n, true
}

// size estimates the memory used, in bytes.
func (k *nodeFacts) size() int {
	size := 512 + len(k.name.Namespace) + len(k.name.Name) + len(k.facts.Description) + len(k.facts.URL)
	columns := k.columns
	if k.lacksColumns {
		columns = k.facts.Columns
	}
	for _, c := range append(slices.Clip(columns), k.fields...) {
		size += 80 + len(c.Path) + len(c.Type) + len(c.Description)
	}
	for _, p := range k.declared {
		size += 200 + len(p.Description)
	}
	for _, a := range k.aliases {
		size += 80 + len(a.Namespace) + len(a.Name)
	}
	for _, t := range k.facts.Tags {
		size += 100 + len(t.Name) + len(t.Value) + len(t.Column)
	}
	for _, o := range k.facts.Owners {
		size += 16 + len(o)
	}
	return size
}

// defaultKind infers the kind of a data store from its namespace. It is used if no producer reports a kind.
func defaultKind(namespace string) string {
	switch DefaultPlatform(namespace) {
	case "kafka", "pulsar", "kinesis", "rabbitmq", "pubsub":
		return "TOPIC"
	case "s3", "s3a", "gs", "hdfs", "file", "abfss", "abfs", "wasbs", "dbfs", "oss", "cos", "obs":
		if _, folder, _ := strings.Cut(strings.TrimLeft(namespace[strings.IndexByte(namespace, ':')+1:], "/"), "/"); folder != "" {
			return "TABLE" // the namespace is the warehouse of a catalog that has no server
		}
		return "FILE"
	case "mongodb":
		return "COLLECTION"
	case "elasticsearch":
		return "INDEX"
	case "redis":
		return "KEY_VALUE"
	case "http", "https":
		return "API"
	}
	return "TABLE"
}

// DefaultPlatform returns the scheme of a namespace, or an empty string.
func DefaultPlatform(namespace string) string {
	if strings.HasPrefix(namespace, "arn:aws:glue") {
		return "glue"
	}
	scheme, _, ok := strings.Cut(namespace, ":")
	switch {
	case ok && len(scheme) < 20 && !strings.ContainsAny(scheme, "/ ."):
		return strings.ToLower(scheme)
	case namespace == "file":
		return "file"
	}
	return ""
}
