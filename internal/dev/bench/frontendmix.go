package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/vektah/gqlparser/v2"
	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/formatter"
)

// A requestKind is a query with the body of a request for each root, the most popular first.
type requestKind struct {
	name   string
	bodies [][]byte
}

// requestMix returns what the web UI asks when somebody finds and opens a table, and the look-ups of services. has
// lists the fields that they may use.
func (s *site) requestMix(has map[string]bool) (mix []requestKind, _ error) {
	ui, err := queriesOfUI(has)
	if err != nil {
		return nil, err
	}

	type variables = map[string]any
	for root := range s.Roots {
		const stride = 104_729 // a prime spreads the roots over the platform
		task := (root + 1) * stride % s.Tasks
		_, t := s.table(task)
		of := variables{"namespace": t.Namespace, "name": t.Name}
		kind := 0
		add := func(name, query string, v variables) {
			if root == 0 {
				mix = append(mix, requestKind{name: name})
			}
			body, failed := requestBody(query, v)
			mix[kind].bodies, err = append(mix[kind].bodies, body), errors.Join(err, failed)
			kind++
		}
		addUI := func(name string, v variables) { add(name, ui[name], v) }
		addUI("Results", variables{"text": t.Name, "first": 20})
		addUI("Resolve", variables{"name": t.Name})
		addUI("Find", variables{"of": of})
		addUI("Details", variables{"of": of})
		for _, direction := range []string{"UPSTREAM", "DOWNSTREAM"} {
			addUI("Lineage", variables{
				"of": of, "direction": direction, "depth": 2, "limit": 1000, "unimportant": false, "skipUnseen": true,
			})
		}
		addUI("Neighbours", variables{"of": of})
		addUI("Affected", variables{"of": of, "change": "DROP"})
		add("nodes", lookUpQuery(s.refs(task, 20), has["Query.nodes"]), nil)
		add("combinedLineage", rootsQuery(s.refs(task, 3), has["Query.combinedLineage"]), nil)
		add("reaches", s.pairsQuery(task, has["Query.reaches"]), nil)
	}
	return mix, err
}

// refs returns the NodeRefs of the tables of n tasks, from one on.
func (s *site) refs(task, n int) (refs []string) {
	for i := range n {
		ref, _ := s.table((task + i) % s.Tasks)
		refs = append(refs, "{"+ref+"}")
	}
	return refs
}

// aliased returns a query with a field for each argument. That is how services ask a release without batches.
func aliased(field string, arguments []string) string {
	var query strings.Builder
	for i, argument := range arguments {
		fmt.Fprintf(&query, "f%d: %s ", i, fmt.Sprintf(field, argument))
	}
	return "{" + query.String() + "}"
}

func lookUpQuery(refs []string, batch bool) string {
	const node = "{ id name owners tags { name } }"
	if batch {
		return fmt.Sprintf("{ nodes(of: %s) { results { node %s error { code } } } }", refs, node)
	}
	return aliased("node(of: %s) "+node, refs)
}

func rootsQuery(refs []string, batch bool) string {
	const rest = "(of: %s, direction: UPSTREAM, depth: 2) { nodes { node { id name } } certain }"
	if batch {
		return fmt.Sprintf("{ combinedLineage"+rest+" }", refs)
	}
	return aliased("lineage"+rest, refs)
}

// pairsQuery asks whether the inputs of a task reach its table, as a service does that checks a contract. It leaves out
// external sources.
func (s *site) pairsQuery(task int, batch bool) string {
	to := s.refs(task, 1)[0]
	pairs := []string{"from: " + to + ", to: " + to}
	for _, in := range s.platform(s.Tasks).Task(task, 0).Inputs {
		if in.Index >= 0 {
			pairs = append(pairs, "from: "+s.refs(in.Index, 1)[0]+", to: "+to)
		}
	}
	if batch {
		return "{ reaches(pairs: [{" + strings.Join(pairs, "}, {") + "}]) { answer } }"
	}
	return aliased("paths(%s, first: 1) { paths }", pairs)
}

