package main

import (
	"context"
	"strings"
)

// adminVerbs returns the verbs of `headwater admin` in the order of the help.
func adminVerbs() []adminVerb {
	return []adminVerb{
		{"status", "", 0, 0, func(ctx context.Context, a *admin, _ []string) error { return a.status(ctx) }},

		{"region list", "", 0, 0, list("regions", "name addresses note", "REGION name, ADDRESSES addresses, NOTE note")},
		{"region set NAME ADDRESS[,ADDRESS...] [--note TEXT]", "note id", 2, 2,
			mutation("setRegion", "$name: String!, $addresses: [String!]!, $note: String!", func(a *admin, args []string) (map[string]any, error) {
				return map[string]any{"name": args[0], "addresses": strings.Split(args[1], ","), "note": a.flag("note")}, nil
			})},
		{"region accept NAME [--why TEXT]", "why id", 1, 1,
			mutation("acceptRegion", "$name: String!, $why: String!", func(a *admin, args []string) (map[string]any, error) {
				return map[string]any{"name": args[0], "why": a.flag("why")}, nil
			})},
		{"region remove NAME", "id", 1, 1, mutation("removeRegion", "$name: String!", nameVariable)},

		{"namespace list", "", 0, 0, list("namespaceRules", "namespace region apart why", "NAMESPACE namespace, REGION region, APART apart, WHY why")},
		{"namespace set NAMESPACE REGION|--apart [--was REGION] [--why TEXT]", "apart was why id", 1, 2,
			mutation("setNamespaceRule", "$namespace: String!, $region: String!, $apart: Boolean!, $was: String!, $why: String!", func(a *admin, args []string) (map[string]any, error) {
				v := map[string]any{"namespace": args[0], "region": "", "apart": a.isSet("apart"), "was": a.flag("was"), "why": a.flag("why")}
				if len(args) == 2 {
					v["region"] = args[1]
				}
				return v, nil
			})},
		{"namespace remove NAMESPACE", "id", 1, 1,
			mutation("removeNamespaceRule", "$namespace: String!", func(_ *admin, args []string) (map[string]any, error) {
				return map[string]any{"namespace": args[0]}, nil
			})},

		{"alias list", "", 0, 0, pagedList("aliases", "from { region namespace name } to { region namespace name } why",
			"REGION from.region, NAMESPACE from.namespace, NAME from.name, TO REGION to.region, TO NAMESPACE to.namespace, TO NAME to.name, WHY why")},
		{"alias set REGION NAMESPACE NAME TO_REGION TO_NAMESPACE TO_NAME [--why TEXT]", "why id", 6, 6,
			mutation("setAlias", "$from: RegionalName!, $to: RegionalName!, $why: String!", func(a *admin, args []string) (map[string]any, error) {
				return map[string]any{"from": regionalName(args[:3]), "to": regionalName(args[3:]), "why": a.flag("why")}, nil
			})},
		{"alias remove REGION NAMESPACE NAME", "id", 3, 3,
			mutation("removeAlias", "$from: RegionalName!", func(_ *admin, args []string) (map[string]any, error) {
				return map[string]any{"from": regionalName(args)}, nil
			})},

		{"naming list", "", 0, 0, list("namingRules", "region namespace prefix toRegion toNamespace toPrefix why",
			"REGION region, NAMESPACE namespace, PREFIX prefix, TO REGION toRegion, TO NAMESPACE toNamespace, TO PREFIX toPrefix, WHY why")},
		{"naming set NAMESPACE TO_NAMESPACE [--prefix TEXT] [--to-prefix TEXT] [--region REGION] [--to-region REGION] [--why TEXT]", "region prefix to-region to-prefix why id", 2, 2,
			mutation("setNamingRule", "$region: String!, $namespace: String!, $prefix: String!, $toRegion: String!, $toNamespace: String!, $toPrefix: String!, $why: String!", func(a *admin, args []string) (map[string]any, error) {
				return map[string]any{"region": a.flag("region"), "namespace": args[0], "prefix": a.flag("prefix"),
					"toRegion": a.flag("to-region"), "toNamespace": args[1], "toPrefix": a.flag("to-prefix"), "why": a.flag("why")}, nil
			})},
		{"naming remove NAMESPACE [--prefix TEXT] [--region REGION]", "region prefix id", 1, 1,
			mutation("removeNamingRule", "$region: String!, $namespace: String!, $prefix: String!", func(a *admin, args []string) (map[string]any, error) {
				return map[string]any{"region": a.flag("region"), "namespace": args[0], "prefix": a.flag("prefix")}, nil
			})},

		{"table list", "", 0, 0, pagedList("globalTables", "name kind declared memberCount", "TABLE name, KIND kind, DECLARED declared, MEMBERS memberCount")},
		{"table show NAME", "", 1, 1, func(ctx context.Context, a *admin, args []string) error { return a.table(ctx, args[0]) }},
		{"table declare NAME PARTITIONED|REPLICATED [REGION NAMESPACE NAME ...] [--file FILE]", "file id", 2, -1,
			mutation("declareGlobalTable", "$name: String!, $kind: GlobalTableKind!, $members: [RegionalName!]!", func(a *admin, args []string) (map[string]any, error) {
				members, err := a.members(args[2:])
				return map[string]any{"name": args[0], "kind": strings.ToUpper(args[1]), "members": members}, err
			})},
		{"table add NAME [REGION NAMESPACE NAME ...] [--file FILE]", "file id", 1, -1,
			mutation("changeGlobalTableMembers", "$name: String!, $add: [RegionalName!]!", func(a *admin, args []string) (map[string]any, error) {
				members, err := a.requiredMembers(args[1:])
				return map[string]any{"name": args[0], "add": members}, err
			})},
		{"table drop NAME [REGION NAMESPACE NAME ...] [--file FILE]", "file id", 1, -1,
			mutation("changeGlobalTableMembers", "$name: String!, $remove: [RegionalName!]!", func(a *admin, args []string) (map[string]any, error) {
				members, err := a.requiredMembers(args[1:])
				return map[string]any{"name": args[0], "remove": members}, err
			})},
		{"table remove NAME", "id", 1, 1, mutation("removeGlobalTable", "$name: String!", nameVariable)},

		{"filter list", "", 0, 0, list("filters", "name match { namespace name tag } reason owner",
			"FILTER name, NAMESPACE match.namespace, NAME match.name, TAG match.tag, REASON reason, OWNER owner")},
		{"filter set FILTER [--namespace PATTERN] [--name PATTERN] [--tag TAG] --reason TEXT --owner WHO", "namespace name tag reason owner id", 1, 1,
			mutation("setFilter", "$name: String!, $match: NodePattern!, $reason: String!, $owner: String!", func(a *admin, args []string) (map[string]any, error) {
				return map[string]any{"name": args[0], "match": a.pattern(), "reason": a.flag("reason"), "owner": a.flag("owner")}, nil
			})},
		{"filter remove FILTER", "id", 1, 1, mutation("removeFilter", "$name: String!", nameVariable)},

		{"notice list", "", 0, 0, list("notices", "name match { namespace name tag } text owner until",
			"NOTICE name, NAMESPACE match.namespace, NAME match.name, TAG match.tag, TEXT text, OWNER owner, UNTIL until")},
		{"notice set NOTICE [--namespace PATTERN] [--name PATTERN] [--tag TAG] --text TEXT --owner WHO [--until TIME]", "namespace name tag text owner until id", 1, 1,
			mutation("setNotice", "$name: String!, $match: NodePattern!, $text: String!, $owner: String!, $until: DateTime", func(a *admin, args []string) (map[string]any, error) {
				v := map[string]any{"name": args[0], "match": a.pattern(), "text": a.flag("text"), "owner": a.flag("owner")}
				if until := a.flag("until"); until != "" {
					v["until"] = until
				}
				return v, nil
			})},
		{"notice remove NOTICE", "id", 1, 1, mutation("removeNotice", "$name: String!", nameVariable)},

		{"layers list", "", 0, 0, listLayers},
		{"layers set PRESET | LAYER[?]=PATTERN[,PATTERN...] ...", "id", 1, -1,
			mutation("setLayers", "$preset: String, $layers: [LayerInput!]", layerVariables)},
		{"layers remove", "id", 0, 0, mutation("setLayers", "$preset: String, $layers: [LayerInput!]", layerVariables)},

		{"gateway list", "", 0, 0, list("gateways", "name raft url leads", "GATEWAY name, RAFT raft, URL url, LEADS leads")},
		{"gateway join NAME RAFT_ADDRESS URL", "", 3, 3, func(ctx context.Context, a *admin, args []string) error {
			return a.mutate(ctx, "joinGateway", "$name: String!, $raft: String!, $url: String!", map[string]any{"name": args[0], "raft": args[1], "url": args[2]})
		}},
		{"gateway leave NAME", "", 1, 1, func(ctx context.Context, a *admin, args []string) error {
			return a.mutate(ctx, "leaveGateway", "$name: String!", map[string]any{"name": args[0]})
		}},

		{"duplicates [TEXT]", "", 0, 1, listDuplicates},
		{"suspects", "", 0, 0, list("suspects", "namespace regions", "NAMESPACE namespace, REGIONS regions")},
		{"audit [--limit N]", "limit", 0, 0, pagedList("audit", "version at who what of before after", "VERSION version, AT at, WHO who, WHAT what, OF of")},
	}
}

// nameVariable returns the variables of mutations that take a name only.
func nameVariable(_ *admin, args []string) (map[string]any, error) {
	return map[string]any{"name": args[0]}, nil
}
