package main

import (
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const module = "headwater/"

// layout is the architecture: each package with the packages of this module that it may import. "*" allows all but the
// development tools.
var layout = map[string][]string{
	// The core, from the data model up to walks. Each part knows those before it.
	"graph/codec": {},
	"graph":       {"graph/codec", "internal/startext"},
	"graph/plan":  {"internal/fieldpath", "internal/jobs/variation", "internal/mention", "internal/identity/dated", "internal/jobs/calendar", "graph", "graph/codec", "internal/columntype"},
	"graph/view":  {"internal/fieldpath", "graph", "graph/plan", "internal/columntype"},
	"graph/walk":  {"internal/traced", "internal/fieldpath", "internal/jobs/jobstate", "graph", "graph/view"},

	// The paths of nested fields.
	"internal/fieldpath": {"graph", "internal/startext"},
	"internal/startext":  {},

	// The codes of problems, which any package may import.
	"internal/problem": {"internal/phrase"},

	// Store engines.
	"graph/topology":        {"internal/fieldpath", "graph", "graph/plan", "graph/view"},
	"graph/pebble":          {"graph/internal/packed", "internal/retry", "internal/fieldpath", "graph", "graph/codec", "graph/pebble/disk", "graph/plan", "graph/topology", "graph/view"},
	"graph/internal/packed": {"graph"},
	// Databases on disk, for the graph and for the log.
	"graph/pebble/disk": {},
	"graph/nebula":      {"internal/identity/linked", "graph", "graph/pebble", "graph/plan", "graph/view", "internal/retry"},
	// A module of its own, which Pebble gets instead of zstd in C.
	"internal/purezstd": {},

	// Ways in. SQL knows no graph.
	"ingest":             {"internal/accept", "graph", "internal/mention"},
	"ingest/application": {"internal/traced", "internal/arrival", "internal/cluster/tracelink", "graph", "graph/view", "ingest", "ingest/derive", "ingest/naming", "ingest/redact", "ingest/sql"},
	"ingest/openlineage": {"ingest/rejected", "internal/mention", "internal/jobs/skipped", "graph", "ingest", "ingest/naming", "internal/budget"},
	"ingest/jobname":     {"internal/identity/dated", "ingest/openlineage", "graph", "graph/plan", "graph/view", "ingest", "ingest/sql/syntax"},
	"ingest/naming":      {"internal/identity/dated", "graph", "ingest/redact"},
	"ingest/redact":      {"graph"},
	"ingest/dbt":         {"ingest/redact", "internal/identity/dbttarget", "internal/sqlshape", "graph", "ingest/internal/jinja", "ingest/internal/models", "ingest/sql/syntax", "ingest/openlineage", "ingest/dashboard", "ingest/metadata", "ingest/naming", "ingest/sql", "ingest/task/parser/config", "internal/usertext", "internal/budget", "internal/mention"},
	"ingest/source":      {"ingest/rejected", "ingest/internal/offsets", "ingest/internal/packed", "internal/accept", "internal/cluster/undo", "ingest/internal/otlp", "access", "broker", "graph", "ingest", "ingest/querylog", "ingest/redact", "internal/usertext", "internal/retry", "internal/budget", "ingest/internal/footprint"},
	"ingest/trace":       {"internal/jobs/calendar", "internal/traced", "ingest/internal/offsets", "internal/arrival", "internal/cluster/undo", "ingest/internal/pgsession", "ingest/internal/scanned", "internal/mention", "internal/fieldpath", "internal/cluster/remote", "internal/cluster/tracelink", "internal/cluster/call", "ingest/internal/otlp", "broker", "graph", "graph/view", "ingest", "ingest/application", "ingest/derive", "ingest/naming", "ingest/redact", "ingest/sql", "ingest/sql/syntax", "internal/retry", "internal/budget"},
	"ingest/sql/syntax":  {"internal/budget"},
	"ingest/sql":         {"internal/identity/lake", "ingest/internal/namescope", "ingest/internal/pgsession", "ingest/internal/jump", "internal/fieldpath", "ingest/internal/connector", "ingest/naming", "ingest/sql/syntax", "internal/usertext", "internal/budget", "internal/columntype"},
	"ingest/derive":      {"ingest/internal/opensql", "ingest/internal/scanned", "internal/fieldpath", "internal/identity/dated", "graph", "ingest/naming", "ingest/sql", "ingest/sql/syntax", "internal/mention", "internal/jobs/runuse"},

	// Tasks and metadata, as they are defined.
	"ingest/metadata":               {"graph", "ingest", "ingest/naming", "internal/budget", "internal/columntype"},
	"ingest/task":                   {"internal/identity/dated", "ingest/internal/rules", "ingest/internal/namescope", "internal/fieldpath", "graph", "ingest", "ingest/derive", "ingest/metadata", "ingest/naming", "ingest/redact", "ingest/sql", "ingest/sql/syntax", "internal/budget", "internal/mention"},
	"ingest/task/parser":            {"ingest/internal/sqlsearch", "internal/sqlshape", "internal/identity/dated", "ingest/internal/rules", "ingest/internal/pgsession", "ingest/internal/namescope", "ingest/internal/address", "ingest/internal/connector", "ingest/internal/program", "graph", "ingest", "ingest/derive", "ingest/metadata", "ingest/naming", "ingest/redact", "ingest/sql", "ingest/sql/syntax", "ingest/task", "ingest/task/parser/config", "ingest/task/shell", "internal/budget", "internal/usertext"},
	"ingest/task/parser/config":     {"internal/budget", "internal/usertext"},
	"ingest/task/shell":             {"ingest/redact", "internal/budget"},
	"ingest/declared":               {"graph"},
	"ingest/scan":                   {"ingest/internal/program/syntax", "ingest/internal/sqlsearch", "ingest/internal/generated", "ingest/internal/gitsource", "ingest/internal/opensql", "internal/identity/dated", "ingest/internal/rulefiles", "ingest/internal/rules", "ingest/internal/vars", "ingest/internal/pathpattern", "ingest/internal/address", "ingest/internal/migration", "internal/columntype", "ingest/internal/namescope", "internal/parallel", "internal/accept", "graph", "ingest", "ingest/dashboard", "ingest/dashboard/tool", "ingest/dbt", "ingest/derive", "ingest/metadata", "ingest/naming", "ingest/redact", "ingest/sql", "ingest/sql/syntax", "ingest/task", "ingest/task/parser", "ingest/task/shell", "ingest/internal/connector", "ingest/internal/procedures", "ingest/internal/program", "ingest/internal/routines", "ingest/internal/models", "ingest/internal/jinja", "ingest/internal/sqlmesh", "ingest/internal/dataform", "internal/usertext", "internal/budget", "internal/mention", "internal/doubt"},
	"ingest/dbcatalog":              {"internal/cleartext", "internal/dbconn", "internal/parallel", "ingest/internal/pgsession", "ingest/internal/address", "graph", "ingest/internal/procedures", "ingest", "ingest/derive", "ingest/metadata", "ingest/naming", "ingest/querylog", "ingest/redact", "ingest/sql", "ingest/sql/syntax", "ingest/task", "ingest/internal/routines", "ingest/internal/httpsql", "ingest/internal/clickhouse", "internal/mention", "internal/columntype"},
	"ingest/internal/otlp":          {},
	"ingest/internal/address":       {"ingest/internal/pgsession", "ingest/naming", "ingest/redact", "ingest/sql/syntax"},
	"ingest/internal/connector":     {"ingest/internal/address", "ingest/naming"},
	"ingest/internal/bi":            {"internal/mention", "graph", "ingest", "ingest/dashboard", "ingest/derive", "ingest/metadata", "ingest/naming", "ingest/sql", "ingest/task"},
	"ingest/internal/bi/bitest":     {"ingest/dashboard", "ingest/internal/bi"},
	"ingest/internal/bi/tableau":    {"ingest/dashboard", "graph", "ingest/internal/bi", "ingest/metadata", "internal/budget"},
	"ingest/internal/bi/lookml":     {"graph", "ingest/internal/bi", "ingest/task/parser/config", "internal/budget"},
	"ingest/internal/bi/powerbi":    {"graph", "ingest/internal/bi", "ingest/internal/bi/powerquery", "ingest/metadata", "ingest/task/parser/config"},
	"ingest/internal/bi/powerquery": {"graph", "ingest/internal/bi", "ingest/metadata", "internal/budget"},
	"ingest/internal/httpsql":       {"internal/retry"},
	"ingest/internal/clickhouse":    {"ingest/metadata", "ingest/naming"},
	"ingest/internal/generated":     {"ingest/sql"},
	"ingest/internal/routines":      {"ingest", "ingest/sql", "ingest/sql/syntax", "internal/mention"},
	"ingest/internal/namescope":     {"ingest/sql/syntax", "ingest/internal/pgsession"},
	"ingest/internal/pgsession":     {"ingest/sql/syntax"},
	"ingest/internal/jump":          {"ingest/sql/syntax"},
	"ingest/internal/procedures":    {"ingest/internal/pgsession", "ingest/internal/jump", "ingest/naming", "ingest/sql/syntax", "ingest/task/shell", "internal/budget"},
	"ingest/internal/opensql":       {"ingest/naming", "ingest/sql"},
	"ingest/internal/scanned":       {"ingest/internal/pgsession", "ingest", "internal/mention", "graph", "ingest/naming"},
	"ingest/pull":                   {"ingest/internal/gitsource", "ingest/internal/packed", "internal/parallel", "internal/accept", "ingest/internal/scanned", "ingest/internal/address", "internal/cluster/undo", "internal/identity/dated", "ingest/dbt", "graph", "graph/plan", "graph/view", "ingest", "ingest/dashboard", "ingest/dashboard/tool", "ingest/dbcatalog", "ingest/metadata", "ingest/naming", "ingest/querylog", "ingest/redact", "ingest/scan", "ingest/task", "internal/usertext", "internal/retry", "internal/budget", "ingest/internal/footprint", "internal/mention", "internal/doubt", "internal/cleartext"},

	// Programs in Python, Java and Scala. Only the package at the top knows data stores.
	"ingest/internal/pathpattern":    {},
	"ingest/internal/rules":          {"ingest/internal/pathpattern", "internal/budget", "internal/usertext"},
	"ingest/internal/vars":           {"ingest/internal/jinja", "ingest/task/shell", "internal/budget", "internal/usertext"},
	"ingest/internal/program":        {"internal/mention", "ingest/internal/sqlsearch", "internal/sqlshape", "internal/identity/dated", "ingest/internal/rules", "ingest/internal/vars", "ingest/internal/namescope", "ingest/internal/pgsession", "ingest", "ingest/internal/address", "ingest/internal/connector", "ingest/internal/jinja", "ingest/internal/program/bundle", "ingest/internal/program/eval", "ingest/internal/program/frame", "ingest/internal/program/syntax", "ingest/naming", "ingest/task", "ingest/task/shell", "internal/budget"},
	"ingest/internal/program/bundle": {"ingest/task/parser/config", "ingest/task/shell"},
	"ingest/internal/program/eval":   {"ingest/internal/vars", "ingest/internal/jinja", "ingest/internal/program/syntax", "ingest/task/parser/config", "internal/budget"},
	"ingest/internal/program/frame":  {"internal/budget"},
	"ingest/internal/program/syntax": {"internal/budget"},

	// The migrations of Django, Alembic and Liquibase, as SQL.
	"ingest/internal/migration": {"ingest/internal/program", "ingest/internal/program/eval", "ingest/internal/program/syntax", "ingest/sql/syntax", "ingest/task/parser/config", "internal/budget"},

	// Dashboards, and the tools that have them.
	"ingest/dashboard":      {"internal/fieldpath", "graph", "ingest", "ingest/derive", "ingest/metadata", "ingest/naming", "ingest/redact", "ingest/sql", "ingest/sql/syntax", "ingest/task", "internal/budget", "graph/plan", "graph/view", "internal/mention"},
	"ingest/dashboard/tool": {"internal/sqlshape", "graph", "ingest", "ingest/internal/bi", "ingest/internal/bi/lookml", "ingest/internal/bi/powerbi", "ingest/internal/bi/tableau", "ingest/dashboard", "ingest/metadata", "ingest/naming", "ingest/redact", "ingest/sql/syntax", "ingest/task/parser", "ingest/task/parser/config"},

	// Apache Atlas.
	"ingest/atlas":        {"internal/arrival", "internal/cluster/undo", "ingest/sql", "internal/mention", "graph", "ingest", "ingest/naming", "ingest/redact", "internal/budget"},
	"ingest/atlas/export": {"graph/pebble/disk", "ingest/atlas", "internal/budget"},
	"gateway/atlasapi":    {"internal/cluster/readindex", "analysis/tags", "gateway/catalog", "graph", "graph/plan", "graph/view", "graph/walk", "ingest/atlas", "ingest/naming", "internal/doubt"},

	// Query logs, and what is kept beside the graph.
	"ingest/querylog":  {"ingest/internal/namescope", "ingest", "ingest/sql/syntax", "internal/usertext", "internal/budget", "internal/mention"},
	"ingest/audit":     {"ingest/internal/generated", "ingest/metadata", "internal/arrival", "internal/columntype", "internal/cluster/undo", "ingest/internal/namescope", "ingest/internal/pgsession", "ingest/internal/scanned", "graph/plan", "internal/identity/dated", "graph", "graph/view", "ingest", "ingest/derive", "ingest/naming", "ingest/querylog", "ingest/redact", "ingest/sql", "ingest/sql/syntax", "ingest/task", "ingest/temporary", "ingest/usage", "internal/mention"},
	"ingest/usage":     {"internal/jobs/calendar", "internal/sidestore", "ingest/redact", "graph", "graph/codec", "graph/view", "ingest"},
	"ingest/temporary": {"internal/sidestore", "ingest/redact", "internal/cluster/undo", "internal/fieldpath", "graph", "graph/codec", "graph/plan", "graph/view", "ingest", "ingest/derive", "ingest/naming", "ingest/task"},

	// The tables that invalid messages name.
	"ingest/rejected": {
		"graph", "graph/plan", "graph/view", "ingest", "ingest/naming", "ingest/redact", "internal/arrival",
		"internal/cluster/undo", "internal/mention",
	},

	// What a change of SQL affects.
	"impact/internal/builtin": {},
	"impact/internal/ddl":     {},
	"impact":                  {"impact/internal/builtin", "internal/sqlshape", "impact/internal/ddl", "ingest/redact", "ingest/sql", "ingest/sql/syntax", "internal/columntype"},
	"impact/repository":       {"impact/internal/ddl", "internal/accept", "internal/doubt", "internal/identity/dbttarget", "impact", "ingest", "internal/mention", "ingest/dbt", "ingest/scan", "ingest/sql", "ingest/sql/syntax", "internal/usertext"},

	// The history of runs, and what follows from it.
	"ingest/runs":       {"internal/sidestore", "ingest/redact", "internal/jobs/skipped", "graph", "graph/codec", "ingest", "internal/mention", "internal/jobs/runuse"},
	"analysis/health":   {"internal/jobs/calendar", "internal/phrase", "internal/jobs/jobstate", "graph", "graph/view", "ingest", "ingest/runs", "internal/jobs/runuse"},
	"analysis/upstream": {"graph", "graph/view"},
	"analysis/change":   {"internal/phrase", "internal/columntype", "internal/mention", "graph", "graph/plan", "graph/view", "ingest/derive", "ingest/sql", "ingest/sql/syntax", "ingest/task"},
	"analysis/cause":    {"internal/jobs/calendar", "internal/phrase", "analysis/change", "analysis/health", "analysis/upstream", "graph", "graph/view", "graph/walk", "ingest/runs"},
	"analysis/deadline": {"internal/jobs/calendar", "internal/phrase", "internal/jobs/jobstate", "analysis/health", "analysis/upstream", "graph", "graph/view", "ingest/runs"},
	"gateway/core":      {"internal/identity/reported", "analysis/deadline", "analysis/health", "gateway/catalog", "graph", "graph/view", "ingest/runs"},

	// What a change affects, and what must run again.
	"analysis/script":   {"internal/mention", "internal/columntype", "graph", "graph/plan", "graph/view", "ingest/derive", "ingest/sql", "ingest/sql/syntax", "ingest/task"},
	"analysis/affected": {"internal/columntype", "internal/need", "ingest/task", "internal/phrase", "internal/fieldpath", "internal/jobs/jobstate", "analysis/script", "graph", "graph/view", "graph/walk", "ingest/derive", "ingest/sql", "ingest/sql/syntax", "ingest/metadata"},
	"analysis/rewrite":  {"ingest/redact", "ingest/sql", "ingest/sql/syntax"},
	"analysis/backfill": {"internal/jobs/jobstate", "internal/jobs/runuse", "analysis/affected", "analysis/script", "graph", "graph/view", "ingest/derive", "ingest/sql", "ingest/sql/syntax"},

	// What needs a table or a column.
	"internal/traced": {"graph", "internal/identity/dated"},
	"internal/need": {
		"analysis/script", "graph", "graph/plan", "graph/view", "ingest/application", "ingest/metadata", "ingest/sql",
		"ingest/sql/syntax", "ingest/task", "internal/identity/dated", "internal/phrase", "internal/traced",
		"ingest/naming", "ingest/usage",
	},

	// Where values go inside a service.
	"internal/cleartext":       {"ingest/redact"},
	"internal/dbconn":          {"internal/cleartext"},
	"internal/probe/content":   {},
	"internal/probe/database":  {"internal/dbconn"},
	"internal/probe/match":     {"internal/columntype"},
	"internal/probe/recording": {"internal/usertext"},
	"internal/probe": {
		"internal/columntype", "internal/probe/content", "internal/probe/database", "internal/probe/match",
		"internal/probe/recording", "internal/traced",
	},

	// Reports on the whole graph.
	"analysis/quality":           {"internal/keysort", "analysis/report", "graph/snapshot"},
	"graph/snapshot":             {"internal/parallel", "internal/keysort", "internal/cachefile", "graph", "graph/view"},
	"analysis/report":            {"internal/noderows", "graph", "graph/snapshot", "graph/view", "internal/doubt"},
	"internal/keysort":           {},
	"internal/noderows":          {"graph/snapshot"},
	"internal/cluster/idlist":    {"graph"},
	"internal/service/inventory": {"gateway/border", "gateway/federation", "gateway/feed", "graph", "graph/codec", "graph/plan", "graph/snapshot", "graph/view", "internal/cluster/call", "internal/cluster/idlist", "internal/keysort"},
	"analysis/dag":               {"graph/snapshot"},
	"analysis/heat":              {"internal/keysort", "analysis/report", "graph", "graph/snapshot", "graph/view"},
	"analysis/cost":              {"internal/parallel", "internal/keysort", "internal/phrase", "analysis/dag", "analysis/report", "graph", "graph/snapshot", "internal/doubt"},
	"analysis/layers":            {"internal/parallel", "internal/keysort", "analysis/dag", "analysis/report", "graph", "graph/snapshot", "ingest/sql", "internal/identity/wildcard"},
	"gateway/reports":            {"internal/need", "analysis/cost", "analysis/health", "analysis/heat", "analysis/layers", "analysis/quality", "analysis/report", "analysis/script", "analysis/tags", "gateway/border", "gateway/catalog", "gateway/core", "gateway/feed", "gateway/internal/derived", "gateway/internal/drift", "gateway/tagging", "graph", "graph/plan", "graph/snapshot", "graph/view", "ingest/application", "ingest/derive", "ingest/runs", "ingest/task", "ingest/usage", "internal/cachefile", "internal/cluster/touched", "internal/doubt", "internal/jobs/jobstate", "internal/keysort", "internal/noderows", "internal/parallel", "internal/problem", "region", "region/cdc"},
	"gateway/internal/drift":     {"internal/identity/sametable", "analysis/script", "ingest/sql", "analysis/report", "graph", "graph/plan", "graph/snapshot", "ingest/naming", "internal/columntype", "internal/sqlshape"},
	// The budget for caches, which any package may import.
	"internal/memory": {},
	// The names of a node, those in a text, and those that a token may change.
	"internal/bounds":            {"graph"},
	"internal/identity/nametext": {"internal/identity/dated"},
	"internal/identity/linked":   {"graph", "graph/view"},
	"internal/identity/earlier":  {"graph"},
	"internal/identity/reported": {"internal/jobs/jobstate", "ingest/naming", "graph/view", "graph"},
	// Patterns with *.
	"internal/identity/wildcard":  {},
	"internal/columntype":         {"graph", "internal/budget"},
	"internal/identity/dbttarget": {},
	"internal/sqlshape":           {"ingest/sql/syntax"},
	"gateway/internal/pattern":    {"internal/identity/reported", "graph/view", "internal/identity/dated", "graph", "ingest/naming", "internal/identity/wildcard"},
	// Pauses before trying again.
	"internal/retry":                {},
	"internal/cluster/call":         {},
	"internal/cachefile":            {},
	"gateway/internal/readahead":    {"graph", "graph/view"},
	"internal/testkit/cputime":      {},
	"gateway/internal/crossaliases": {"graph", "graph/plan", "graph/view", "internal/cluster/shared"},
	"gateway/internal/crossjobs":    {"gateway/border", "graph", "graph/plan", "graph/view", "internal/jobs", "internal/cluster/shared"},
	"internal/cluster/readindex":    {"graph/view", "internal/cluster/call", "internal/cluster/touched"},
	"internal/cluster/touched":      {"graph", "graph/plan", "internal/cluster/call"},
	"internal/cluster/shared":       {"graph/plan", "graph", "internal/cluster/call", "internal/doubt"},
	// What people have done about incidents.
	"gateway/internal/triage": {"analysis/health", "gateway/catalog", "graph", "graph/view", "internal/identity/dated"},
	"internal/actiontext":     {},
	// The jobs of the Helm chart.
	"internal/kube":               {},
	"internal/cluster/membership": {},
	"internal/service/rollout":    {"internal/cluster/membership", "internal/kube", "internal/retry", "member", "region/term"},
	// Previews and retractions.
	"internal/arrival":          {"graph", "ingest", "internal/cluster/undo"},
	"internal/cluster/operator": {"graph/view", "internal/cluster/call"},
	"internal/cluster/undo":     {"graph", "internal/cluster/call"},
	"region/internal/journal":   {"graph", "graph/codec", "ingest", "internal/cluster/undo"},

	// It removes secrets from the folders of earlier releases.
	"internal/service/fresh": {"graph", "graph/plan", "graph/view", "region/bus"},
	"internal/service/scrub": {"graph", "graph/pebble", "graph/plan", "ingest/redact", "region/bus", "region/log"},

	// Tags that follow the data.
	"analysis/tags": {"internal/formerflow", "internal/startext", "internal/traced", "internal/identity/earlier", "internal/identity/nametext", "internal/identity/reported", "internal/fieldpath", "internal/columntype", "analysis/report", "graph", "graph/plan", "graph/view"},
	"internal/formerflow": {
		"graph", "graph/plan", "graph/view", "ingest", "ingest/metadata", "internal/cluster/call", "internal/identity/dated",
	},
	"gateway/tagging": {"internal/formerflow", "internal/identity/dated", "ingest/naming", "internal/cachefile", "analysis/tags", "gateway/catalog", "gateway/feed", "graph", "graph/view", "gateway/internal/pattern", "gateway/border", "gateway/internal/derived", "internal/cluster/call", "internal/retry"},

	// Searches by words.
	"gateway/search": {"internal/service/fresh", "graph/plan", "internal/mention", "internal/cachefile", "gateway/border", "gateway/feed", "gateway/internal/derived", "graph", "graph/view", "internal/cluster/call"},

	"gateway/internal/derived": {"internal/identity/linked", "internal/service/fresh", "graph/plan", "region/bus", "region/cdc", "internal/cachefile", "gateway/feed", "graph", "graph/view", "internal/cluster/call"},

	// Tools for agents. They are clients of GraphQL.
	"gateway/mcp": {"internal/actiontext", "internal/apiclient", "internal/usertime"},
	// Times as people write them.
	"internal/usertime": {},
	// The generated client of these tools and of the commands.
	"internal/apiclient": {"internal/cluster/undo", "internal/usertime"},
	// The page as static files.
	"internal/site": {"internal/retry"},

	// What names show.
	"internal/identity/dated":       {"internal/fieldpath", "internal/identity/wildcard", "graph"},
	"internal/phrase":               {},
	"internal/identity/environment": {"graph"},

	// A region.
	"region":                    {"internal/service/fresh", "internal/cluster/readindex", "graph", "graph/plan", "graph/view", "ingest", "ingest/declared", "ingest/naming", "ingest/redact", "internal/arrival", "internal/bounds", "internal/cluster/call", "internal/cluster/shared", "internal/cluster/touched", "internal/cluster/undo", "internal/doubt", "internal/identity/dated", "internal/retry", "internal/service/scrub", "region/bus", "region/internal/derivation", "region/internal/fault", "region/internal/forget", "region/internal/index", "region/internal/journal", "region/internal/kepttags", "region/internal/leads", "region/internal/learning", "region/internal/namer", "region/internal/reconcile", "region/internal/retract", "region/log"},
	"region/internal/reconcile": {"internal/service/fresh", "graph", "graph/plan", "graph/view", "ingest/declared", "internal/cluster/shared", "internal/doubt", "internal/identity/dated", "internal/identity/reported", "internal/jobs", "internal/jobs/calendar", "internal/jobs/skipped", "internal/jobs/variation", "internal/retry", "region/internal/activity", "region/internal/fault", "region/internal/index", "region/internal/variants", "region/internal/lifetime", "region/log"},
	"region/internal/lifetime":  {"internal/jobs", "internal/identity/earlier", "ingest/sql", "graph", "graph/plan", "graph/view"},
	"region/lifetime":           {"graph", "graph/view", "region/internal/lifetime"},
	"internal/jobs":             {"internal/bounds", "internal/mention", "ingest/application", "internal/jobs/skipped", "graph", "graph/plan", "ingest/derive", "ingest/querylog", "internal/jobs/calendar", "internal/sqlshape"},
	"region/internal/variants":  {"internal/jobs/variation", "graph", "graph/plan", "internal/jobs/calendar"},
	"region/internal/activity":  {"graph", "graph/plan", "internal/jobs/calendar"},
	"internal/jobs/jobstate":    {"graph", "graph/plan", "graph/view"},
	"internal/testkit/simyear":  {},
	"internal/jobs/skipped":     {"graph"},
	"internal/jobs/calendar":    {"graph/codec"},
	"region/log":                {"graph", "graph/pebble/disk"},
	"region/bus":                {"internal/identity/earlier", "internal/cluster/remote", "graph", "graph/plan"},
	"region/bus/embedded":       {"graph", "region/bus"},
	"region/bus/kafka":          {"broker", "graph", "region/bus"},
	"region/cdc":                {"internal/columntype", "graph", "graph/codec", "graph/pebble", "graph/plan", "graph/view", "region/bus"},
	"region/forward":            {"graph", "graph/pebble", "graph/plan", "graph/view", "ingest/openlineage", "ingest/redact", "region/bus", "internal/retry"},
	"region/standby":            {"internal/cluster/operator", "graph", "region/log", "region/term", "internal/retry"},
	"region/term":               {},
	"region/rpc":                {"region/rpc/internal/regionpb", "analysis/health", "graph", "graph/codec", "graph/plan", "graph/view", "graph/walk", "ingest", "ingest/runs", "ingest/usage", "internal/cluster/call", "internal/doubt", "internal/problem"},
	// The messages of region/rpc, and what generates them.
	"region/rpc/internal/regionpb": {},
	"region/rpc/internal/protogen": {},

	// The parts of a region and of a gateway. None imports the package that connects them.
	"region/internal/fault":      {"graph", "graph/plan"},
	"region/internal/namer":      {"internal/identity/sametable", "graph", "graph/plan", "graph/view", "ingest", "ingest/naming", "ingest/redact", "internal/bounds", "internal/cluster/remote", "internal/identity/dated", "internal/identity/environment", "internal/identity/wildcard", "region/internal/index", "region/internal/reconcile", "region/log"},
	"region/internal/derivation": {"region/internal/lifetime", "internal/mention", "internal/problem", "internal/identity/earlier", "ingest/derive", "ingest/sql", "internal/identity/sametable", "graph", "graph/plan", "graph/view", "ingest/naming", "ingest/redact", "internal/columntype", "internal/doubt", "internal/identity/dated", "region/internal/fault", "region/internal/namer", "region/internal/reconcile", "region/log"},
	"region/internal/learning":   {"region/internal/retract", "graph", "graph/plan", "graph/view", "ingest", "internal/cluster/call", "internal/cluster/shared", "internal/columntype", "region/internal/derivation", "region/internal/namer", "region/internal/reconcile", "region/log"},
	"region/internal/kepttags":   {"ingest/metadata", "region/log", "graph", "graph/plan", "internal/identity/dated"},
	"region/internal/forget":     {"graph", "graph/plan", "graph/view", "internal/identity/dated", "region/internal/derivation", "region/internal/fault", "region/internal/namer", "region/log"},
	"region/internal/retract":    {"graph", "graph/plan", "graph/view", "ingest", "ingest/naming", "ingest/redact", "ingest/runs", "internal/arrival", "internal/cluster/undo", "internal/identity/dated", "internal/identity/wildcard", "internal/jobs/calendar", "internal/jobs/jobstate", "internal/traced", "region/internal/derivation", "region/internal/forget", "region/internal/journal", "region/internal/namer", "region/internal/reconcile", "region/internal/lifetime", "region/log"},
	"gateway/internal/sharing":   {"internal/identity/earlier", "gateway/border", "gateway/catalog", "gateway/internal/crossaliases", "gateway/internal/crossjobs", "gateway/internal/fanout", "graph", "graph/view", "ingest/naming", "internal/cluster/call", "internal/cluster/shared", "internal/cluster/tracelink", "internal/columntype", "internal/doubt", "internal/identity/dated", "internal/retry", "region/bus"},
	"gateway/internal/fanout":    {"gateway/federation", "graph/view"},
	"region/internal/index":      {"graph", "graph/plan", "graph/view", "region/log"},
	"region/internal/leads":      {"ingest/rejected", "internal/identity/dated", "region/internal/namer", "region/log", "region/internal/lifetime", "internal/identity/earlier", "internal/identity/sametable", "graph", "graph/plan", "graph/view", "ingest/naming", "ingest/redact", "internal/accept", "internal/doubt", "internal/mention", "internal/problem", "internal/retry", "region/internal/derivation", "region/internal/fault", "region/internal/index", "region/internal/variants", "ingest/sql/syntax", "ingest/openlineage"},
	"internal/sidestore":         {"graph", "graph/codec", "ingest", "ingest/redact", "internal/cluster/undo"},
	"internal/jobs/variation":    {"graph"},
	// The check of raft's messages.
	"gateway/catalog/internal/gate": {},

	// Archives of regions and of the catalog.
	"backup": {"graph", "graph/pebble", "region/log"},

	// How regions and gateways authenticate each other, and who else may do what.
	"member": {},
	// Connections to Kafka.
	"broker": {"internal/cleartext", "internal/retry"},

	"ingest/internal/offsets": {"broker", "ingest", "internal/retry"},
	"access":                  {"graph", "internal/usertext"},

	// Gateways over regions.
	"gateway":              {"internal/jobs/calendar", "gateway/internal/nodechanges", "internal/cluster/readindex", "internal/cluster/touched", "internal/cluster/operator", "analysis/health", "broker", "gateway/api", "gateway/border", "gateway/catalog", "gateway/federation", "gateway/feed", "gateway/internal/fanout", "gateway/internal/sharing", "graph", "graph/view", "ingest/declared", "ingest/naming", "ingest/redact", "ingest/usage", "internal/cluster/call", "internal/cluster/remote", "internal/cluster/shared", "internal/cluster/undo", "internal/doubt", "internal/retry", "member", "region/bus", "region/bus/embedded", "region/bus/kafka", "region/cdc", "region/rpc", "region/term"},
	"gateway/border":       {"gateway/internal/nodechanges", "internal/identity/earlier", "gateway/catalog", "graph", "graph/view", "ingest/naming", "internal/cluster/remote", "internal/identity/dated"},
	"gateway/cache":        {"graph", "graph/view"},
	"gateway/catalog":      {"internal/actiontext", "internal/accept", "graph", "ingest/naming", "ingest/redact", "internal/identity/wildcard", "member", "gateway/internal/pattern", "gateway/catalog/internal/gate"},
	"gateway/export":       {"gateway/feed", "gateway/internal/parquetfile", "graph"},
	"gateway/notify":       {"internal/jobs/calendar", "gateway/policy", "internal/actiontext", "gateway/internal/triage", "internal/identity/reported", "internal/jobs/jobstate", "internal/doubt", "analysis/tags", "gateway/tagging", "analysis/cause", "analysis/change", "analysis/deadline", "analysis/health", "analysis/upstream", "gateway/catalog", "gateway/core", "graph", "graph/view", "gateway/internal/pattern", "internal/retry"},
	"gateway/feed":         {"internal/doubt", "internal/cluster/readindex", "analysis/tags", "gateway/policy", "internal/parallel", "internal/cluster/idlist", "internal/cluster/call", "broker", "gateway/border", "gateway/catalog", "gateway/federation", "graph", "graph/plan", "graph/snapshot", "graph/view", "region/bus", "region/cdc", "internal/retry"},
	"gateway/policy":       {"internal/traced", "internal/identity/earlier", "internal/identity/reported", "internal/identity/dated", "ingest/naming", "internal/identity/nametext", "internal/mention", "internal/fieldpath", "access", "analysis/health", "analysis/report", "analysis/tags", "gateway/border", "gateway/catalog", "graph", "graph/plan", "graph/view", "graph/walk", "ingest/runs", "ingest/usage", "internal/columntype", "ingest/metadata"},
	"gateway/federation":   {"gateway/internal/readahead", "internal/fieldpath", "gateway/border", "graph", "graph/plan", "graph/view", "graph/walk", "internal/cluster/call"},
	"gateway/api":          {"access", "analysis/affected", "gateway/catalog", "gateway/internal/api", "graph", "ingest/derive", "ingest/sql"},
	"gateway/internal/api": {"gateway/internal/readahead", "internal/cluster/readindex", "internal/cluster/operator", "gateway/internal/triage", "ingest/redact", "internal/traced", "internal/problem", "internal/need", "analysis/script", "internal/identity/sametable", "internal/identity/reported", "internal/service/catalogfile", "internal/service/inventory", "internal/cluster/call", "internal/accept", "internal/phrase", "internal/fieldpath", "internal/cluster/undo", "internal/jobs/jobstate", "gateway/internal/transport", "graph/snapshot", "analysis/change", "gateway/search", "gateway/policy", "analysis/tags", "gateway/tagging", "access", "analysis/affected", "analysis/backfill", "analysis/cause", "analysis/deadline", "analysis/health", "analysis/heat", "analysis/layers", "analysis/report", "analysis/upstream", "gateway/core", "gateway/reports", "ingest/runs", "gateway/cache", "gateway/catalog", "gateway/notify", "graph", "graph/plan", "graph/view", "graph/walk", "ingest", "ingest/application", "ingest/declared", "ingest/derive", "ingest/metadata", "ingest/naming", "ingest/sql", "ingest/sql/syntax", "ingest/usage", "gateway/internal/pattern", "internal/doubt", "internal/mention", "internal/identity/dated", "gateway/internal/runlineage", "internal/jobs/runuse", "internal/columntype"},
	// It writes the files of exports.
	"gateway/internal/nodechanges": {},
	"gateway/internal/parquetfile": {},
	// GraphQL without a knowledge of the schema.
	"gateway/internal/transport": {"internal/mediatype"},
	"internal/mediatype":         {},
	// It generates a part of gateway/internal/api.
	"gateway/internal/writergen": {},

	// What one input may cost.
	"internal/budget":           {},
	"ingest/internal/sqlsearch": {},
	"ingest/internal/jinja":     {"internal/budget", "internal/usertext"},
	"ingest/internal/models": {
		"ingest/sql", "ingest/metadata", "ingest/naming", "ingest/internal/rulefiles", "ingest/internal/rules",
		"ingest/internal/vars", "internal/budget", "internal/sqlshape",
	},
	"ingest/internal/rulefiles": {"ingest/internal/rules", "internal/budget"},

	"ingest/internal/models/modelstest": {"ingest/internal/models"},
	"ingest/internal/javascript":        {"internal/budget"},
	"ingest/internal/dataform":          {"ingest/internal/javascript", "ingest/internal/models", "ingest/sql", "internal/budget", "internal/usertext"},
	"ingest/internal/sqlmesh":           {"ingest/internal/jinja", "ingest/internal/models", "ingest/naming", "ingest/sql", "ingest/sql/syntax", "internal/budget"},
	"ingest/internal/packed":            {},
	"internal/parallel":                 {},
	"ingest/internal/footprint":         {"graph", "ingest", "internal/budget", "internal/columntype"},
	"internal/scanprocess":              {"ingest", "ingest/scan", "ingest/task", "internal/budget"},

	// Whether two names are one table.
	"internal/identity/lake":      {},
	"internal/identity/sametable": {"graph", "graph/plan", "graph/view", "ingest/naming", "internal/cluster/remote", "internal/identity/lake", "internal/mention"},

	// Why an answer may be short or wrong.
	"internal/mention": {},
	"internal/accept":  {"internal/budget", "internal/usertext"},
	"internal/doubt":   {"internal/identity/sametable", "internal/keysort", "internal/accept", "graph/snapshot", "internal/phrase", "internal/fieldpath", "internal/cluster/remote", "graph", "graph/plan", "graph/view", "ingest", "ingest/naming", "internal/mention"},

	// Files as users save them.
	"internal/usertext": {},

	// What users see.
	"web":      {},
	"tracelog": {},

	// The Go client is a module of its own.
	"clients/go":             {},
	"clients/go/tracelog":    {},
	"internal/dev/clientgen": {},

	// Programs, and what they share.
	"server":                        {"internal/cleartext", "internal/formerflow", "internal/cluster/readindex", "internal/cluster/touched", "internal/cluster/membership", "internal/sidestore", "ingest/runs", "internal/service/inventory", "internal/jobs/runuse", "*"},
	"server/internal/platformtest":  {},
	"demo":                          {"*"},
	"demo/shop":                     {"ingest/sql", "ingest/sql/syntax", "internal/spantext"},
	"cmd/headwater/internal/screen": {},
	"cmd/headwater":                 {"internal/identity/dated", "*"},
	// The deprecated headwater sql score needs it.
	"internal/score": {"ingest/sql"},

	"server/internal/switchboard": {"internal/retry"},

	"internal/service/catalogfile": {"ingest/redact", "analysis/health", "analysis/layers", "gateway/catalog", "gateway/core", "graph", "ingest/naming", "internal/budget", "internal/usertext"},

	"ingest/internal/gitsource": {"ingest", "internal/usertext"},

	// Development tools and test helpers, which the product does not import.
	"internal/dev/bench":          {"internal/testkit/cputime", "internal/testkit/simyear", "*"},
	"internal/dev/bench/probe":    {},
	"internal/testkit/bustest":    {"graph", "graph/plan", "graph/view", "region/bus"},
	"internal/dev/chartgen":       {"ingest/dbcatalog", "ingest/dashboard/tool", "internal/service/catalogfile", "server"},
	"internal/dev/rehearse":       {"internal/kube", "internal/retry"},
	"internal/dev/dist":           {},
	"internal/testkit/graphtest":  {"graph", "graph/plan", "graph/view", "graph/walk", "internal/testkit/longtest"},
	"internal/testkit/kafkatest":  {"internal/testkit/freeport", "internal/testkit/longtest"},
	"internal/testkit/dbtest":     {"internal/testkit/freeport", "internal/testkit/longtest"},
	"internal/testkit/freeport":   {},
	"internal/dev/lint":           {},
	"internal/testkit/longtest":   {},
	"internal/testkit/nebulatest": {},
	"internal/testkit/reference":  {},
	"internal/dev/release":        {"internal/testkit/freeport", "graph/pebble/disk", "internal/testkit/nebulatest"},
	"internal/testkit/sqlproject": {"ingest/metadata", "ingest/task"},
	"internal/dev/sqlscore":       {"internal/score"},
	"internal/spantext":           {},
	"internal/testkit/statetest":  {},
	"internal/testkit/querygen":   {"internal/testkit/longtest"},
	"internal/testkit/servertest": {"*"},
	"internal/dev/testreport":     {},
	"internal/synthetic":          {"graph"},
	// Jobs with SQL for tests of analyses.
	"internal/jobs/runuse":        {"graph"},
	"gateway/internal/runlineage": {"internal/jobs/calendar", "internal/identity/reported", "internal/identity/dated", "ingest/naming", "analysis/health", "graph", "graph/view", "ingest/runs", "internal/doubt", "internal/jobs/runuse"},

	"internal/cluster/remote":    {"graph", "ingest/naming"},
	"internal/cluster/tracelink": {"graph", "internal/cluster/call"},

	"analysis/internal/jobtest":   {"graph", "graph/view", "ingest/derive", "internal/testkit/graphtest"},
	"internal/testkit/regiontest": {"graph", "graph/pebble", "graph/plan", "graph/view", "ingest", "ingest/derive", "internal/cluster/call", "internal/cluster/shared", "internal/cluster/undo", "internal/columntype", "region", "region/log"},
	// Snapshots for tests of reports.
	"internal/testkit/snapshottest": {"analysis/report", "graph", "graph/snapshot", "graph/view"},
	// The former paths of development tools.
	"internal/dev/forward":     {},
	"internal/bench":           {"internal/dev/forward"},
	"internal/dist":            {"internal/dev/forward"},
	"internal/lint":            {"internal/dev/forward"},
	"internal/rehearse":        {"internal/dev/forward"},
	"internal/release":         {"internal/dev/forward"},
	"internal/sqlscore":        {"internal/dev/forward"},
	"internal/kafkatest/serve": {"internal/dev/forward"},
	// It runs the broker of the tests by hand.
	"internal/dev/kafka": {"broker", "internal/testkit/kafkatest"},
}

// core is the part of the layout that imports nothing but the standard library.
var core = []string{"clients/go", "clients/go/tracelog", "graph", "graph/codec", "graph/plan", "graph/view", "graph/walk"}

// homes lists, for each large dependency, the packages that may import it.
var homes = map[string][]string{
	"github.com/cockroachdb/pebble/v2":       {"graph/nebula", "graph/pebble", "graph/pebble/disk", "ingest/atlas/export", "internal/dev/bench", "internal/dev/release", "internal/service/scrub", "internal/testkit/regiontest", "region", "region/log", "region/standby"},
	"github.com/dgraph-io/ristretto/v2":      {"gateway/cache", "graph/pebble"},
	"github.com/jackc/pgx/v5":                {"internal/dbconn", "internal/probe/database", "ingest/dbcatalog", "internal/dev/bench", "internal/testkit/dbtest"},
	"github.com/vesoft-inc/nebula-go/v3":     {"graph/nebula", "internal/testkit/nebulatest"},
	"github.com/vesoft-inc/fbthrift":         {"graph/nebula", "internal/testkit/nebulatest"},
	"github.com/99designs/gqlgen":            {"gateway/api", "gateway/internal/api", "gateway/internal/transport", "gateway/internal/writergen"},
	"github.com/hashicorp/raft":              {"gateway/catalog", "gateway/catalog/internal/gate"},
	"github.com/hashicorp/raft-boltdb/v2":    {"gateway/catalog"},
	"github.com/hashicorp/go-hclog":          {"gateway/catalog"},
	"go.etcd.io/bbolt":                       {"gateway/catalog"},
	"github.com/dop251/goja":                 {"ingest/internal/javascript"},
	"github.com/go-git/go-git/v5":            {"ingest/internal/gitsource"},
	"go.yaml.in/yaml/v3":                     {"ingest/internal/rulefiles", "ingest/internal/rules", "ingest/internal/vars", "internal/service/catalogfile", "internal/dev/chartgen", "internal/dev/rehearse", "internal/accept", "ingest/dbt", "ingest/internal/dataform", "ingest/internal/jinja", "ingest/scan", "ingest/sql/syntax", "ingest/task/parser", "ingest/task/parser/config", "internal/budget", "server"},
	"github.com/prometheus/client_golang":    {"server"},
	"github.com/twmb/franz-go":               {"broker", "gateway/feed", "ingest/source", "ingest/trace", "internal/testkit/kafkatest", "region/bus/kafka"},
	"github.com/vektah/gqlparser/v2":         {"internal/probe", "gateway/internal/api", "gateway/internal/transport", "gateway/internal/writergen", "internal/apiclient", "internal/dev/bench", "internal/dev/clientgen", "internal/testkit/querygen"},
	"github.com/Khan/genqlient":              {"cmd/headwater", "internal/apiclient"},
	"github.com/klauspost/compress":          {"internal/probe/recording", "backup", "gateway/internal/transport", "graph/nebula", "graph/pebble", "ingest/internal/packed", "internal/cachefile", "internal/purezstd", "region/internal/journal", "region/rpc", "server"},
	"github.com/jcmturner/gokrb5/v8":         {"broker"},
	"github.com/microsoft/go-mssqldb":        {"ingest/dbcatalog"},
	"github.com/sijms/go-ora/v2":             {"ingest/dbcatalog"},
	"github.com/apache/thrift":               {"ingest/dbcatalog"},
	"github.com/go-sql-driver/mysql":         {"internal/dbconn", "internal/probe/database", "ingest/dbcatalog", "internal/testkit/dbtest"},
	"mvdan.cc/sh/v3":                         {"cmd/headwater", "internal/dev/release", "ingest/task/shell"},
	"github.com/modelcontextprotocol/go-sdk": {"cmd/headwater", "gateway/mcp"},
	"github.com/parquet-go/parquet-go":       {"gateway/internal/parquetfile"},
	"github.com/cenkalti/backoff/v5":         {"internal/retry"},
	"github.com/rs/cors":                     {"server"},
	"connectrpc.com/connect":                 {"ingest/trace", "region/rpc", "region/rpc/internal/regionpb"},
	"google.golang.org/protobuf":             {"ingest/internal/otlp", "ingest/metadata", "ingest/trace", "region/rpc/internal/protogen", "region/rpc/internal/regionpb"},
	"go.opentelemetry.io/collector/pdata":    {"demo/shop", "ingest/trace", "internal/dev/bench", "internal/spantext"},
	"github.com/bufbuild/protocompile":       {"ingest/metadata", "region/rpc/internal/protogen"},
	"github.com/coreos/go-oidc/v3":           {"access"},
	"github.com/google/go-cmp":               {"internal/testkit/bustest"},
	"pgregory.net/rapid":                     {"internal/testkit/bustest", "internal/testkit/longtest"},
	"go.uber.org/goleak":                     {},
}

func TestLayout(t *testing.T) {
	root := os.DirFS("../..")
	seen := map[string]bool{}
	err := fs.WalkDir(root, ".", func(file string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && (d.Name() == "testdata" || d.Name() == "node_modules" || strings.HasPrefix(d.Name(), ".") && file != ".") {
			return fs.SkipDir
		}
		if !strings.HasSuffix(file, ".go") || strings.HasSuffix(file, "_test.go") {
			return nil
		}
		pkg := path.Dir(file)
		allowed, ok := layout[pkg]
		if !ok {
			t.Errorf("%s: package %q is not in the layout: add it, with what it may import", file, pkg)
			return nil
		}
		seen[pkg] = true
		src, err := fs.ReadFile(root, file)
		if err != nil {
			return err
		}
		f, err := parser.ParseFile(token.NewFileSet(), file, src, parser.ImportsOnly)
		if err != nil {
			return err
		}
		for _, spec := range f.Imports {
			imp, err := strconv.Unquote(spec.Path.Value)
			if err != nil {
				return err
			}
			if in, ok := strings.CutPrefix(imp, module); ok {
				isCommon := in == "internal/memory" || in == "internal/problem"
				if !isCommon && !slices.Contains(allowed, in) && !slices.Contains(allowed, "*") {
					t.Errorf("%s imports %s, which the layout does not allow", file, in)
				}
				if problem := crossesGroups(pkg, in); problem != "" {
					t.Errorf("%s imports %s, but %s", file, in, problem)
				}
				continue
			}
			if slices.Contains(core, pkg) && strings.Contains(strings.Split(imp, "/")[0], ".") {
				t.Errorf("%s imports %s; the core imports only the standard library", file, imp)
			}
			for dep, pkgs := range homes {
				if (imp == dep || strings.HasPrefix(imp, dep+"/")) && !slices.Contains(pkgs, pkg) {
					t.Errorf("%s imports %s, which only %v may import", file, imp, pkgs)
				}
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	for pkg := range layout {
		if !seen[pkg] {
			t.Errorf("the layout lists %s, which does not exist", pkg)
		}
	}
}
