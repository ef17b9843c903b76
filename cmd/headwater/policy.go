package main

import (
	"context"
	"flag"
	"fmt"
	"io"
)

const policyHelp = `
Verbs:
  list         list the policies
  set TAG      add or replace the policy of a defined tag; without --group and --identity only admins see it
  remove TAG   let all readers see the tag again

Example:
  headwater policy set pii --group privacy --identity ann@example.com --identity 'token audit-export'
`

func policyCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := authorFlags(f)
		f.Bool("json", false, "print JSON")
		f.String("id", "", "`ID` of the change: repeating a change with the same ID has no effect")
		why := f.String("why", "", "set: the `reason`")
		groups, identities := []string{}, []string{}
		f.Func("group", "set: a `group` whose members may see the tag; can be repeated", func(s string) error {
			groups = append(groups, s)
			return nil
		})
		f.Func("identity", "set: who else may see it, by their `name` in the audit trail; can be repeated", func(s string) error {
			identities = append(identities, s)
			return nil
		})
		usage := f.Usage
		f.Usage = func() {
			usage()
			fmt.Fprint(f.Output(), policyHelp)
		}
		verbs := []adminVerb{
			{"list", "", 0, 0, list("policies", "tag groups identities why", "TAG tag, GROUPS groups, IDENTITIES identities, WHY why")},
			{"set TAG", "group identity why id", 1, 1, mutation("setPolicy", "$tag: String!, $groups: [String!]!, $identities: [String!]!, $why: String!",
				func(_ *admin, args []string) (map[string]any, error) {
					return map[string]any{"tag": args[0], "groups": groups, "identities": identities, "why": *why}, nil
				})},
			{"remove TAG", "id", 1, 1, mutation("removePolicy", "$tag: String!", func(_ *admin, args []string) (map[string]any, error) {
				return map[string]any{"tag": args[0]}, nil
			})},
		}
		return func(ctx context.Context, args []string) error {
			v, args := findVerb(f, "policy", verbs, args)
			if v == nil {
				return errUsage
			}
			a := &admin{client: connect(), out: out, flags: f}
			return v.do(ctx, a, args)
		}
	}
}
