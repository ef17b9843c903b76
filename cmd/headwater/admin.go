package main

import (
	"bufio"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"headwater/internal/apiclient"
)

// An admin shows and changes the catalog.
type admin struct {
	*apiclient.Client
	in    io.Reader
	out   io.Writer
	flags *flag.FlagSet
	limit int
	until time.Time
	// listed is set once a part of the catalog has been printed.
	listed bool
}

// An adminVerb is one thing that `headwater admin` does.
type adminVerb struct {
	// use shows how it is called: words in lower case, then arguments.
	use string
	// flags are the flags it accepts in addition to adminFlags.
	flags string
	// least and most are the possible numbers of arguments. most is -1 if there is no limit.
	least, most int
	do          func(ctx context.Context, a *admin, args []string) error
}

// adminFlags are accepted by every verb.
const adminFlags = "server token token-file user json"

func adminCommand(in io.Reader, out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := authorFlags(f)
		f.Bool("json", false, "print JSON")
		f.String("id", "", "`ID` of the change: repeating a change with the same ID has no effect")
		f.String("note", "", "region: a free-text `note`")
		f.String("why", "", "rules, aliases and filters: the `reason`")
		f.Bool("apart", false, "namespace: treat each region's tables in this namespace as separate tables")
		f.String("was", "", "namespace: the `region` in the rule being replaced")
		f.String("region", "", "naming rule: only for names reported by this `region`")
		f.String("prefix", "", "naming rule: only for names with this `prefix`")
		f.String("to-region", "", "naming rule: the target `region` (default: the reporting one)")
		f.String("to-prefix", "", "naming rule: the `text` that replaces the prefix")
		f.String("file", "", "table: `file` that lists member tables, with a tab-separated REGION, NAMESPACE and NAME on each line; - reads standard input")
		f.String("namespace", "", "filters and notices: namespace `pattern`, with * as a wildcard")
		f.String("name", "", "filters and notices: name `pattern`, with * as a wildcard")
		f.String("tag", "", "filters and notices: select nodes with this `tag`")
		f.String("reason", "", "filter: the same `text` as --why")
		f.String("text", "", "notice: the `text` to display")
		f.String("owner", "", "filters and notices: `who` is responsible")
		f.String("without", "", "gateway recover: comma-separated `gateways` that are unreachable and have lost their data")
		f.Bool("prune", false, "diff and apply: also remove the entries that are missing from the file's sections")
		f.Bool("check", false, "diff: exit with code 4 if applying the file would change anything")
		until := futureTimeFlag(f, "until", "notice: expiration `time`")
		limit := f.Int("limit", 100, "audit: maximum `number` of entries")
		return func(ctx context.Context, args []string) error {
			v, args, err := findVerb(f, adminVerbs(), args)
			if err != nil {
				return err
			} else if *limit < 1 {
				return errLimit
			}
			a := &admin{Client: connect().api(), in: in, out: out, flags: f, limit: *limit, until: *until}
			return a.run(ctx, v, args)
		}
	}
}

// findVerb returns the verb of a command that a command line begins with, and its arguments. It returns an errUsage if there is none,
// or if the arguments or flags do not fit it.
func findVerb(f *flag.FlagSet, verbs []adminVerb, args []string) (*adminVerb, []string, error) {
	for _, v := range verbs {
		words := verbWords(v.use)
		if len(args) < len(words) || !slices.Equal(args[:len(words)], words) {
			continue
		}
		args = args[len(words):]
		if len(args) < v.least || v.most >= 0 && len(args) > v.most {
			return nil, nil, wrongFlags("write " + v.use)
		}
		if _, err := givenFlags(f, strings.Join(words, " "), strings.Fields(adminFlags+" "+v.flags)); err != nil {
			return nil, nil, wrongFlags(err.Error())
		}
		return &v, args, nil
	}
	return nil, nil, errUsage
}

// flag returns the value of a flag.
func (a *admin) flag(name string) string { return a.flags.Lookup(name).Value.String() }

func (a *admin) isSet(name string) bool { return a.flag(name) == "true" }

// changed prints the result of a mutation, unless that has returned an error.
func (a *admin) changed(done apiclient.Change, err error) error {
	said := fmt.Sprintf("version %d", done.Version)
	if !done.Changed {
		said += ", unchanged"
	}
	return asker{a.Client, a.out, a.isSet("json")}.show(err, reportLine(said))
}

// members returns the members given as arguments, three each, and in the file.
func (a *admin) members(args []string) ([]apiclient.RegionalName, error) {
	if len(args)%3 != 0 {
		return nil, fmt.Errorf("got %d arguments, but each member needs three: REGION NAMESPACE NAME", len(args))
	}
	list := []apiclient.RegionalName{}
	for m := range slices.Chunk(args, 3) {
		list = append(list, regionalName(m))
	}
	file := a.flag("file")
	if file == "" {
		return list, nil
	}
	text, err := a.readText(file)
	if err != nil {
		return nil, err
	}
	lines := bufio.NewScanner(strings.NewReader(text))
	for n := 1; lines.Scan(); n++ {
		if strings.TrimSpace(lines.Text()) == "" {
			continue
		}
		m := strings.Split(lines.Text(), "\t")
		if len(m) != 3 {
			return nil, fmt.Errorf("%s: line %d: expected REGION, NAMESPACE and NAME, separated by tabs, found %d fields", file, n, len(m))
		}
		list = append(list, regionalName(m))
	}
	if err := lines.Err(); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return list, nil
}

// requiredMembers is members, but returns an error if there are none.
func (a *admin) requiredMembers(args []string) ([]apiclient.RegionalName, error) {
	list, err := a.members(args)
	if err == nil && len(list) == 0 {
		err = errors.New("no members; pass REGION NAMESPACE NAME as arguments, or in --file")
	}
	return list, err
}

func regionalName(m []string) apiclient.RegionalName {
	return apiclient.RegionalName{Region: m[0], Namespace: m[1], Name: m[2]}
}

// pattern returns the nodes that a filter or notice applies to.
func (a *admin) pattern() apiclient.NodePattern {
	return apiclient.NodePattern{Namespace: a.flag("namespace"), Name: a.flag("name"), Tag: a.flag("tag")}
}
