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

	"headwater/internal/apiclient"
)

const tagHelp = `
Examples:
  headwater tag starter --dry-run
  headwater tag suggest
  headwater tag set pii postgres://db 'shop.public.users#email'
  headwater tag rule salaries pay --column 'salary|wage' --dry-run
`

// A tagCall is a command line of headwater tag.
type tagCall struct {
	client
	asker asker
	// The flags.
	region, why, level             string
	rule                           apiclient.TagRuleInput
	stays, dryRun, asJSON, process bool
	full                           bool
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
	"show":        {1, 2, "region process limit full", (*tagCall).show},
	"set":         {2, 3, "region process why", declareTag("DECLARE", "tagged")},
	"stop":        {2, 3, "region process why", declareTag("REMOVE", "made an exception for")},
	"unset":       {2, 3, "region process", declareTag("WITHDRAW", "removed the manual tag setting for")},
	"list":        {0, 0, "", (*tagCall).list},
	"define":      {1, 1, "level stays why", (*tagCall).define},
	"undefine":    {1, 1, "", (*tagCall).undefine},
	"levels":      {2, 100, "", (*tagCall).levels},
	"rule":        {2, 2, "namespace name tagged column except type description dry-run limit", (*tagCall).setRule},
	"remove-rule": {1, 1, "", (*tagCall).removeRule},
	"starter":     {0, 0, "dry-run limit", (*tagCall).starter},
	"suggest":     {0, 0, "limit", (*tagCall).suggest},
}

func tagCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		c := &tagCall{}
		connect := authorFlags(f)
		f.BoolVar(&c.asJSON, "json", false, "print JSON")
		var common []string
		f.VisitAll(func(x *flag.Flag) { common = append(common, x.Name) })
		f.StringVar(&c.region, "region", "", "`region` of the node, if the name exists in several regions")
		f.BoolVar(&c.process, "process", false, "select the job when a data store has the same name")
		f.StringVar(&c.why, "why", "", "the `reason` for the change, as free text")
		f.StringVar(&c.level, "level", "", "security `level` of data with the tag")
		f.BoolVar(&c.stays, "stays", false, "do not propagate the tag downstream")
		f.StringVar(&c.rule.Match.Namespace, "namespace", "", "select data stores whose namespace matches this `pattern`, with * as a wildcard")
		f.StringVar(&c.rule.Match.Name, "name", "", "select data stores whose name matches this `pattern`")
		f.StringVar(&c.rule.Match.Tag, "tagged", "", "select data stores that were given this `tag` by a producer or an editor")
		f.StringVar(&c.rule.Column, "column", "", "tag columns whose name contains a match for this regular `expression`")
		f.StringVar(&c.rule.Except, "except", "", "exclude columns whose name contains a match for this regular `expression`")
		f.StringVar(&c.rule.Type, "type", "", "tag columns whose type contains a match for this regular `expression`")
		f.StringVar(&c.rule.Description, "description", "", "tag nodes whose description contains a match for this regular `expression`")
		f.BoolVar(&c.dryRun, "dry-run", false, "show what the rules would tag, and change nothing")
		f.BoolVar(&c.full, "full", false, "also list the places in which a probe has not seen the values")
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
			c.asker = c.client.asker(out, c.asJSON)
			return verb.run(c, ctx, args[1:])
		}
	}
}

func (c *tagCall) node(namespace, name string) apiclient.NodeRef {
	of := columnArgument(namespace, name, c.region)
	if c.process {
		of.Kind = "PROCESS"
	} else if of.Column == "" {
		of.Kind = "DATASTORE"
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
		change := apiclient.DeclarationInput{Kind: "TAG", Action: action, Value: args[0], Of: c.node(args[1], args[2]), Why: c.why}
		_, err = apiclient.Declare(ctx, c.asker, []apiclient.DeclarationInput{change}, false)
		return c.asker.show(err, reportLine(done))
	}
}

