package main

import (
	"fmt"
	"slices"
	"strings"
)

// A verb is a way to call a command. use has words in lower case, and then the arguments.
type verb struct{ use, does string }

// verbsOf has the verbs of the commands. The help, the completion and the errors about wrong usage all come from it.
var verbsOf = map[string][]verb{
	"admin": listAdminVerbs(),
	"completion": {
		{"bash", "for bash"},
		{"zsh", "for zsh"},
		{"fish", "for fish"},
	},
	"dead": {
		{"list", "list the events that could not be applied"},
		{"show ID", "print one, with its error"},
		{"replay ID", "apply it again"},
		{"drop ID", "delete it"},
	},
	"deadlines": {
		{"set NAME [NAMESPACE] NODE", "add or replace the deadline of a job or a table"},
		{"remove NAME", "remove a deadline"},
		{"sign NAME OWNER", "record that an owner agrees to the times that the deadline asks of their jobs"},
	},
	"job": {
		{"show [NAMESPACE] NAME", "the sources that report a job, with their names for it and why these are one job"},
		{"join NAMESPACE NAME NAMESPACE NAME", "make the first process another name of the second"},
		{"apart NAMESPACE NAME NAMESPACE NAME", "keep two processes apart, whatever they have in common"},
		{"split NAMESPACE NAME", "make one name of a job a job of its own"},
		{"undo NAMESPACE NAME [NAMESPACE NAME]", "take back a join, apart or split"},
	},
	"notify": {
		{"rules [NAMESPACE NAME]", "list the rules, or those of one node"},
		{"set RULE [NAMESPACE NAME]", "add or replace a rule: for one node, or by --namespace, --name, --tag and --owner"},
		{"remove RULE", "remove a rule"},
		{"dry-run RULE | [NAMESPACE NAME]", "show what a saved rule, or one given as for set, would have sent"},
		{"announce NAMESPACE NAME TEXT", "tell everybody downstream about a planned change"},
		{"announcements [NAMESPACE NAME]", "list planned changes"},
		{"receivers", "list the receivers in the server's configuration"},
		{"messages", "list the last messages"},
	},
	"policy": {
		{"list", "list the policies"},
		{"set TAG", "add or replace the policy of a defined tag; without --group and --identity only admins see it"},
		{"remove TAG", "let all readers see the tag again"},
	},
	"doubts": {
		{"list", "list the causes of open doubts, starting with the one that affects the most tables (the default)"},
		{"show [NAME ...]", "show every file with these doubts, or all doubts, including the accepted ones"},
		{"accept NAME ...", "accept doubts until their files change; needs --why"},
		{"reopen NAME ...", "undo accept"},
	},
	"quality": {
		{"wrong NAMESPACE FROM[#COLUMN] NAMESPACE TO[#COLUMN]", "flag a flow as wrong"},
		{"missing [NAMESPACE FROM[#COLUMN]] NAMESPACE TO[#COLUMN]", "flag one as missing; without its source, describe it with --why"},
		{"flags [NAMESPACE NAME]", "list the open flags, or those of one data store"},
		{"accept NUMBER", "remove or declare the flow of a flag, and close that"},
		{"reject NUMBER", "close a flag, and leave the lineage as it is"},
		{"track", "start the daily history of the score"},
		{"untrack", "stop it"},
	},
	"tag": {
		{"show TAG | [NAMESPACE] NAME[#COLUMN]", "where a tag ends up, or the tags of a node, each with its path"},
		{"set TAG[=VALUE] [NAMESPACE] NAME[#COLUMN]", "tag a node; the tag follows its values downstream"},
		{"stop TAG [NAMESPACE] NAME[#COLUMN]", "make an exception: the node neither has the tag nor passes it on"},
		{"unset TAG [NAMESPACE] NAME[#COLUMN]", "take back either"},
		{"list", "list the levels, the defined tags and the rules"},
		{"define TAG", "make a tag of producers propagate, or give a tag a level"},
		{"undefine TAG", "remove that definition"},
		{"levels LEVEL LEVEL ...", "set the scale of security levels, the lowest first"},
		{"rule RULE TAG[=VALUE]", "add or replace a rule that tags by name, type or description"},
		{"remove-rule RULE", "remove a rule"},
		{"starter", "add rules that find personal data, and tag it pii"},
		{"suggest", "list further columns that may hold personal data, each with the command that tags it"},
	},
	"sql": {
		{"diff OLD NEW", "how the tables and columns of two scripts differ"},
		{"chain [NAMESPACE] NAME#COLUMN", "ask a server for the SQL behind a column, job by job, each reduced to what the column needs"},
	},
	"temporary": {
		{"check [PATTERN ...]", "count the stored tables that the rules, or these patterns, match"},
		{"prune", "remove those that the rules match"},
	},
	"token": {
		{"create NAME", "add a token to the file, and print it"},
		{"list", "list the tokens"},
		{"revoke NAME|ID", "make a token invalid"},
	},
	"usage": {
		{"views", "which materialized views serve queries"},
		{"check", "where the audit log of HDFS disagrees with the lineage"},
	},
}

func listAdminVerbs() (verbs []verb) {
	for _, v := range adminVerbs() {
		verbs = append(verbs, verb{use: v.use})
	}
	return verbs
}

// verbWords returns the words at the start of a way to call a command.
func verbWords(use string) []string {
	all := strings.Fields(use)
	end := slices.IndexFunc(all, func(w string) bool { return w != strings.ToLower(w) || w[0] == '[' })
	if end < 0 {
		return all
	}
	return all[:end]
}

// verbs returns the verbs of a command, each as its words.
func (c command) verbs() (verbs [][]string) {
	for _, v := range verbsOf[c.name] {
		verbs = append(verbs, verbWords(v.use))
	}
	return verbs
}

// verbsHelp lists the verbs of a command, or returns "" if it has none.
func (c command) verbsHelp() string {
	var text strings.Builder
	for _, v := range verbsOf[c.name] {
		fmt.Fprintf(&text, "  headwater %s %s\n", c.name, v.use)
		if v.does != "" {
			fmt.Fprintln(&text, wrap(v.does, "        "))
		}
	}
	if text.Len() == 0 {
		return ""
	}
	return "\nVerbs:\n" + text.String()
}
