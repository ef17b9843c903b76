// Package traced has what the receiver of traces and the readers of its reports must agree on: the origin of an
// operation's contribution, how the template of a statement is read, and the results of probes.
package traced

import (
	"crypto/sha256"
	"encoding/hex"
	"regexp"
)

// The source systems of what traces report: flows that follow from calls and statements, and those that applications
// mark.
const (
	System       = "trace"
	MarkedSystem = "marked"
)

// Origin returns the origin of one operation's contribution, so that a change concerns no other operation of the
// service. kind and name are those of application.Operation.
func Origin(system, kind, name string) string {
	sum := sha256.Sum256([]byte(kind + " " + name))
	return system + "/" + hex.EncodeToString(sum[:8])
}

// typedLiteral matches what a template has left of a literal such as date '2026-01-01' or N'text'.
var typedLiteral = regexp.MustCompile(
	`(?i)\b(date|time|timestamp|timestamptz|(time|timestamp) with(out)? time zone|uuid|n|e|x|b) ?\?`)

// Parsable returns the template of a statement without the remains of literals, which would be taken for columns.
func Parsable(template string) string { return typedLiteral.ReplaceAllString(template, "?") }
