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
		{"show ID", "print an event and its error"},
		{"replay ID", "try to apply an event again"},
		{"drop ID", "delete an event"},
	},
	"deadlines": {
		{"set NAME [NAMESPACE] NODE", "add or replace the deadline of a job or a table"},
		{"remove NAME", "remove a deadline"},
		{"sign NAME OWNER", "record that an owner agrees to the times that their jobs must meet for this deadline"},
	},
	"incidents": {
		{"ack [NAMESPACE] NAME", "acknowledge the incident of a job or table, or the one with an ID"},
		{"assign [NAMESPACE] NAME", "assign it to the person or team in --to"},
		{"mute [NAMESPACE] NAME", "stop its notifications until the time in --until"},
		{"unack [NAMESPACE] NAME", "withdraw the acknowledgement"},
		{"unassign [NAMESPACE] NAME", "remove the assignment"},
		{"unmute [NAMESPACE] NAME", "end the mute"},
	},
	"job": {
		{"show [NAMESPACE] NAME", "show which systems report a job, the name that each uses, and why the names were merged"},
		{"join NAMESPACE NAME NAMESPACE NAME", "merge two jobs, making the first name an alias of the second"},
		{"apart NAMESPACE NAME NAMESPACE NAME", "keep two jobs separate, even if they look like duplicates"},
		{"split NAMESPACE NAME", "split one name off a merged job into a separate job"},
		{"undo NAMESPACE NAME [NAMESPACE NAME]", "undo a join, apart or split"},
	},
	"notify": {
		{"rules [NAMESPACE NAME]", "list all rules, or the rules for one node"},
		{"set RULE [NAMESPACE NAME]", "add or replace a rule for one node, or for nodes selected by --namespace, --name, --tag and --owner"},
		{"remove RULE", "remove a rule"},
		{"dry-run RULE | [NAMESPACE NAME]", "show what a rule would have sent; name a saved rule, or describe one with the same flags as set"},
		{"announce NAMESPACE NAME TEXT", "tell everybody downstream about a planned change"},
		{"announcements [NAMESPACE NAME]", "list planned changes"},
		{"receivers", "list the receivers in the server's configuration"},
		{"messages", "list recent messages"},
	},
	"policy": {
		{"list", "list the policies"},
		{"set TAG", "add or replace the policy for a defined tag; without --group or --identity, only admins can see the tag"},
		{"remove TAG", "let all readers see the tag again"},
	},
	"doubts": {
		{"list", "list the causes of open doubts, starting with the one that affects the most tables (the default)"},
		{"show [NAME ...]", "show every file with these doubts, or all doubts, including the accepted ones"},
		{"accept NAME ...", "accept doubts until their files change; needs --why"},
		{"reopen NAME ...", "undo accept"},
	},
	"quality": {
		{"wrong NAMESPACE FROM[#COLUMN] NAMESPACE TO[#COLUMN]", "flag an edge as wrong"},
		{"missing [NAMESPACE FROM[#COLUMN]] NAMESPACE TO[#COLUMN]", "flag an edge as missing; if you omit FROM, describe the edge with --why"},
		{"flags [NAMESPACE NAME]", "list the open flags, or the flags for one data store"},
		{"accept NUMBER", "remove the wrong edge or declare the missing edge, and close the flag"},
		{"reject NUMBER", "close a flag, and leave the lineage as it is"},
		{"track", "start recording the quality score daily"},
		{"untrack", "stop recording the quality score"},
	},
	"tag": {
		{"show TAG | [NAMESPACE] NAME[#COLUMN]", "show where a tag propagates, or which tags a node has, with the path that each tag took"},
		{"set TAG[=VALUE] [NAMESPACE] NAME[#COLUMN]", "tag a node; the tag propagates downstream with the node's values"},
		{"stop TAG [NAMESPACE] NAME[#COLUMN]", "make an exception: the node neither has the tag nor passes it on"},
		{"unset TAG [NAMESPACE] NAME[#COLUMN]", "undo a set or stop"},
		{"list", "list the levels, the defined tags and the rules"},
		{"define TAG", "define a tag so that it propagates when producers report it, or give a tag a security level"},
		{"undefine TAG", "remove a tag definition"},
		{"levels LEVEL LEVEL ...", "set the security levels, from lowest to highest"},
		{"rule RULE TAG[=VALUE]", "add or replace a rule that tags by name, type or description"},
		{"remove-rule RULE", "remove a rule"},
		{"starter", "add rules that find personal data, and tag it pii"},
		{"suggest", "list more columns that may hold personal data, with a command to tag each one"},
	},
	"sql": {
		{"diff OLD NEW", "compare the tables and columns of two scripts"},
		{"chain [NAMESPACE] NAME#COLUMN", "fetch the SQL that computes a column from a server, showing only the relevant part of each job"},
	},
	"temporary": {
		{"check [PATTERN ...]", "count the stored tables that match the rules or the given patterns"},
		{"prune", "remove the stored tables that match the rules"},
	},
	"token": {
		{"create NAME", "add a token to the file, and print it"},
		{"list", "list the tokens"},
		{"revoke NAME|ID", "revoke a token"},
	},
	"usage": {
		{"views", "show which materialized views serve queries"},
		{"check", "show where the HDFS audit log disagrees with the lineage"},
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
