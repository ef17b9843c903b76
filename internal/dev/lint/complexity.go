package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
)

const (
	maxConditions = 3
	// maxPlainLines is the longest body of a function that needs no comment.
	maxPlainLines = 40
)

// checkComplexity reports the expressions and the functions of a file that are hard to follow.
func checkComplexity(file *ast.File, positions *token.FileSet, report func(ast.Node, string)) {
	counted := map[ast.Node]bool{}
	for node := range ast.Preorder(file) {
		switch x := node.(type) {
		case *ast.BinaryExpr:
			if counted[x] {
				continue
			}
			if n := countConditions(x, counted); n > maxConditions {
				report(x, fmt.Sprintf("the expression has %d conditions; give some of them a name", n))
			}
		case *ast.FuncDecl:
			if x.Body == nil {
				continue
			}
			isInside := func(c *ast.CommentGroup) bool { return x.Body.Lbrace < c.Pos() && c.Pos() < x.Body.Rbrace }
			lines := positions.Position(x.Body.Rbrace).Line - positions.Position(x.Body.Lbrace).Line - 1
			if lines > maxPlainLines && !slices.ContainsFunc(file.Comments, isInside) {
				report(x, fmt.Sprintf("%s has %d lines and no comment; explain its steps", x.Name, lines))
			}
		}
	}
}

// countConditions returns the number of operands that && and || join in an expression. It adds the parts that join
// them to counted. Arguments and function literals are expressions of their own.
func countConditions(e ast.Expr, counted map[ast.Node]bool) int {
	switch x := ast.Unparen(e).(type) {
	case *ast.UnaryExpr:
		return countConditions(x.X, counted)
	case *ast.BinaryExpr:
		if x.Op == token.LAND || x.Op == token.LOR {
			counted[x] = true
			return countConditions(x.X, counted) + countConditions(x.Y, counted)
		}
	}
	return 1
}
