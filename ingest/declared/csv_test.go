package declared

import (
	"strings"
	"testing"

	"headwater/graph"
)

func TestReadCSV(t *testing.T) {
	want := graph.Declaration{
		Kind: graph.FlowDeclaration, Action: graph.Remove, Why: "wrong, since\nMay",
		Of:   graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: "b", Column: "y"},
		From: graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: "a"},
	}
	for name, c := range map[string]struct {
		text string
		line int
	}{
		"own_column":  {"ticket,kind,namespace,name,column,from_name,action,why\nT-1,flow,db,b,y,a,remove,\"wrong, since\nMay\"\n", 2},
		"plain":       {"kind,namespace,name,column,from_name,action,why\nflow,db,b,y,a,remove,\"wrong, since\nMay\"\n", 2},
		"spreadsheet": {"Flows of May;;\r\n\r\nAction;Kind;Namespace;Name;Column;From name;Why;\r\n;;;\r\nREMOVE;Flow; db;b ;y;a;\"wrong, since\r\nMay\";\r\n", 5},
		"tabs":        {"kind\tregion\tnamespace\tname\tcolumn\tfrom-name\taction\twhy\rflow\t\tdb\tb\ty\ta\tremove\t\"wrong, since\rMay\"", 2},
	} {
		if rows, err := ReadCSV("f.csv", []byte(c.text)); err != nil || len(rows) != 1 || rows[0] != (Row{want, c.line}) {
			t.Errorf("%s: got %+v, %v", name, rows, err)
		}
	}
}

func TestReadCSVNamesLineAndCause(t *testing.T) {
	const header = "kind,namespace,name,column,from_name,value,action\n"
	for text, want := range map[string]string{
		"":                                        "f.csv: no line is a header",
		header:                                    "f.csv:1: there are no rows",
		"kind,namespace,name,colum\n":             `f.csv:1: the column "colum" is not known`,
		"kind,namespace,name,Name\n":              `f.csv:1: there are two columns "name"`,
		header + "tag,db,b,,,=x":                  "f.csv:2: value: must be a tag",
		header + `tag,db,b,,,"a, b"`:              "f.csv:2: value: must be one tag",
		header + "label,db,b":                     "f.csv:2: kind: must be",
		header + "owner,db,b,,,ann,delete":        "f.csv:2: action: must be",
		header + "owner,db,b":                     "f.csv:2: value: must be an owner",
		header + "owner,db,b,y,,ann":              "f.csv:2: a column has the owners",
		header + "owner,db,,,,ann":                "f.csv:2: name",
		header + "flow,db,b":                      "f.csv:2: from: must say",
		header + "flow,db,b,,b":                   "f.csv:2: from: is where the flow ends",
		header + "description,db,b,,,one,two,six": `f.csv:2: cell 8, "six"`,
		header + "description,db,b,,,5\" wide":    `f.csv:2: bare "`,
		header + "flow,db,b\n\nflow,db,c":         "\nf.csv:4: from",
	} {
		if _, err := ReadCSV("f.csv", []byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}
