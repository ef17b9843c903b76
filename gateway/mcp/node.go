package mcp

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A node is a data store, column or process with nodeFields.
type node struct {
	Type                            string `json:"__typename"`
	ID, Namespace, Name, Path, Kind string
	DataStore                       struct{ Kind string }
}

const nodeFields = "__typename id namespace name ... on DataStore { kind } ... on Process { kind } ... on Column { path dataStore { kind } }"

// short returns the name without the namespace. Tools accept it unless it is ambiguous.
func (n node) short() string {
	if n.Path != "" {
		return escape(n.Name + "#" + n.Path)
	}
	return escape(n.Name)
}

// String returns the name that tools accept.
func (n node) String() string { return escape(n.Namespace) + " " + n.short() }

// escape writes the characters of a name that oneLine would replace as \uXXXX.
func escape(name string) string {
	var b strings.Builder
	for _, r := range name {
		if isControl(r) {
			fmt.Fprintf(&b, `\u%04x`, r)
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}

var escaped = regexp.MustCompile(`\\u[0-9a-f]{4}`)

// unescape is the inverse of escape.
func unescape(name string) string {
	return escaped.ReplaceAllStringFunc(name, func(code string) string {
		if r, err := strconv.ParseUint(code[len(`\u`):], 16, 16); err == nil && isControl(rune(r)) {
			return string(rune(r))
		}
		return code
	})
}

// noun says what the node is: table, page field, job …
func (n node) noun() string {
	switch kind := strings.ReplaceAll(strings.ToLower(cmp.Or(n.DataStore.Kind, n.Kind, "data store")), "_", " "); {
	case n.Type == "Process" && kind == "service":
		return kind
	case n.Type == "Process":
		return "job"
	case n.Type == "Column":
		return oneLine(kind) + " column"
	default:
		return oneLine(kind)
	}
}

// typed returns the name with the noun.
func (n node) typed() string { return n.String() + " (" + n.noun() + ")" }

// Named has the arguments that name a node.
type Named struct {
	Name string `json:"name" jsonschema:"a table, column or job: orders, crm.users.email, or NAMESPACE NAME#COLUMN"`
	Choice
}

// OptionallyNamed is Named for tools that also answer without a node.
type OptionallyNamed struct {
	Name string `json:"name,omitempty" jsonschema:"a table, column or job: orders, crm.users.email, or NAMESPACE NAME#COLUMN"`
	Choice
}

// A Choice tells apart nodes with the same name.
type Choice struct {
	Kind   string `json:"kind,omitempty" jsonschema:"datastore, column or process; only if the name is ambiguous"`
	Region string `json:"region,omitempty" jsonschema:"only if several regions have the name"`
}

// resolve returns the node with a name, and a reference to it for further queries.
func (c *call) resolve(ctx context.Context, n Named) (node, variables, error) {
	if strings.TrimSpace(n.Name) == "" {
		return node{}, nil, errors.New("name: is empty; find can search for one")
	}
	of := variables{"name": unescape(n.Name)}
	if n.Region != "" {
		of["region"] = n.Region
	}
	if kind := strings.ToUpper(n.Kind); slices.Contains([]string{"DATASTORE", "COLUMN", "PROCESS"}, kind) {
		of["kind"] = kind
	} else if kind != "" {
		return node{}, nil, errors.New("kind: must be datastore, column or process")
	}
	// Unlike node, lineage explains why it finds nothing.
	var data struct{ Lineage struct{ Root node } }
	err := c.query(ctx, `query ($of: NodeRef!) { lineage(of: $of, granularity: COLUMN, depth: 0, limit: 1) { root { `+nodeFields+` } } }`, variables{"of": of}, &data)
	return data.Lineage.Root, variables{"id": data.Lineage.Root.ID}, err
}

func shortNames(nodes []node) []string {
	names := make([]string, len(nodes))
	for i, n := range nodes {
		names[i] = n.short()
	}
	return names
}
