// Command headwater records how data moves through a platform, and answers where it comes from and what depends on it.
// Run it without arguments for help.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"github.com/KimMachineGun/automemlimit/memlimit"

	"headwater/internal/scanprocess"
)

// A command is a subcommand. setup defines its flags, and returns the function that runs it after they have been
// parsed.
type command struct {
	name, args, short string
	setup             func(flags *flag.FlagSet) func(ctx context.Context, args []string) error
}

// A job is a group of commands in the help.
type job struct {
	title    string
	commands []command
}

// jobs returns all subcommands.
func jobs(out, log io.Writer) []job {
	plain := plainWriter{out}
	start := []command{
		{"demo", "", "a sample platform to explore", demoCommand(out, log)},
		{"scan", "SOURCE ...", "read the lineage of a repository or a database, and serve it or send it to a server", scanCommand(out, log)},
	}
	ask := []command{
		{"search", "[WORD ...]", "find tables, columns, jobs, pages and dashboards by words, owner or tag", searchCommand(plain)},
		{"describe", "[NAMESPACE] NAME[#COLUMN]", "what a table, column or job is: meaning, owners, columns, tests, runs and SQL", namedQuestion(plain, "describe", "node", "runs", "usage", "writers")},
		{"explain", "[NAMESPACE] NAME#COLUMN", "how a column is computed, step by step back to its sources", namedQuestion(plain, "explain_column", "lineage", "sqlChain")},
		{"lineage", "[NAMESPACE] NAME[#COLUMN]", "where data comes from and what depends on it", lineageCommand(plain)},
		{"why", "[NAMESPACE] NAME[#COLUMN]", "why something is late or wrong: the suspects upstream, with their evidence", whyCommand(plain)},
		{"incidents", "", "what fails or is late now, with its error, its owner and what it endangers", incidentsCommand(plain)},
		{"changes", "[[NAMESPACE] NAME[#COLUMN]]", "what has changed lately, anywhere or at and upstream of a node", changesCommand(plain)},
		{"runs", "[NAMESPACE] NAME", "the runs of a task or the writes of a table, its tests, and when it is due", runsCommand(plain)},
		{"run-lineage", "[NAMESPACE] NAME", "what one run read and wrote, and the runs before and after it", runLineageCommand(plain)},
		{"deadlines", "[NAME] | set NAME [NAMESPACE] NODE | remove NAME | sign NAME OWNER", "whether core tasks and tables will be ready in time", deadlinesCommand(plain)},
		{"usage", "[NAMESPACE] NAME | views | check", "how often a table is read; which materialized views serve queries; where HDFS disagrees", usageCommand(plain)},
		{"reads", "[[NAMESPACE] NAME]", "who has read a tagged table, or which ones a user has read", readsCommand(plain)},
		{"report", "[NAME]", "a report on the whole graph, such as heat, cost, unused, layers, security, quality or drift; without a name, the list of reports", reportCommand(plain, plainWriter{log})},
		{"sql", "FILE|- | diff OLD NEW | chain [NAMESPACE] NAME#COLUMN", "the lineage of a SQL script, without a server", sqlCommand(os.Stdin, plain)},
		{"mcp", "", "answer an agent's questions about a server's lineage, by MCP over standard input and output", mcpCommand(os.Stdin, out)},
		{"export", "FOLDER", "write the nodes and flows of all regions as Parquet tables", exportCommand(plain)},
	}
	change := []command{
		{"affected", "[NAMESPACE] NAME[#COLUMN]", "what a change of a column, table or task breaks or changes, and whom to tell", affectedCommand(plain)},
		{"impact", "[PATH ...]", "what a change of the SQL in a git repository affects", impactCommand(plain)},
		{"backfill", "NAME[#COLUMN] | NAMESPACE NAME[#COLUMN] ...", "which tasks must run again after a correction, for which days, in waves", backfillCommand(plain)},
		{"shadow", "[NAMESPACE] TASK", "write the SQL of a task and all downstream of it with their outputs renamed, to try a change", shadowCommand(plain)},
		{"switch", "[NAMESPACE] OLD-TABLE NEW-TABLE", "write the SQL of all readers of a table as readers of another one", switchCommand(plain)},
	}
	curate := []command{
		{"load", "FILE|FOLDER|- ...", "send events, definitions, HAR files and query logs to a server", loadCommand(os.Stdin, out, log)},
		{"declare", "FILE.csv", "declare or remove flows, owners, descriptions and tags", declareCommand(plain)},
		{"doubts", "[VERB [NAME ...]]", "list why answers may be incomplete, accept known doubts, and check for new ones", doubtsCommand(plain, log)},
		{"retract", "", "undo what a source, a token or a job namespace has reported", retractCommand(plain)},
		{"retire", "", "list dormant and one-off jobs, and retire them", retireCommand(plain)},
		{"job", "VERB [NAMESPACE] NAME [NAMESPACE NAME]", "show the sources that report a job; join two processes, or keep them apart", jobCommand(plain)},
		{"tag", "VERB [ARGUMENT ...]", "tag columns by hand or by rules, and see where the tags end up", tagCommand(plain)},
		{"quality", "VERB [ARGUMENT ...]", "flag flows as wrong or missing, resolve flags, and keep a history of the score", qualityCommand(plain)},
		{"notify", "VERB [ARGUMENT ...]", "set rules for notifications, try them on the last days, and announce planned changes", notifyCommand(plain)},
		{"delete", "NAMESPACE NAME", "mark a data store or process as deleted", deleteCommand(plain)},
		{"temporary", "check [PATTERN ...] | prune", "count the stored tables that rules for temporary tables match, or remove them", temporaryCommand(plain)},
	}
	serve := []command{
		{"serve", "", "run a server: events, graph and GraphQL in one process", serveCommand(log, false)},
		{"region", "", "run one of several regions: like serve, and it answers gateways", serveCommand(log, true)},
		{"gateway", "", "run a gateway, which answers over all regions", gatewayCommand(log)},
		{"standby", "", "keep a copy of a region on another machine, which can take its place", standbyCommand(log)},
		{"takeover", "[OTHER-STANDBY ...]", "run a region on the folder of its standby, with all that any standby has", takeoverCommand(log)},
	}
	operate := []command{
		{"ready", "", "check that a server is ready for requests; if not, print why and exit with 1", readyCommand(plain, log)},
		{"doctor", "", "which sources are connected, which do not meet and why, and the lines that mend it", doctorCommand(plain, plainWriter{log})},
		{"token", "create|list|revoke [NAME|ID]", "create and revoke tokens for programs, in a file that servers read", tokenCommand(plain)},
		{"policy", "list | set TAG | remove TAG", "restrict a tag to some groups and identities", policyCommand(plain)},
		{"admin", "SUBJECT list|set|remove [ARGUMENT ...]", "show and change the catalog of regions, names and global tables", adminCommand(os.Stdin, plain)},
		{"dead", "list|show|replay|drop [ID]", "list, replay or drop events that could not be applied", deadCommand(plain)},
		{"backup", "FILE|-", "save all that a running server has in an archive", backupCommand(out, log)},
		{"restore", "FILE", "fill an empty data folder from an archive, with or without NebulaGraph", restoreCommand(plain, log)},
	}
	other := []command{
		{"sample", "eu=URL us=URL [ap=URL]", "load the sample platform of the demo into running regions and gateways", sampleCommand(plain)},
		{"generate", "", "write events of a synthetic platform, for load tests", generateCommand(out, log)},
		{"bench", "[FIGURE ...]", "deprecated: has moved to go run ./internal/bench", benchCommand},
		{"completion", "bash|zsh|fish", "print the script with which a shell completes commands, verbs and flags", completionCommand(out)},
		{"version", "", "print the version and the commit", versionCommand(out)},
	}
	return []job{
		{"Try it", start},
		{"Ask about lineage", ask},
		{"Plan a change", change},
		{"Add and correct lineage", curate},
		{"Run servers", serve},
		{"Operate them", operate},
		{"Other", other},
	}
}

