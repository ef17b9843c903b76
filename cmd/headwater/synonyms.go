package main

import "flag"

// commonNames has the names that all commands share for one thing, each with the commands whose flag for it has another name. These
// keep working. Neither --first nor --limit could be the name of counts, since each means something else in some command.
var commonNames = map[string]map[string]string{
	"max": {
		"lineage": "limit", "why": "first", "runs": "first", "deadlines": "first", "reads": "limit", "report": "first", "affected": "limit",
		"run-lineage": "limit",
		"backfill":    "limit", "shadow": "limit", "switch": "limit", "tag": "limit", "notify": "limit", "admin": "limit", "dead": "limit",
		"scan": "problems", "load": "faults",
	},
	"values-only": {"affected": "select-only", "backfill": "select-only"},
	"at":          {"lineage": "as-of"},
}

// A synonym is the value of a flag that sets another one, so that a command has to know only that.
type synonym struct {
	flags *flag.FlagSet
	of    *flag.Flag
}

func (s synonym) Set(text string) error { return s.flags.Set(s.of.Name, text) }
func (s synonym) String() string        { return s.of.Value.String() }
func (s synonym) IsBoolFlag() bool      { return isBoolFlag(s.of) }

func isBoolFlag(f *flag.Flag) bool {
	b, ok := f.Value.(interface{ IsBoolFlag() bool })
	return ok && b.IsBoolFlag()
}

// addCommonNames gives flags of a command their common names, which take over their descriptions.
func addCommonNames(command string, flags *flag.FlagSet) {
	for name, others := range commonNames {
		other := flags.Lookup(others[command])
		if other == nil {
			continue
		}
		flags.Var(synonym{flags, other}, name, other.Usage)
		other.Usage, other.DefValue = "the same `value` as --"+name, ""
		if isBoolFlag(other) {
			other.Usage = "the same as --" + name
		}
	}
}

// visitGiven calls visit for each flag that was set, under the name that its command knows.
func visitGiven(flags *flag.FlagSet, visit func(*flag.Flag)) {
	flags.Visit(func(f *flag.Flag) {
		if _, ok := f.Value.(synonym); !ok {
			visit(f)
		}
	})
}

// typedName returns the name by which a flag was given.
func typedName(flags *flag.FlagSet, name string) string {
	flags.Visit(func(f *flag.Flag) {
		if s, ok := f.Value.(synonym); ok && s.of.Name == name {
			name = f.Name
		}
	})
	return name
}
