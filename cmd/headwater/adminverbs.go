package main

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"strings"

	"headwater/internal/apiclient"
)

// adminVerbs returns the verbs of `headwater admin` in the order of the help.
func adminVerbs() []adminVerb {
	return []adminVerb{
		{"status", "", 0, 0, func(ctx context.Context, a *admin, _ []string) error { return a.status(ctx) }},

		{"export", "", 0, 0, exportCatalog},
		{"diff FILE [--prune] [--check]", "prune check", 1, 1, diffCatalog},
		{"apply FILE [--prune]", "prune", 1, 1, applyCatalog},

		{"region list", "", 0, 0, func(ctx context.Context, a *admin, _ []string) error {
			r, err := apiclient.Regions(ctx, a)
			return a.list(r.Catalog.Regions, err, "REGION name, ADDRESSES addresses, NOTE note")
		}},
		{"region set NAME ADDRESS[,ADDRESS...] [--note TEXT]", "note id", 2, 2, func(ctx context.Context, a *admin, args []string) error {
			r, err := apiclient.SetRegion(ctx, a, args[0], strings.Split(args[1], ","), a.flag("note"), a.flag("id"))
			return a.changed(r.Answer, err)
		}},
		{"region accept NAME [--why TEXT]", "why id", 1, 1, func(ctx context.Context, a *admin, args []string) error {
			r, err := apiclient.AcceptRegion(ctx, a, args[0], a.flag("why"), a.flag("id"))
			return a.changed(r.Answer, err)
		}},
		{"region remove NAME", "id", 1, 1, func(ctx context.Context, a *admin, args []string) error {
			r, err := apiclient.RemoveRegion(ctx, a, args[0], a.flag("id"))
			return a.changed(r.Answer, err)
		}},

		{"namespace list", "", 0, 0, func(ctx context.Context, a *admin, _ []string) error {
			r, err := apiclient.NamespaceRules(ctx, a)
			return a.list(r.Catalog.NamespaceRules, err, "NAMESPACE namespace, REGION region, APART apart, WHY why")
		}},
		{"namespace set NAMESPACE REGION|--apart [--was REGION] [--why TEXT]", "apart was why id", 1, 2, func(ctx context.Context, a *admin, args []string) error {
			r, err := apiclient.SetNamespaceRule(ctx, a, args[0], append(args, "")[1], a.isSet("apart"), a.flag("was"), a.flag("why"), a.flag("id"))
			return a.changed(r.Answer, err)
		}},
		{"namespace remove NAMESPACE", "id", 1, 1, func(ctx context.Context, a *admin, args []string) error {
			r, err := apiclient.RemoveNamespaceRule(ctx, a, args[0], a.flag("id"))
			return a.changed(r.Answer, err)
		}},

		{"alias list", "", 0, 0, func(ctx context.Context, a *admin, _ []string) error {
			entries, err := allPages(math.MaxInt, func(first int, after string) (apiclient.Page, error) {
				r, err := apiclient.Aliases(ctx, a, first, after)
				return r.Catalog.Aliases, err
			})
			return a.list(entries, err,
				"REGION from.region, NAMESPACE from.namespace, NAME from.name, TO REGION to.region, TO NAMESPACE to.namespace, TO NAME to.name, WHY why")
		}},
		{"alias set REGION NAMESPACE NAME TO_REGION TO_NAMESPACE TO_NAME [--why TEXT]", "why id", 6, 6, func(ctx context.Context, a *admin, args []string) error {
			r, err := apiclient.SetAlias(ctx, a, regionalName(args[:3]), regionalName(args[3:]), a.flag("why"), a.flag("id"))
			return a.changed(r.Answer, err)
		}},
		{"alias remove REGION NAMESPACE NAME", "id", 3, 3, func(ctx context.Context, a *admin, args []string) error {
			r, err := apiclient.RemoveAlias(ctx, a, regionalName(args), a.flag("id"))
			return a.changed(r.Answer, err)
		}},

		{"naming list", "", 0, 0, func(ctx context.Context, a *admin, _ []string) error {
			r, err := apiclient.NamingRules(ctx, a)
			return a.list(r.Catalog.NamingRules, err,
				"REGION region, NAMESPACE namespace, PREFIX prefix, TO REGION toRegion, TO NAMESPACE toNamespace, TO PREFIX toPrefix, WHY why")
		}},
		{"naming set NAMESPACE TO_NAMESPACE [--prefix TEXT] [--to-prefix TEXT] [--region REGION] [--to-region REGION] [--why TEXT]", "region prefix to-region to-prefix why id", 2, 2, func(ctx context.Context, a *admin, args []string) error {
			r, err := apiclient.SetNamingRule(ctx, a, a.flag("region"), args[0], a.flag("prefix"),
				a.flag("to-region"), args[1], a.flag("to-prefix"), a.flag("why"), a.flag("id"))
			return a.changed(r.Answer, err)
		}},
		{"naming remove NAMESPACE [--prefix TEXT] [--region REGION]", "region prefix id", 1, 1, func(ctx context.Context, a *admin, args []string) error {
			r, err := apiclient.RemoveNamingRule(ctx, a, a.flag("region"), args[0], a.flag("prefix"), a.flag("id"))
			return a.changed(r.Answer, err)
		}},

		{"table list", "", 0, 0, func(ctx context.Context, a *admin, _ []string) error {
			entries, err := allPages(math.MaxInt, func(first int, after string) (apiclient.Page, error) {
				r, err := apiclient.GlobalTables(ctx, a, first, after)
				return r.Catalog.GlobalTables, err
			})
			return a.list(entries, err, "TABLE name, KIND kind, DECLARED declared, MEMBERS memberCount")
		}},
		{"table show NAME", "", 1, 1, func(ctx context.Context, a *admin, args []string) error { return a.table(ctx, args[0]) }},
		{"table declare NAME PARTITIONED|REPLICATED [REGION NAMESPACE NAME ...] [--file FILE]", "file id", 2, -1, func(ctx context.Context, a *admin, args []string) error {
			members, err := a.members(args[2:])
			if err != nil {
				return err
			}
			r, err := apiclient.DeclareGlobalTable(ctx, a, args[0], strings.ToUpper(args[1]), members, a.flag("id"))
			return a.changed(r.Answer, err)
		}},
		{"table add NAME [REGION NAMESPACE NAME ...] [--file FILE]", "file id", 1, -1, func(ctx context.Context, a *admin, args []string) error {
			members, err := a.requiredMembers(args[1:])
			if err != nil {
				return err
			}
			r, err := apiclient.ChangeGlobalTableMembers(ctx, a, args[0], members, nil, a.flag("id"))
			return a.changed(r.Answer, err)
		}},
		{"table drop NAME [REGION NAMESPACE NAME ...] [--file FILE]", "file id", 1, -1, func(ctx context.Context, a *admin, args []string) error {
			members, err := a.requiredMembers(args[1:])
			if err != nil {
				return err
			}
			r, err := apiclient.ChangeGlobalTableMembers(ctx, a, args[0], nil, members, a.flag("id"))
			return a.changed(r.Answer, err)
		}},
		{"table remove NAME", "id", 1, 1, func(ctx context.Context, a *admin, args []string) error {
			r, err := apiclient.RemoveGlobalTable(ctx, a, args[0], a.flag("id"))
			return a.changed(r.Answer, err)
		}},

		{"filter list", "", 0, 0, func(ctx context.Context, a *admin, _ []string) error {
			r, err := apiclient.Filters(ctx, a)
			return a.list(r.Catalog.Filters, err,
				"FILTER name, NAMESPACE match.namespace, NAME match.name, TAG match.tag, REASON reason, OWNER owner")
		}},
		{"filter set FILTER [--namespace PATTERN] [--name PATTERN] [--tag TAG] --why TEXT --owner WHO", "namespace name tag why reason owner id", 1, 1, func(ctx context.Context, a *admin, args []string) error {
			r, err := apiclient.SetFilter(ctx, a, args[0], a.pattern(), cmp.Or(a.flag("why"), a.flag("reason")), a.flag("owner"), a.flag("id"))
			return a.changed(r.Answer, err)
		}},
		{"filter remove FILTER", "id", 1, 1, func(ctx context.Context, a *admin, args []string) error {
			r, err := apiclient.RemoveFilter(ctx, a, args[0], a.flag("id"))
			return a.changed(r.Answer, err)
		}},

		{"notice list", "", 0, 0, func(ctx context.Context, a *admin, _ []string) error {
			r, err := apiclient.Notices(ctx, a)
			return a.list(r.Catalog.Notices, err,
				"NOTICE name, NAMESPACE match.namespace, NAME match.name, TAG match.tag, TEXT text, OWNER owner, UNTIL until")
		}},
		{"notice set NOTICE [--namespace PATTERN] [--name PATTERN] [--tag TAG] --text TEXT --owner WHO [--until TIME]", "namespace name tag text owner until id", 1, 1, func(ctx context.Context, a *admin, args []string) error {
			r, err := apiclient.SetNotice(ctx, a, args[0], a.pattern(), a.flag("text"), a.flag("owner"), timeArgument(a.until), a.flag("id"))
			return a.changed(r.Answer, err)
		}},
		{"notice remove NOTICE", "id", 1, 1, func(ctx context.Context, a *admin, args []string) error {
			r, err := apiclient.RemoveNotice(ctx, a, args[0], a.flag("id"))
			return a.changed(r.Answer, err)
		}},

		{"layers list", "", 0, 0, listLayers},
		{"layers set PRESET | LAYER[?]=PATTERN[,PATTERN...] ...", "id", 1, -1, setLayers},
		{"layers remove", "id", 0, 0, setLayers},

		{"gateway list", "", 0, 0, func(ctx context.Context, a *admin, _ []string) error {
			r, err := apiclient.Gateways(ctx, a)
			return a.list(r.Catalog.Gateways, err, "GATEWAY name, RAFT raft, URL url, LEADS leads")
		}},
		{"gateway join NAME RAFT_ADDRESS URL", "", 3, 3, func(ctx context.Context, a *admin, args []string) error {
			r, err := apiclient.JoinGateway(ctx, a, args[0], args[1], args[2])
			return a.changed(r.Answer, err)
		}},
		{"gateway leave NAME", "", 1, 1, func(ctx context.Context, a *admin, args []string) error {
			r, err := apiclient.LeaveGateway(ctx, a, args[0])
			if err == nil && !r.Answer.Changed {
				fmt.Fprintf(a.flags.Output(), "no voting gateway is named %q\n", args[0])
			}
			return a.changed(r.Answer, err)
		}},
		{"gateway recover NAME [--without NAME,...]", "without", 1, 1, recoverGateway},
		{"gateway kept", "", 0, 0, listKept},
		{"gateway dismiss", "", 0, 0, func(ctx context.Context, a *admin, _ []string) error {
			r, err := apiclient.DismissKeptChanges(ctx, a)
			return a.changed(r.Answer, err)
		}},

		{"duplicates [TEXT]", "", 0, 1, listDuplicates},
		{"suspects", "", 0, 0, func(ctx context.Context, a *admin, _ []string) error {
			r, err := apiclient.Suspects(ctx, a)
			return a.list(r.Catalog.Suspects, err, "NAMESPACE namespace, REGIONS regions")
		}},
		{"audit [--max N]", "limit", 0, 0, func(ctx context.Context, a *admin, _ []string) error {
			entries, err := allPages(a.limit, func(first int, after string) (apiclient.Page, error) {
				r, err := apiclient.Audit(ctx, a, first, after)
				return r.Catalog.Audit, err
			})
			return a.list(entries, err, "VERSION version, AT at, WHO who, WHAT what, OF of")
		}},
	}
}