// commands returns the subcommands in the order of the help.
func commands(out, log io.Writer) (all []command) {
	for _, j := range jobs(out, log) {
		all = append(all, j.commands...)
	}
	return all
}

// flags returns the flags of a command, whose usage goes to a writer, and the function that runs it.
func (c command) flags(usageTo io.Writer) (*flag.FlagSet, func(ctx context.Context, args []string) error) {
	flags := flag.NewFlagSet(c.name, flag.ContinueOnError)
	flags.SetOutput(usageTo)
	flags.Usage = func() { c.printUsage(flags) }
	do := c.setup(flags)
	addCommonNames(c.name, flags)
	addFullFlag(c.name, flags)
	return flags, do
}

// self is the path by which servers start this program to read a folder. It is empty if run is called by another one, such as a test.
var self string

// heapShare is the part of a container's memory at which garbage is collected more often. The rest is for Pebble's cache, which may
// be outside Go's heap, and for the child that scans.
const heapShare = 0.7

func main() {
	if len(os.Args) == 2 && os.Args[1] == scanprocess.Argument {
		scanprocess.Main()
	}
	self = scanprocess.Self()
	// Go does not know the memory limit of a container, and lets garbage grow to the size of what is in use. If the limit can't be
	// read, that stays so.
	_, _ = memlimit.Set(memlimit.WithRatio(heapShare))
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, stop) // a second interrupt ends the process at once
	os.Exit(run(ctx, os.Args[1:], asScreen(os.Stdout), os.Stderr))
}

