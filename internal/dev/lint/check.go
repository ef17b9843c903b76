package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

const (
	maxColumns = 120
	tabColumns = 4
)

// A ruleSet is the rules that existed when a file was written. Each includes those before it.
type ruleSet int

const (
	noRules ruleSet = iota
	// lineRules are about the width of lines and assignments in if statements.
	lineRules
	allRules
)

// check returns the problems of one file. A generated file has none.
func check(name string, source []byte, rules ruleSet) (problems []string, err error) {
	if rules == noRules {
		return nil, nil
	}
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, name, source, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil || ast.IsGenerated(file) {
		return nil, err
	}

	for i, line := range strings.Split(string(source), "\n") {
		if n := columns(line); n > maxColumns {
			problem := fmt.Sprintf("%s:%d: the line has %d columns, and may have %d", name, i+1, n, maxColumns)
			problems = append(problems, problem)
		}
	}

	report := func(node ast.Node, problem string) {
		problems = append(problems, fmt.Sprintf("%s:%d: %s", name, positions.Position(node.Pos()).Line, problem))
	}
	for node := range ast.Preorder(file) {
		if statement, ok := node.(*ast.IfStmt); ok && ignoresAssignment(statement) {
			report(node, "the condition does not use the assignment; put that on a line of its own")
		}
	}
	if rules == allRules {
		checkComplexity(file, positions, report)
	}
	return problems, nil
}

// columns returns the width of a line.
func columns(line string) (n int) {
	for _, r := range strings.TrimSuffix(line, "\r") {
		if r == '\t' {
			n += tabColumns - n%tabColumns
		} else {
			n++
		}
	}
	return n
}

// ignoresAssignment reports whether an if statement begins with an assignment, none of whose targets its condition
// uses.
func ignoresAssignment(statement *ast.IfStmt) bool {
	var targets []ast.Expr
	switch first := statement.Init.(type) {
	case *ast.AssignStmt:
		targets = first.Lhs
	case *ast.IncDecStmt:
		targets = []ast.Expr{first.X}
	default:
		return false
	}
	operands := operandsOf(statement.Cond)
	return !slices.ContainsFunc(targets, func(target ast.Expr) bool {
		assigned := pathOf(target)
		return slices.ContainsFunc(operands, func(operand string) bool {
			return strings.HasPrefix(operand, assigned) || strings.HasPrefix(assigned, operand)
		})
	})
}

// pathOf returns a variable with the fields that are selected from it, each followed by a dot. So one path is a prefix
// of another if its value contains the other. An element or a pointee counts as the whole variable.
func pathOf(e ast.Expr) string {
	switch x := ast.Unparen(e).(type) {
	case *ast.SelectorExpr:
		return pathOf(x.X) + x.Sel.Name + "."
	case *ast.IndexExpr:
		return pathOf(x.X)
	case *ast.StarExpr:
		return pathOf(x.X)
	}
	return types.ExprString(e) + "."
}

// operandsOf returns the paths of all that an expression reads. A method may read any part of its receiver.
func operandsOf(e ast.Expr) (paths []string) {
	// partial has the expressions of which only a part is read, and the names of fields and methods.
	partial := map[ast.Node]bool{}
	methods := map[ast.Node]bool{}
	for node := range ast.Preorder(e) {
		switch x := node.(type) {
		case *ast.CallExpr:
			methods[x.Fun] = true
		case *ast.SelectorExpr:
			partial[x.X], partial[x.Sel] = !methods[x], true
			if !partial[x] {
				paths = append(paths, pathOf(x))
			}
		case *ast.Ident:
			if !partial[x] {
				paths = append(paths, pathOf(x))
			}
		}
	}
	return paths
}
