package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"headwater/internal/apiclient"
)

const jobHelp = `
To list jobs that may be duplicates, run: headwater doctor
`

func jobCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := authorFlags(f)
		why := f.String("why", "", "the `reason` for a change")
		region := f.String("region", "", "`region` of the jobs, if the name exists in several regions")
		otherRegion := f.String("other-region", "", "`region` of the second job (default: the value of --region)")
		asJSON := f.Bool("json", false, "print JSON")
		usage := f.Usage
		f.Usage = func() {
			usage()
			fmt.Fprint(f.Output(), jobHelp)
		}
		return func(ctx context.Context, args []string) error {
			if len(args) < 2 {
				return errUsage
			}
			a, verb, names := connect().asker(out, *asJSON), args[0], args[1:]
			if *otherRegion != "" && len(names) != 4 {
				return wrongFlags("--other-region needs a second process")
			}
			process := func(namespace, name string) apiclient.NodeRef {
				return apiclient.NodeRef{Region: *region, Namespace: namespace, Name: name, Kind: "PROCESS"}
			}
			if verb == "show" && len(names) <= 2 {
				if isSet(f, "why") {
					return wrongFlags("show does not take --why")
				}
				warn, lacksRegion := a.Missing, false
				a.Missing = func(e *apiclient.Error) {
					lacksRegion = true
					warn(e)
				}
				r, err := apiclient.JobSources(ctx, a, process(strings.Join(names[:len(names)-1], ""), names[len(names)-1]))
				if err == nil && r.Answer.ID == "" && lacksRegion {
					return fmt.Errorf("%s may be in a region that did not answer", strings.Join(names, " "))
				}
				if err == nil && r.Answer.ID == "" {
					return fmt.Errorf("%w: no job is named %s", errNotFound, strings.Join(names, " "))
				}
				if err := a.show(err, jobSources(r.Answer)); err != nil || a.asJSON || r.Answer.Activity != "ENDED" {
					return err
				}
				list, err := allHandovers(ctx, a.Client, r.Answer.ID)
				printHandovers(out, list, err)
				return nil
			}

			var action, done string
			switch n := len(names); {
			case verb == "join" && n == 4:
				action, done = "DECLARE", "joined"
			case verb == "apart" && n == 4:
				action, done = "REMOVE", "kept apart"
			case verb == "split" && n == 2:
				action, done = "REMOVE", "split off"
			case verb == "undo" && (n == 2 || n == 4):
				action, done = "WITHDRAW", "taken back"
			default:
				return errUsage
			}
			change := apiclient.DeclarationInput{Kind: "JOB", Action: action, Of: process(names[0], names[1]), Why: *why}
			if len(names) == 4 {
				change.From = process(names[2], names[3])
				change.From.Region = cmp.Or(*otherRegion, *region)
			}
			_, err := apiclient.Declare(ctx, a, []apiclient.DeclarationInput{change}, false)
			return a.show(err, reportLine(done))
		}
	}
}

type jobSources apiclient.Node

func (job jobSources) print(out io.Writer) error {
	fmt.Fprintf(out, "%s %s%s\n\n", escapeControls(job.Namespace), escapeControls(job.Name), inBrackets(apiclient.Inactivity(job.Activity, time.Time{})))
	var rows [][]any
	for _, s := range job.ReportedBy {
		counts := slices.DeleteFunc(slices.Clone(s.Facts), func(fact string) bool { return slices.Contains(s.Overruled, fact) })
		facts, since := strings.ToLower(strings.Join(counts, ", ")), s.Since
		if !s.Until.IsZero() {
			facts, since = "nothing: it is history", s.Until
		}
		when := "-"
		if !since.IsZero() {
			when = since.UTC().Format(time.RFC3339)
		}
		if s.Name.Region != "" && s.Name.Region != job.Region {
			s.Origin += " in " + s.Name.Region
		}
		rows = append(rows, []any{strings.ToLower(s.Authority), s.Origin, s.Name.Namespace, s.Name.Name, cmp.Or(facts, "-"), when, cmp.Or(s.Evidence, "-")})
	}
	err := printTable(out, "KIND\tORIGIN\tNAMESPACE\tNAME\tCOUNTS FOR\tSINCE\tEVIDENCE", rows)
	if job.Successor != nil {
		fmt.Fprintln(out, "\nsuccessor:", escapeControls(fullName(*job.Successor)))
	}
	if len(job.Variants) > 0 {
		fmt.Fprintln(out, "\nvariants")
	}
	for _, v := range job.Variants {
		fmt.Fprintln(out, "  "+escapeControls(v.String()))
	}
	return err
}
