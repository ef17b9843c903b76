package syntax

func inspectBody(n Body, f func(Node) bool) {
	if !f(n) {
		return
	}
	switch x := n.(type) {
	case *QueryStatement:
		visitQuery(x.Query, f)
	case *Insert:
		inspectInsert(x, f)
	case *MultiInsert:
		inspectMulti(x, f)
	case *Update:
		inspectPart(x.With, f)
		if x.Target != nil {
			inspectRef(x.Target, f)
		}
		var l childSequence
		inspectChange(&l, x.Set, x.From, x.Where, x.Returning, nil, f)
	case *Delete:
		inspectPart(x.With, f)
		var l childSequence
		inspectChange(&l, nil, x.From, x.Where, x.Returning, x.Targets, f)
	case *Merge:
		inspectPart(x.With, f)
		visitTable(x.Target, f)
		if x.Source != nil {
			inspectRef(x.Source, f)
		}
		visitExpr(x.On, f)
		for i := range x.Actions {
			inspectAction(&x.Actions[i], f)
		}
	case *Copy:
		inspectCopy(x, f)
	case *CreateTable, *CreateView, *Alter, *Rename, *Drop, *Truncate, *CreateFunction:
		inspectDefinition(n, f)
	case *Use:
		inspectPart(&x.Name, f)
	case *Set:
		for i := range x.Assignments {
			visitExpr(x.Assignments[i].Value, f)
		}
	case *Explain:
		if x.Inner != nil {
			Inspect(x.Inner, f)
		}
	case *Block:
		inspectBlock(x, f)
	case *Other:
		visitTables(x.Tables, f)
	}
}

func visitTable(t *Table, f func(Node) bool) {
	if t != nil {
		inspectRef(t, f)
	}
}

func visitTables(ts []*Table, f func(Node) bool) {
	for _, t := range ts {
		inspectRef(t, f)
	}
}

func inspectInsert(x *Insert, f func(Node) bool) {
	var l childSequence
	if x.With != nil {
		inspectPart(x.With, f)
	}
	if x.When != nil && x.When.Range().Start >= x.Start { // only for the first insert with this condition
		l.expr(x.When, childWhen)
	}
	if x.Target != nil {
		l.add(x.Target.Start, childTarget)
	}
	l.expr(x.Directory, childDirectory)
	if len(x.Columns) > 0 {
		l.add(x.Columns[0].Start, childColumns)
	}
	if len(x.Partition) > 0 {
		l.add(x.Partition[0].Start, childPartition)
	}
	if x.Query != nil {
		l.add(x.Query.Start, childQuery)
	}
	if len(x.Set) > 0 {
		l.add(x.Set[0].Start, childSet)
	}
	if len(x.Update) > 0 {
		l.add(x.Update[0].Start, childUpdate)
	}
	l.expr(x.UpdateWhere, childWhere)
	if len(x.Returning) > 0 {
		l.add(x.Returning[0].Start, childReturning)
	}
	for _, c := range l.sorted() {
		switch c.kind {
		case childWhen:
			visitExpr(x.When, f)
		case childTarget:
			visitTable(x.Target, f)
		case childDirectory:
			visitExpr(x.Directory, f)
		case childColumns:
			visitNames(x.Columns, f)
		case childPartition:
			visitPartitions(x.Partition, f)
		case childQuery:
			visitQuery(x.Query, f)
		case childSet:
			visitAssignments(x.Set, f)
		case childUpdate:
			visitAssignments(x.Update, f)
		case childWhere:
			visitExpr(x.UpdateWhere, f)
		case childReturning:
			visitItems(x.Returning, f)
		}
	}
}

func inspectMulti(x *MultiInsert, f func(Node) bool) {
	inspectPart(x.With, f)
	late := len(x.From) > 0 && len(x.Inserts) > 0 && x.Inserts[0].Start < x.From[0].Range().Start
	if !late {
		visitRefs(x.From, f)
	}
	for _, in := range x.Inserts {
		inspectBody(in, f)
	}
	if late {
		visitRefs(x.From, f)
	}
}

// inspectCopy visits the children of a Copy.
func inspectCopy(x *Copy, f func(Node) bool) {
	var l childSequence
	if x.Table != nil {
		l.add(x.Table.Start, childTarget)
	}
	if len(x.Columns) > 0 {
		l.add(x.Columns[0].Start, childColumns)
	}
	if len(x.Partition) > 0 {
		l.add(x.Partition[0].Start, childPartition)
	}
	if x.Query != nil {
		l.add(x.Query.Start, childQuery)
	}
	for _, c := range l.sorted() {
		switch c.kind {
		case childTarget:
			inspectRef(x.Table, f)
		case childColumns:
			visitNames(x.Columns, f)
		case childPartition:
			visitPartitions(x.Partition, f)
		case childQuery:
			visitQuery(x.Query, f)
		}
	}
}