// settings reads all of them but the rules.
func (c *tagCall) settings(ctx context.Context) (*tagSettings, error) {
	r, err := apiclient.TagSettings(ctx, c.asker)
	return &tagSettings{TagDefinitions: r.Answer.TagDefinitions}, err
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
	r, err := apiclient.DefineTag(ctx, c.asker, args[0], c.level, !c.stays, c.why)
	return c.asker.show(err, changeDone(r.Answer, "defined the tag "+args[0]))
}

func (c *tagCall) undefine(ctx context.Context, args []string) error {
	r, err := apiclient.RemoveTagDefinition(ctx, c.asker, args[0])
	return c.asker.show(err, changeDone(r.Answer, "removed the definition of "+args[0]))
}

func (c *tagCall) levels(ctx context.Context, args []string) error {
	r, err := apiclient.SetSecurityLevels(ctx, c.asker, args)
	return c.asker.show(err, changeDone(r.Answer, "set the levels"))
}

func (c *tagCall) removeRule(ctx context.Context, args []string) error {
	r, err := apiclient.RemoveTagRule(ctx, c.asker, args[0])
	return c.asker.show(err, changeDone(r.Answer, "removed the rule "+args[0]))
}

func (c *tagCall) setRule(ctx context.Context, args []string) error {
	c.rule.Name = args[0]
	c.rule.Tag, c.rule.Value, _ = strings.Cut(args[1], "=")
	return c.setRules(ctx, []apiclient.TagRuleInput{c.rule}, "set the rule "+args[0])
}

func (c *tagCall) setRules(ctx context.Context, rules []apiclient.TagRuleInput, done string) error {
	if !c.dryRun {
		r, err := apiclient.SetTagRules(ctx, c.asker, rules)
		return c.asker.show(err, changeDone(r.Answer, done))
	}
	r, err := apiclient.TagRuleDryRun(ctx, c.asker, rules, c.limit)
	return c.asker.show(err, (*tagDryRun)(&r.Answer))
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
		if _, err := apiclient.DefineTag(ctx, c.asker, tag, s.Levels[max(1, len(s.Levels)-2)], true, "personal data"); err != nil {
			return err
		}
	}
	var rules []apiclient.TagRuleInput
	for _, r := range s.StarterRules {
		rules = append(rules, ruleInput(r.TagRule))
	}
	return c.setRules(ctx, rules, fmt.Sprintf("set %d rules; run `headwater tag show %s` to see what they tag", len(rules), tag))
}

func ruleInput(r apiclient.TagRule) apiclient.TagRuleInput {
	return apiclient.TagRuleInput{
		Name: r.Name, Tag: r.Tag, Value: r.Value, Match: apiclient.NodePattern(r.Match),
		Column: r.Column, Except: r.Except, Type: r.Type, Description: r.Description,
	}
}

func (c *tagCall) list(ctx context.Context, _ []string) error {
	r, err := apiclient.TagSettingsWithRules(ctx, c.asker)
	if err != nil {
		if s, unreadable := c.settings(ctx); c.asker.show(unreadable, s) == nil {
			return fmt.Errorf("the rules are not shown: %w", err) // to a restricted reader
		}
	}
	s := &tagSettings{TagDefinitions: r.Answer.TagDefinitions}
	for _, rule := range r.Answer.Rules {
		s.rules = append(s.rules, rule.TagRule)
	}
	return c.asker.show(err, s)
}

func (c *tagCall) show(ctx context.Context, args []string) error {
	// One argument is a tag, unless no tag has the name, and it is that of a node or looks like one.
	if len(args) == 1 {
		if s, err := c.settings(ctx); err == nil && s.definition(args[0]) == nil && !slices.Contains(s.Levels, args[0]) {
			if node, err := c.expand(ctx, args, c.place(0)); err == nil {
				args = node
			} else if strings.ContainsAny(args[0], ".#") {
				return err
			}
		}
	}
	tag, of := args[0], apiclient.NodeRef{}
	if len(args) == 2 {
		tag, of = "", c.node(args[0], args[1])
	}
	r, err := apiclient.Tagged(ctx, c.asker, tag, of, c.limit)
	return c.asker.show(err, &taggedPlaces{r.Answer, len(args) == 2, tag, c.full})
}
