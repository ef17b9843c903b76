package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"

	"headwater/gateway/catalog"
)

const tagHelp = `
Verbs:
  show TAG | [NAMESPACE] NAME[#COLUMN]      where a tag ends up, or the tags of a node, each with its path
  set TAG[=VALUE] [NAMESPACE] NAME[#COLUMN] tag a node; the tag follows its values downstream
  stop TAG [NAMESPACE] NAME[#COLUMN]        make an exception: the node neither has the tag nor passes it on
  unset TAG [NAMESPACE] NAME[#COLUMN]       take back either
  list                                      list the levels, the defined tags and the rules
  define TAG                                make a tag of producers propagate, or give a tag a level
  undefine TAG                              remove that definition
  levels LEVEL LEVEL ...                    set the scale of security levels, the lowest first
  rule RULE TAG[=VALUE]                     add or replace a rule that tags by name, type or description
  remove-rule RULE                          remove a rule
  starter                                   add rules that find personal data, and tag it pii

Examples:
  headwater tag starter --dry-run
  headwater tag set pii postgres://db 'shop.public.users#email'
  headwater tag rule salaries pay --column 'salary|wage' --dry-run
`

// A tagCall is a command line of headwater tag.
type tagCall struct {
	client
	out io.Writer
	// The flags.
	region, why, level             string
	rule                           catalog.TagRule
	stays, dryRun, asJSON, process bool
	// given has the names of the flags that were set.
	given []string
	limit int
}

// tagVerbs has for each verb the least and the most arguments, and the flags that it takes beside those of all clients.
var tagVerbs = map[string]struct {
	least, most int
	flags       string
	run         func(*tagCall, context.Context, []string) error
}{
	"show":        {1, 2, "region process limit", (*tagCall).show},
	"set":         {2, 3, "region process why", declareTag("DECLARE", "tagged")},
	"stop":        {2, 3, "region process why", declareTag("REMOVE", "made an exception for")},
	"unset":       {2, 3, "region process", declareTag("WITHDRAW", "took back what editors declared of the tag for")},
	"list":        {0, 0, "", (*tagCall).list},
	"define":      {1, 1, "level stays why", (*tagCall).define},
	"undefine":    {1, 1, "", (*tagCall).undefine},
	"levels":      {2, 100, "", (*tagCall).levels},
	"rule":        {2, 2, "namespace name tagged column except type description dry-run limit", (*tagCall).setRule},
	"remove-rule": {1, 1, "", (*tagCall).removeRule},
	"starter":     {0, 0, "dry-run limit", (*tagCall).starter},
}

func tagCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		c := &tagCall{out: out}
		connect := authorFlags(f)
		f.BoolVar(&c.asJSON, "json", false, "print JSON")
		var common []string
		f.VisitAll(func(x *flag.Flag) { common = append(common, x.Name) })
		f.StringVar(&c.region, "region", "", "`region` of the node, if several have one with this name")
		f.BoolVar(&c.process, "process", false, "the node is a process, although a data store has the same name")
		f.StringVar(&c.why, "why", "", "the `reason`, for people")
		f.StringVar(&c.level, "level", "", "security `level` of data with the tag")
		f.BoolVar(&c.stays, "stays", false, "the tag does not propagate")
		f.StringVar(&c.rule.Match.Namespace, "namespace", "", "select data stores by a `pattern` for their namespace, in which * matches anything")
		f.StringVar(&c.rule.Match.Name, "name", "", "select data stores by a `pattern` for their name")
		f.StringVar(&c.rule.Match.Tag, "tagged", "", "select the data stores for which a producer or an editor reports this `tag`")
		f.StringVar(&c.rule.Column, "column", "", "tag the columns whose name has a match of this regular `expression`")
		f.StringVar(&c.rule.Except, "except", "", "leave out the columns whose name has a match of this regular `expression`")
		f.StringVar(&c.rule.Type, "type", "", "tag the columns whose type has a match of this regular `expression`")
		f.StringVar(&c.rule.Description, "description", "", "tag what has a match of this regular `expression` in its description")
		f.BoolVar(&c.dryRun, "dry-run", false, "show what the rules would tag, and change nothing")
		f.IntVar(&c.limit, "limit", 200, "maximum `number` of nodes to show")
		usage := f.Usage
		f.Usage = func() {
			usage()
			fmt.Fprint(f.Output(), tagHelp)
		}
		return func(ctx context.Context, args []string) (err error) {
			if len(args) == 0 {
				return errUsage
			}
			verb, ok := tagVerbs[args[0]]
			if n := len(args) - 1; !ok || n < verb.least || n > verb.most {
				return errUsage
			}
			if c.given, err = givenFlags(f, args[0], append(strings.Fields(verb.flags), common...)); err != nil {
				return err
			}
			c.client = connect()
			return verb.run(c, ctx, args[1:])
		}
	}
}