// inspectChange visits the clauses of UPDATE and DELETE.
func inspectChange(l *childSequence, set []Assignment, from []TableRef, where Expr, returning []SelectItem,
	targets []*Table, f func(Node) bool) {
	if len(targets) > 0 && targets[0] != nil {
		l.add(targets[0].Start, childTarget)
	}
	if len(set) > 0 {
		l.add(set[0].Start, childSet)
	}
	if len(from) > 0 {
		l.add(from[0].Range().Start, childFrom)
	}
	l.expr(where, childWhere)
	if len(returning) > 0 {
		l.add(returning[0].Start, childReturning)
	}
	shared := len(from) > 0 && len(targets) > 0 && targets[0].Start >= from[0].Range().Start &&
		targets[0].End <= from[0].Range().End
	for _, c := range l.sorted() {
		switch c.kind {
		case childTarget:
			if !shared {
				visitTables(targets, f)
			}
		case childSet:
			visitAssignments(set, f)
		case childFrom:
			visitRefs(from, f)
		case childWhere:
			visitExpr(where, f)
		case childReturning:
			visitItems(returning, f)
		}
	}
}

// inspectBlock visits parameters, conditions and statements in the order of the
// text.
func inspectBlock(x *Block, f func(Node) bool) {
	if x.Kind != "FOR" {
		inspectPart(&x.Name, f)
	}
	params, conditions := x.Params, x.Conditions
	before := func(end int32) {
		for {
			switch {
			case len(params) > 0 && params[0].Start < end &&
				(len(conditions) == 0 || params[0].Start < conditions[0].Range().Start):
				visitIdent(&params[0], f)
				params = params[1:]
			case len(conditions) > 0 && conditions[0].Range().Start < end:
				visitExpr(conditions[0], f)
				conditions = conditions[1:]
			default:
				return
			}
		}
	}
	if x.On != nil {
		before(x.On.Start)
		visitTable(x.On, f)
	}
	for _, st := range x.Statements {
		before(st.Start)
		Inspect(st, f)
	}
	before(1<<31 - 1)
}

func inspectDefinition(n Body, f func(Node) bool) {
	switch x := n.(type) {
	case *CreateTable:
		inspectPart(x.With, f)
		inspectCreate(x.Name, x.Columns, x.Like, x.Parent, nil, x.PartitionedBy, nil, x.Options, x.Query, f)
	case *CreateView:
		inspectCreate(x.Name, x.Columns, nil, nil, x.To, nil, x.PartitionedBy, x.Options, x.Query, f)
		visitTable(x.Backfill, f)
		if x.Refresh != nil {
			Inspect(x.Refresh, f)
		}
	case *Alter:
		visitTable(x.Table, f)
		for i := range x.Actions {
			inspectAlter(&x.Actions[i], f)
		}
	case *Rename:
		for _, pair := range x.Pairs {
			visitTables(pair[:], f)
		}
	case *Drop:
		visitTables(x.Tables, f)
	case *Truncate:
		visitTables(x.Tables, f)
		visitPartitions(x.Partition, f)
	case *CreateFunction:
		inspectPart(&x.Name, f)
		visitIdents(x.Params, f)
		visitExpr(x.Body, f)
		visitQuery(x.Query, f)
	}
}

// inspectCreate visits the children of a definition one by one, because options
// may come between any others.
func inspectCreate(name *Table, cols []ColumnDef, like, parent, to *Table, part []ColumnDef, partExprs []Expr,
	opts []Option, q *Query, f func(Node) bool) {
	visitTable(name, f)
	rest := [3]*Table{like, parent, to}
	for {
		next, at := -1, int32(1<<31-1)
		see := func(k int, start int32) {
			if start < at {
				next, at = k, start
			}
		}
		if len(cols) > 0 {
			see(0, cols[0].Start)
		}
		if len(part) > 0 {
			see(1, part[0].Start)
		}
		if len(partExprs) > 0 {
			see(2, partExprs[0].Range().Start)
		}
		if len(opts) > 0 {
			see(3, opts[0].Start)
		}
		if q != nil {
			see(4, q.Start)
		}
		for k, t := range rest {
			if t != nil {
				see(5+k, t.Start)
			}
		}
		switch next {
		case -1:
			return
		case 0:
			inspectColumn(&cols[0], f)
			cols = cols[1:]
		case 1:
			inspectColumn(&part[0], f)
			part = part[1:]
		case 2:
			visitExpr(partExprs[0], f)
			partExprs = partExprs[1:]
		case 3:
			f(&opts[0])
			opts = opts[1:]
		case 4:
			visitQuery(q, f)
			q = nil
		default:
			visitTable(rest[next-5], f)
			rest[next-5] = nil
		}
	}
}
