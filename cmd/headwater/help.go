package main

import (
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
)

// firstCommands are those that the first help explains.
var firstCommands = strings.Fields("demo scan search describe explain lineage affected impact why incidents serve")

// helpWidth is the width at which lists and the descriptions of flags are wrapped.
const helpWidth = 100

const helpHead = `Headwater tracks how data moves through your platform. It shows where data
comes from and what depends on it, for tables, columns and jobs.

Usage: headwater COMMAND [flags] [arguments]
`

const helpOnChanges = `
Before you make a change, ask affected: you name a column, table or job, and it searches the graph.
To check a pull request, run impact in the repository: it finds the changes by comparing revisions.
`

// help prints the commands that most people need, and the names of the others.
func help(w io.Writer) {
	fmt.Fprint(w, helpHead, "\n")
	for _, name := range firstCommands {
		c, _ := findCommand(name)
		fmt.Fprintf(w, "  %-10s %s\n", c.name, c.short)
	}
	fmt.Fprint(w, helpOnChanges)
	var others []string
	for _, c := range commands(w, w) {
		if !slices.Contains(firstCommands, c.name) && !strings.HasPrefix(c.short, "deprecated") {
			others = append(others, c.name)
		}
	}
	fmt.Fprintf(w, "\n%s\n", wrap("Further commands: "+strings.Join(others, ", ")+".", ""))
	fmt.Fprint(w, "\nRun `headwater COMMAND -h` for help with a command, or `headwater help all` for a summary of each.\n")
}

// helpAll prints all commands by their job.
func helpAll(w io.Writer) {
	fmt.Fprint(w, helpHead)
	for _, j := range jobs(w, w) {
		fmt.Fprintf(w, "\n%s:\n", j.title)
		for _, c := range j.commands {
			fmt.Fprintf(w, "  %-10s %s\n", c.name, c.short)
		}
	}
	fmt.Fprint(w, "\nRun `headwater COMMAND -h` for help with a command.\n")
}

// usageLine returns how a command is called.
func (c command) usageLine() string {
	return strings.TrimSpace("Usage: headwater " + c.name + " [flags] " + c.args)
}

// printUsage prints the part of the help that all commands have.
func (c command) printUsage(flags *flag.FlagSet) {
	w := flags.Output()
	fmt.Fprintf(w, "%s\n\n%s.\n", c.usageLine(), capital(c.short))
	if len(examples[c.name]) > 0 {
		fmt.Fprint(w, "\nFor example:\n")
	}
	for _, example := range examples[c.name] {
		fmt.Fprintf(w, "  $ %s\n", strings.TrimSpace("headwater "+c.name+" "+example))
	}
	fmt.Fprint(w, c.verbsHelp(), flagsHelp(flags))
}

// flagsHelp describes flags as the manual spells them, with two dashes.
func flagsHelp(flags *flag.FlagSet) string {
	var text strings.Builder
	flags.VisitAll(func(f *flag.Flag) {
		value, usage := flag.UnquoteUsage(f)
		if !slices.Contains([]string{"", "false", "0", "0s"}, f.DefValue) {
			usage += " (default " + f.DefValue + ")"
		}
		fmt.Fprintf(&text, "  %s\n%s\n", strings.TrimSpace("--"+f.Name+" "+value), wrap(usage, "        "))
	})
	if text.Len() == 0 {
		return ""
	}
	return "\nFlags:\n" + text.String()
}

// wrap breaks a text into lines of at most helpWidth, each with an indent.
func wrap(text, indent string) string {
	var lines []string
	for word := range strings.FieldsSeq(text) {
		if last := len(lines) - 1; last >= 0 && len(lines[last])+1+len(word) <= helpWidth {
			lines[last] += " " + word
		} else {
			lines = append(lines, indent+word)
		}
	}
	return strings.Join(lines, "\n")
}

func capital(s string) string { return strings.ToUpper(s[:1]) + s[1:] }
