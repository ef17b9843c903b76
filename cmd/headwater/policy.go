package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"slices"

	"headwater/internal/apiclient"
)

const policyHelp = `
Example:
  headwater policy set pii --group privacy --identity ann@example.com --identity 'token audit-export'
`

func policyCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := authorFlags(f)
		f.Bool("json", false, "print JSON")
		f.String("id", "", "`ID` of the change: repeating a change with the same ID has no effect")
		why := f.String("why", "", "set: the `reason`")
		trustProbes := f.Bool("trust-probes", false,
			"set: do not hide the places that the tag reaches only through services in which a probe has not seen it")
		groups, identities := []string{}, []string{}
		f.Func("group", "set: a `group` whose members may see the tag; can be repeated", func(s string) error {
			groups = append(groups, s)
			return nil
		})
		f.Func("identity",
			"set: another identity that may see the tag, given as its `name` in the audit trail, or as 'id ID' with "+
				"its ID at the OpenID provider; can be repeated", func(s string) error {
				identities = append(identities, s)
				return nil
			})
		usage := f.Usage
		f.Usage = func() {
			usage()
			fmt.Fprint(f.Output(), policyHelp)
		}
		verbs := []adminVerb{
			{"list", "", 0, 0, func(ctx context.Context, a *admin, _ []string) error {
				r, err := apiclient.Policies(ctx, a)
				columns := "TAG tag, GROUPS groups, IDENTITIES identities, WHY why"
				if slices.ContainsFunc(r.Catalog.Policies, trustsProbes) {
					columns += ", TRUSTS-PROBES trustProbes"
				}
				return a.list(r.Catalog.Policies, err, columns)
			}},
			{"set TAG", "group identity why id trust-probes", 1, 1, func(ctx context.Context, a *admin, args []string) error {
				if *trustProbes {
					r, err := apiclient.SetPolicyTrustingProbes(ctx, a, args[0], groups, identities, *why, a.flag("id"))
					return a.changed(r.Answer, err)
				}
				r, err := apiclient.SetPolicy(ctx, a, args[0], groups, identities, *why, a.flag("id"))
				return a.changed(r.Answer, err)
			}},
			{"remove TAG", "id", 1, 1, func(ctx context.Context, a *admin, args []string) error {
				r, err := apiclient.RemovePolicy(ctx, a, args[0], a.flag("id"))
				return a.changed(r.Answer, err)
			}},
		}
		return func(ctx context.Context, args []string) error {
			v, args, err := findVerb(f, verbs, args)
			if err != nil {
				return err
			}
			a := &admin{Client: connect().api(), out: out, flags: f}
			return a.run(ctx, v, args)
		}
	}
}

func trustsProbes(policy json.RawMessage) bool {
	var p struct{ TrustProbes bool }
	return json.Unmarshal(policy, &p) == nil && p.TrustProbes
}