// run runs a command line and returns the exit code: 0 for success, 1 for failure, 2 for wrong usage, 3 if something
// was not found, 4 if there are changes that --fail-on names or a checked report has findings, 5 if shadow or switch left
// something out, a checked report is incomplete, or --fail-on-doubt has found one.
func run(ctx context.Context, args []string, out, log io.Writer) int {
	if len(args) > 0 && args[0] == completeArgument {
		complete(out, args[1:])
		return 0
	}
	switch asksForHelp := len(args) == 0 || args[0] == "help" || isHelpFlag(args[0]); {
	case asksForHelp && len(args) < 2:
		help(out)
		return 0
	case asksForHelp && args[1] == "all":
		helpAll(out)
		return 0
	case asksForHelp:
		args = []string{args[1], "-h"}
	case args[0] == "--version" || args[0] == "-version":
		args = append([]string{"version"}, args[1:]...)
	}
	all := commands(out, log)
	i := slices.IndexFunc(all, func(c command) bool { return c.name == args[0] })
	if i < 0 {
		fmt.Fprintln(plainWriter{log}, unknownCommand(args[0]))
		return 2
	}
	return all[i].run(ctx, args[1:], out, log)
}

func isHelpFlag(word string) bool { return word == "-h" || word == "--help" || word == "-help" }

// run runs the command, and returns the exit code.
func (c command) run(ctx context.Context, args []string, out, log io.Writer) int {
	wrongUsage := func(reason string) int {
		fmt.Fprintf(plainWriter{log}, "headwater %s: %s %s\n", c.name, escapeControls(reason), c.usageLine())
		return 2
	}
	// Package flag would print the whole help after an error.
	flags, do := c.flags(io.Discard)
	rest, err := parse(flags, args)
	switch {
	case errors.Is(err, flag.ErrHelp):
		fmt.Fprint(out, c.help())
		return 0
	case err != nil:
		return wrongUsage(flagError(flags, err))
	}
	flags.SetOutput(log)
	warnIgnored(log, c.name, commandLine{flags, rest})

	if terminal, ok := out.(*screenWriter); ok {
		terminal.begin(flags)
	}
	err = do(ctx, rest)
	code := 1
	switch err = cmp.Or(err, shortScreen(out).flush(0)); {
	case err == nil:
		return 0
	case errors.Is(err, errUsage):
		return wrongUsage(c.usageError(err, rest))
	case errors.Is(err, errNotFound):
		code = 3
	case errors.Is(err, errChanges), errors.Is(err, errFindings):
		code = 4
	case errors.Is(err, errPartial), errors.Is(err, errIncomplete), errors.Is(err, errDoubts), errors.Is(err, errOpenDoubts):
		code = 5
	}
	fmt.Fprintf(plainWriter{log}, "headwater %s: %v\n", c.name, err)
	return code
}

// parse parses flags, which may be anywhere between the arguments.
func parse(flags *flag.FlagSet, args []string) (rest []string, err error) {
	for {
		if err := flags.Parse(args); err != nil {
			return nil, err
		}
		left := flags.Args()
		if len(left) == 0 {
			return rest, nil
		}
		if n := len(args) - len(left); n > 0 && args[n-1] == "--" {
			return append(rest, left...), nil
		}
		rest, args = append(rest, left[0]), left[1:]
	}
}
