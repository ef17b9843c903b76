// Package sql analyzes what a SQL script does with data: which tables and columns each statement
// reads and writes, how every output column is computed, and by which operators. It performs no I/O
// apart from calls to the given Catalog, and it does not panic: what it cannot determine is listed
// in Analysis.Unresolved with the reason.
//
// [Analyze] turns the text into an [Analysis] in these steps, all in one pass over the syntax tree:
//
//  1. Package syntax parses the script into a tree, with warnings for what it had to skip.
//  2. The resolver (resolver.go) visits the statements in order. For each query it opens a scope,
//     which maps names to the relations that FROM binds, to aliases and to parameters. The
//     dialectRules say where dialects look names up differently.
//  3. While it resolves clauses, it appends planNodes (scan, filter, join, …) to the plan, in the
//     order of execution.
//  4. Each expression becomes a column. Its depSet has all base columns that the value depends on,
//     each with the [Kind] of the dependency, so that the lineage of a column is complete as soon
//     as the column exists. A relation also has a depSet of the columns that decide which rows
//     there are.
//  5. A statement that writes a table becomes a [Target]. It has an [Output] with its sources for
//     each column written, the plan that produces the rows, and a [Read] with the predicates of
//     each table scan.
//  6. Statements that create, alter, rename or drop tables, and those that undo them, are applied to
//     objects (objects.go). After the last statement, Targets are translated to the names that are
//     left and contracted to Analysis.Flows. Analysis.Outcomes has the net effect on each table.
//
// An Analysis computes further results on demand. Chain returns the operators between a source and
// an output. Clip and ClipSteps return the smallest SQL that still computes one column.
// RequiredSyntax returns the parts of a statement that some columns need.
//
// A [Session] analyzes scripts that share temporary tables, such as the entries of a query log.
package sql