func (c *tagCall) node(namespace, name string) map[string]any {
	of := columnArgument(namespace, name, c.region)
	if c.process {
		of["kind"] = "PROCESS"
	} else if of["column"] == nil {
		of["kind"] = "DATASTORE"
	}
	return of
}

// place returns where arguments end with a node, after some others.
func (c *tagCall) place(others int) nodePlace {
	p := nodePlace{at: others, count: others + 2, region: c.region}
	if c.process {
		p.kind = "PROCESS"
	}
	return p
}

func (c *tagCall) change(ctx context.Context, parameters, field string, variables map[string]any, done string) error {
	return printChange(ctx, c.client, c.out, c.asJSON, parameters, field, variables, done)
}

func declareTag(action, done string) func(*tagCall, context.Context, []string) error {
	return func(c *tagCall, ctx context.Context, args []string) error {
		args, err := c.expand(ctx, args, c.place(1))
		if err != nil {
			return err
		}
		done := done + " " + args[2]
		name, _, _ := strings.Cut(args[0], "=")
		if s, err := c.settings(ctx); err == nil && action != "DECLARE" && s.definition(name) == nil && !slices.Contains(s.Levels, strings.ToLower(name)) {
			done += fmt.Sprintf("; but no tag %q is defined, so check its spelling", name)
		}
		change := map[string]any{"kind": "TAG", "action": action, "value": args[0], "of": c.node(args[1], args[2]), "why": c.why}
		const query = `mutation($change: DeclarationInput!) { answer: declare(changes: [$change]) { position } }`
		return printAnswer(ctx, c.client, c.out, c.asJSON, query, map[string]any{"change": change}, &changeDone{done: done})
	}
}

// settings reads all of them but the rules.
func (c *tagCall) settings(ctx context.Context) (*tagSettings, error) {
	var data struct{ Answer tagSettings }
	return &data.Answer, c.graphql(ctx, tagSettingsQuery(""), nil, &data)
}

// define keeps what the flags do not set.
func (c *tagCall) define(ctx context.Context, args []string) error {
	s, err := c.settings(ctx)
	if err != nil {
		return err
	}
	if old := s.definition(args[0]); old != nil {
		if !slices.Contains(c.given, "level") {
			c.level = old.Level
		}
		if !slices.Contains(c.given, "stays") {
			c.stays = !old.Propagates
		}
		c.why = cmp.Or(c.why, old.Why)
	}
	return c.change(ctx, "$name: String!, $level: String, $propagates: Boolean!, $why: String",
		"defineTag(name: $name, level: $level, propagates: $propagates, why: $why)",
		map[string]any{"name": args[0], "level": c.level, "propagates": !c.stays, "why": c.why}, "defined the tag "+args[0])
}

func (c *tagCall) undefine(ctx context.Context, args []string) error {
	return c.change(ctx, "$name: String!", "removeTagDefinition(name: $name)", map[string]any{"name": args[0]}, "removed the definition of "+args[0])
}

