package sql

import "headwater/ingest/sql/syntax"

// A resolver analyzes statements: it resolves names, builds the plan and computes the dependencies
// of columns. It is not safe for concurrent use.
//
// Tables, base columns, columns and plan nodes are identified by int32 IDs, which are indices into
// the slices below.
//
//  1. The slices only grow, so that an ID remains valid as long as the resolver. An Analysis keeps
//     the resolver, which computes further results on demand. Table 0 is unknownTable.
//  2. An ID of -1 means none. Fields where 0 means none hold the ID + 1; their comments mention it.
//  3. A baseColumn is a column of a stored table. A column is a value that a query computes.
//     column.deps refers to base columns only and is complete when the column is created, so that
//     finding the lineage never requires following column.inputs. The inputs show the path that a
//     value takes. Recursive CTEs are the exception: within them, deps refer to placeholders that
//     solveRecursion replaces in the result, and inputs form a cycle.
//  4. The plan is an acyclic graph. A node is appended when its clause is resolved: those of FROM
//     first, then WHERE, GROUP BY, HAVING, windows, the select list, DISTINCT and ORDER BY. The
//     right side of a join therefore has higher IDs than the left side, and addCondition relies on
//     it. Inputs are attached after a node is appended, and may have higher IDs than the node.
//  5. Columns are created on demand: those of a table scan and the items of a select list when
//     something refers to them, a CTE when it is first read. column.node is -1 until the operator
//     that computes the column exists.
type resolver struct {
	analysis *Analysis
	text     string
	rules    *dialectRules
	schemas  Catalog // may be nil
	partial  bool    // see Options.PartialSchemas
	// exploded has the columns of generators that may take an array or a map.
	exploded []explodedColumn
	// listsReferences is Options.References.
	listsReferences bool
	// listsNeeds is Options.Needs.
	listsNeeds bool
	// listsDependents is Options.Dependents. held has the objects that the statements so far have left.
	listsDependents bool
	held            []heldObject
	heldEdits       []DependentEdit
	// hasAlternatives is Options.Alternatives. It is also set within dynamic SQL that has several texts.
	hasAlternatives bool
	// convertsByName is set while convert matches the fields of structs by name.
	convertsByName bool
	defaults       Defaults
	// The catalog and database that USE last set.
	currentCatalog, currentDatabase string
	defaultsQuoted                  bool
	searchPath                      searchPath
	nameScope                       nameScope
	session                         sessionObjects
	guards                          []guard
	savepoints                      []savepoint // of the open transaction, from its start on
	hasUndone                       bool        // some events have been taken back
	triggers                        triggerIndex
	sequence                        sequence      // see AnalyzeSequence
	flink                           *flinkSession // nil unless connectors are followed
	// stageURLs has those of the stages that the script has created, by stageKey.
	stageURLs map[string]string
	// quotedWords caches the results of isQuotedAnywhere.
	quotedWords map[string]bool

	tables      []*Table
	infos       []tableInfo // parallel to tables
	byName      map[string]int32
	temporaries map[string]int32 // those that were created without a schema, by their names in lower case
	keyBuf      []byte           // for the keys of byName
	baseColumns []baseColumn
	columns     []column
	places      []place
	nodes       []planNode
	cteNodes    []cteNode
	events      []event // writes and renames, in the order of the script

	// removedPaths are the paths within tables that dep.without refers to, in lower case.
	removedPaths []string
	selections   []selection

	deps    arena[dep]
	ints    arena[int32]
	strings arena[string]

	// Results that are computed once.
	ambiguousColumns map[ambiguousKey]int32
	scalars          map[scalarKey]int32
	patterns         map[string]columnPattern
	rows             map[int32]*relation // by the ID of a column that is a whole row
	placeIDs         map[place]int32
	indexedSet       depSet // see depsNear
	depsByField      map[string][]dep
	sourceCache      map[*dep][]Source

	// references are the columns that names in the text refer to, by the start of the name. It is nil unless
	// Options.Definitions is set.
	references map[int32]reference
	// fields are the names of the columns that are a field of their only input. It is nil if references is.
	fields map[int32]string

	functions      userFunctions
	variables      []variable                     // parameters and variables of the enclosing blocks and the session
	variableIDs    map[string]int32               // ID + 1 of the innermost variable by lower-case name
	placeholders   map[*syntax.Variable]*variable // the values that dynamic SQL gets by position
	outerVariables int                            // how many of variables are declared outside of the current routine

	// The statement being resolved.
	current         *Statement
	mentions        mentionSet
	statementFrom   int32 // the position of its first event
	statementSeq    int32 // changes with every statement
	unresolvedCount int
	limitReported   bool
	walkState

	visit   int32   // number of the last graph search
	visited []int32 // by node ID: the last search that reached the node
	planSeq int32   // number of the last plan that was built

	// done is closed when the time is up. It is nil except while a script is resolved.
	done      <-chan struct{}
	stopwatch *stopwatch

	// Counters for limits.go.
	steps         int // see checkDeadline
	planNodeCount int // nodes in the plans of all targets
	resolvedBytes int // text of this script that was resolved, each time that it was
	copiedDeps    int // dependencies that expressions of this script took from columns
	flowBytes     int // estimated size of the flows of this script
	contraction   int // entries compared or copied to follow flows
	starColumns   int // columns that stars expanded to
	nestedFields  int // fields that this script has constructed, read or written
	storedDeps    int // total size of the dependency sets
}