// schemaFields returns the fields and arguments that the gateway has, such as Query.node and Query.node.of.
func (s *site) schemaFields(ctx context.Context) (map[string]bool, error) {
	var answer struct {
		Schema struct {
			Types []struct {
				Name   string
				Fields []struct {
					Name string
					Args []struct{ Name string }
				}
				InputFields []struct{ Name string }
			}
		}
	}
	const query = `{ schema: __schema { types { name fields { name args { name } } inputFields { name } } } }`
	err := s.admin.ask(ctx, query, nil, &answer)
	has := map[string]bool{}
	for _, t := range answer.Schema.Types {
		has[t.Name+".__typename"] = true
		for _, f := range t.InputFields {
			has[t.Name+"."+f.Name] = true
		}
		for _, f := range t.Fields {
			has[t.Name+"."+f.Name] = true
			for _, a := range f.Args {
				has[t.Name+"."+f.Name+"."+a.Name] = true
			}
		}
	}
	return has, err
}

// queriesOfUI reads the operations of the web UI from its source, by name. It leaves out the fields that a server
// lacks.
func queriesOfUI(has map[string]bool) (map[string]string, error) {
	text, err := os.ReadFile("schema.graphql")
	if err != nil {
		return nil, fmt.Errorf("run this benchmark at the root of the repository: %w", err)
	}
	schema, err := gqlparser.LoadSchema(&ast.Source{Input: string(text)})
	if err != nil {
		return nil, err
	}
	files, _ := filepath.Glob("web/page/src/api/*.graphql") // the pattern is valid
	var source []byte
	for _, file := range files {
		if text, err = os.ReadFile(file); err != nil {
			return nil, err
		}
		source = append(source, text...)
	}
	all, errs := gqlparser.LoadQueryWithRules(schema, string(source), nil)
	if errs != nil {
		return nil, errs
	}

	queries := map[string]string{}
	for _, op := range all.Operations {
		own := &ast.QueryDocument{Operations: ast.OperationList{op}}
		prune(&op.SelectionSet, has, own)

		// A variable that only its definition mentions is an error.
		pruned := oneLine(own)
		op.VariableDefinitions = slices.DeleteFunc(op.VariableDefinitions, func(v *ast.VariableDefinition) bool {
			return len(regexp.MustCompile(`\$`+v.Variable+`\b`).FindAllString(pruned, 2)) < 2
		})
		queries[op.Name] = oneLine(own)
	}
	return queries, nil
}

func oneLine(d *ast.QueryDocument) string {
	var query strings.Builder
	formatter.NewFormatter(&query).FormatQueryDocument(d)
	return strings.Join(strings.Fields(query.String()), " ")
}

// prune removes what a server lacks from a selection, and adds the fragments that it uses to a document.
func prune(set *ast.SelectionSet, has map[string]bool, to *ast.QueryDocument) {
	*set = slices.DeleteFunc(*set, func(selection ast.Selection) bool {
		switch s := selection.(type) {
		case *ast.Field:
			if !has[s.ObjectDefinition.Name+"."+s.Name] { // such as reasonPhrase, which is asked for as reason
				s.Name = s.Alias
			}
			field := s.ObjectDefinition.Name + "." + s.Name
			if !has[field] {
				return true
			}
			s.Arguments = slices.DeleteFunc(s.Arguments, func(a *ast.Argument) bool { return !has[field+"."+a.Name] })
			for _, a := range s.Arguments {
				a.Value.Children = slices.DeleteFunc(a.Value.Children, func(c *ast.ChildValue) bool {
					return a.Value.Kind == ast.ObjectValue && !has[a.Value.Definition.Name+"."+c.Name]
				})
			}
			prune(&s.SelectionSet, has, to)
		case *ast.InlineFragment:
			prune(&s.SelectionSet, has, to)
		case *ast.FragmentSpread:
			if to.Fragments.ForName(s.Name) == nil {
				to.Fragments = append(to.Fragments, s.Definition)
				prune(&s.Definition.SelectionSet, has, to)
			}
		}
		return false
	})
}