func (c *tagCall) levels(ctx context.Context, args []string) error {
	return c.change(ctx, "$levels: [String!]!", "setSecurityLevels(levels: $levels)", map[string]any{"levels": args}, "set the levels")
}

func (c *tagCall) removeRule(ctx context.Context, args []string) error {
	return c.change(ctx, "$name: String!", "removeTagRule(name: $name)", map[string]any{"name": args[0]}, "removed the rule "+args[0])
}

func (c *tagCall) setRule(ctx context.Context, args []string) error {
	c.rule.Name = args[0]
	c.rule.Tag, c.rule.Value, _ = strings.Cut(args[1], "=")
	return c.setRules(ctx, []catalog.TagRule{c.rule}, "set the rule "+args[0])
}

func (c *tagCall) setRules(ctx context.Context, rules []catalog.TagRule, done string) error {
	if !c.dryRun {
		return c.change(ctx, "$rules: [TagRuleInput!]!", "setTagRules(rules: $rules)", map[string]any{"rules": rules}, done)
	}
	const query = `query($rules: [TagRuleInput!]!, $first: Int!) { answer: tagRuleDryRun(rules: $rules, first: $first) {
		matches { rule node { ` + briefNodeFields + ` } } totalCount examined complete gaps { region reason } } }`
	return printAnswer(ctx, c.client, c.out, c.asJSON, query, map[string]any{"rules": rules, "first": c.limit}, &tagDryRun{})
}

// starter adds the starter rules. Their tag gets the second highest level, unless it is defined.
func (c *tagCall) starter(ctx context.Context, _ []string) error {
	s, err := c.settings(ctx)
	if err != nil {
		return err
	}
	if len(s.StarterRules) == 0 || len(s.Levels) < 2 {
		return errors.New("the server has no starter rules")
	}
	tag := s.StarterRules[0].Tag
	if !c.dryRun && s.definition(tag) == nil {
		const define = `mutation($name: String!, $level: String) { defineTag(name: $name, level: $level, why: "personal data") { version } }`
		if err := c.graphql(ctx, define, map[string]any{"name": tag, "level": s.Levels[max(1, len(s.Levels)-2)]}, new(any)); err != nil {
			return err
		}
	}
	return c.setRules(ctx, s.StarterRules, fmt.Sprintf("set %d rules; `headwater tag show %s` lists what they reach", len(s.StarterRules), tag))
}

func (c *tagCall) list(ctx context.Context, _ []string) error {
	err := printAnswer(ctx, c.client, c.out, c.asJSON, tagSettingsQuery("rules { "+tagRuleFields+" }"), nil, &tagSettings{})
	if err != nil && printAnswer(ctx, c.client, c.out, c.asJSON, tagSettingsQuery(""), nil, &tagSettings{}) == nil {
		return fmt.Errorf("the rules are not shown: %w", err) // to a restricted reader
	}
	return err
}

func (c *tagCall) show(ctx context.Context, args []string) error {
	// One argument is a tag, unless it looks like the name of a node and no tag has it.
	if len(args) == 1 && strings.ContainsAny(args[0], ".#") {
		if s, err := c.settings(ctx); err == nil && s.definition(args[0]) == nil {
			if args, err = c.expand(ctx, args, c.place(0)); err != nil {
				return err
			}
		}
	}
	variables := map[string]any{"first": c.limit, "tag": args[0]}
	if len(args) == 2 {
		variables = map[string]any{"first": c.limit, "of": c.node(args[0], args[1])}
	}
	const query = `query($tag: String, $of: NodeRef, $first: Int!) { answer: tagged(tag: $tag, of: $of, first: $first) {
		places { node { ` + briefNodeFields + ` deletedAt ... on DataStore { kind } ... on Column { dataStore { kind } } }
			tag { name value level possible from why } path { ` + briefNodeFields + ` } }
		totalCount complete gaps { region reason } } }`
	return printAnswer(ctx, c.client, c.out, c.asJSON, query, variables, &taggedPlaces{withPaths: len(args) == 2})
}