// walkState is what the resolver knows about the place in the tree that it is visiting. After an
// internal error it is replaced as a whole, so that the next statement starts afresh.
type walkState struct {
	depth           int // nesting of expressions and queries
	branches        int // number of enclosing branches and loops
	control         control
	dryRun          bool                     // the statement is only explained, so that it has no effects
	lookingAhead    bool                     // the dry run is that of carryValues, and sets variables
	pendingCTEs     []*cte                   // CTEs of the statement, to be resolved even if nothing reads them
	recursiveCTE    *cte                     // the innermost recursive CTE being resolved
	activeFunctions []*syntax.CreateFunction // user functions whose bodies are being resolved
	sharedSource    *fromBuilder             // the FROM of a multi-insert, for the next SELECT without one
	insertedRow     *relation                // the row that an upsert tried to insert
	refreshed       *syntax.Table            // the dynamic table whose refresh statement this is
	inMeasures      bool                     // in MEASURES of MATCH_RECOGNIZE, where FIRST and LAST are no aggregates
	recordRefs      bool                     // add each column reference to conjunctRefs
	conjunctRefs    []conjunctRef
	captureScope    bool   // store the scope of the next SELECT in capturedScope
	capturedScope   *scope // see captureScope

	// Buffers for reuse.
	freeAccumulators []*accumulator
	freeLists        [][]outputColumn
}

// newResolver returns a resolver that is ready for the statements of a.Script.
func newResolver(a *Analysis, o Options) *resolver {
	r := &resolver{
		byName: make(map[string]int32, 8),
		tables: make([]*Table, 1, 8), infos: make([]tableInfo, 1, 8),
		baseColumns: make([]baseColumn, 0, 16), columns: make([]column, 0, 16), nodes: make([]planNode, 0, 8),
	}
	r.infos[unknownTable].loaded = true
	if o.Definitions {
		r.references, r.fields = make(map[int32]reference), make(map[int32]string)
	}
	r.startScript(a, o)
	return r
}

// startScript prepares the resolver for the statements of another script. Its tables, functions and
// events remain.
func (r *resolver) startScript(a *Analysis, o Options) {
	r.analysis, r.text, r.schemas, r.defaults = a, a.Text, o.Catalog, o.Defaults
	r.partial, r.resolvedBytes, r.copiedDeps, r.flowBytes = o.PartialSchemas, 0, 0, 0
	r.nestedFields, r.listsReferences, r.hasAlternatives = 0, o.References, o.Alternatives
	r.listsNeeds, r.listsDependents = o.Needs, o.Dependents
	r.currentCatalog, r.currentDatabase = o.Defaults.Catalog, o.Defaults.Database
	r.nameScope, r.savepoints, r.hasUndone = nameScope{}, nil, false
	r.quotedWords, r.session = nil, sessionObjects{}
	if r.rules == nil || r.rules.name != a.Dialect {
		r.rules = rulesOf(a.Dialect)
	}
	for i := range r.infos {
		info := &r.infos[i]
		info.inInputs, info.isSurelyRead = false, false
		info.inOutputs = info.inOutputs && r.tables[i] != nil && r.tables[i].Temporary
		info.contents = nil
		if !r.sequence.isOpen {
			info.tenures = nil
		}
	}
	a.r = r
}
