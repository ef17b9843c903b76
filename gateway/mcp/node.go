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
	"time"

	"headwater/internal/apiclient"
)

type node = apiclient.Node

// short returns the name without the namespace. Tools accept it unless it is ambiguous.
func short(n node) string {
	if n.Path != "" {
		return escape(n.Name + "#" + n.Path)
	}
	return escape(n.Name)
}

// full returns the name that tools accept.
func full(n node) string { return escape(n.Namespace) + " " + short(n) }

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
func noun(n node) string {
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
func typed(n node) string { return full(n) + " (" + noun(n) + ")" }

// minProject is the length from which the first of three parts of a name, such as a project of BigQuery, is worth leaving out.
const minProject = 12

// setProject has lists leave out the namespace and the project of a node wherever other nodes have the same.
func (c *call) setProject(n node) {
	if first, rest, _ := strings.Cut(n.Name, "."); c.project.Name == "" && n.Type != "Process" && len(first) >= minProject && strings.Contains(rest, ".") {
		c.project = node{Namespace: n.Namespace, Name: first + "."}
	}
}

// inProject returns the name of a node within the project, or false if it is in another. Tools accept that name unless it is ambiguous.
func (c *call) inProject(n node) (string, bool) {
	name, ok := strings.CutPrefix(short(n), short(c.project))
	if !ok || c.project.Name == "" || n.Namespace != c.project.Namespace || n.Type == "Process" {
		return "", false
	}
	c.note("Two-part names are in %s", full(c.project))
	return name, true
}

// brief, named and listed are short, full and typed for the items of a list.
func (c *call) brief(n node) string {
	if name, ok := c.inProject(n); ok {
		return name
	}
	return short(n)
}

func (c *call) named(n node) string {
	if name, ok := c.inProject(n); ok {
		return name
	}
	return full(n)
}

func (c *call) listed(n node) string { return c.named(n) + " (" + noun(n) + ")" }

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
func (c *call) resolve(ctx context.Context, n Named) (node, apiclient.NodeRef, error) {
	return c.resolveAt(ctx, n, time.Time{})
}

// resolveAt is resolve in the graph as it was at a time. The zero time is the present.
func (c *call) resolveAt(ctx context.Context, n Named, asOf time.Time) (node, apiclient.NodeRef, error) {
	if strings.TrimSpace(n.Name) == "" {
		return node{}, apiclient.NodeRef{}, errors.New("name: is empty; find can search for one")
	}
	of := apiclient.NodeRef{Name: unescape(n.Name), Region: n.Region, Kind: strings.ToUpper(n.Kind)}
	if !slices.Contains([]string{"", "DATASTORE", "COLUMN", "PROCESS"}, of.Kind) {
		return node{}, apiclient.NodeRef{}, errors.New("kind: must be datastore, column or process")
	}
	root, err := apiclient.ResolveAt(ctx, c.api, of, asOf)
	c.setProject(root)
	return root, apiclient.NodeRef{ID: root.ID}, err
}

func shortNames(nodes []node) []string {
	names := make([]string, len(nodes))
	for i, n := range nodes {
		names[i] = short(n)
	}
	return names
}
