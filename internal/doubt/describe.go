package doubt

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest"
	"headwater/internal/mention"
	"headwater/internal/phrase"
	"headwater/internal/problem"
)

// describeHits returns the doubts for the leads that were hit.
func (f *finder) describeHits(ctx context.Context) (doubts []Doubt, err error) {
	// A job without a file is known by its name.
	var ids []graph.ID
	for _, h := range f.order {
		if !h.lead.Job.IsZero() && (!f.withheld || h.lead.OnlyFailed) {
			ids = append(ids, h.lead.Job)
		}
	}
	jobs, err := f.load(ctx, ids, 0)
	if err != nil {
		return nil, err
	}
	for _, h := range f.order {
		switch job := jobs[h.lead.Job]; {
		case h.lead.OnlyFailed && (job == nil || hasOtherName(job)): // the latter has its lineage from another source
		case f.separately:
			for i, id := range h.nodes {
				one := *h
				one.nodes, one.names = h.nodes[i:i+1], h.names[i:i+1]
				d := f.describe(&one, job)
				d.about = id
				doubts = append(doubts, d)
			}
		default:
			d := f.describe(h, job)
			d.AwaitsRun = h.awaitsRun
			doubts = append(doubts, d)
		}
	}
	twins, err := f.describeTwins(ctx)
	return append(doubts, twins...), err
}

// hasOtherName reports whether a node has an alias that differs from its name in more than the region.
func hasOtherName(n *view.Node) bool {
	return slices.ContainsFunc(n.Aliases, func(a graph.Name) bool { return a.Namespace != n.Name.Namespace || a.Name != n.Name.Name })
}

// load returns the nodes that exist, by the IDs of some of their names.
func (f *finder) load(ctx context.Context, ids []graph.ID, want view.Want) (map[graph.ID]*view.Node, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	nodes := map[graph.ID]*view.Node{}
	gaps, err := f.view.Nodes(ctx, graph.SortedSet(ids), want, func(n view.Node) error {
		if n.Deleted == 0 {
			nodes[n.ID] = &n
			for _, alias := range n.Aliases {
				nodes[alias.ID()] = &n
			}
		}
		return nil
	})
	f.gaps = append(f.gaps, gaps...)
	return nodes, err
}

// withheldMessages are those for readers who may not see all names.
var withheldMessages = map[Kind]problem.Value{
	PartlyUnderstood: problem.WithheldJob.New(),
	Unread:           problem.WithheldFile.New(),
	GuessedName:      problem.WithheldGuess.New(),
	Lapsed:           problem.WithheldLapse.New(),
	Twin:             problem.WithheldTwin.New(),
}

func (f *finder) withhold(kind Kind, nodes []graph.ID, origin Origin) Doubt {
	d := OfProblem(kind, nodes, withheldMessages[kind])
	d.Origin = origin.withheld()
	d.setRemedy(phrase.New("ASK_SOMEONE",
		"You do not have permission to see file and job names. Ask someone who can see all nodes."))
	return d
}

// describe returns the doubt for a hit. job is nil if the lead has none.
func (f *finder) describe(h *hit, job *view.Node) Doubt {
	l := h.lead
	var cause *ingest.Cause
	if len(h.names) > 0 { // they are in the order of the nodes until these are sorted
		nearest := max(0, slices.IndexFunc(h.nodes, func(id graph.ID) bool { return id.Base() == f.Root.Base() }))
		cause = l.causeOf(h.names[nearest], h.use)
	}
	nodes := graph.SortedSet(slices.Concat(h.nodes, h.endpoints))
	if f.withheld {
		return f.withhold(l.Kind, nodes, f.originOf(l))
	}

	// The lines of a job's own lead are those of its SQL, which may be a part of the file.
	file, why := l.File, l.Why()
	if h.line > 0 && file.Source != "" && l.Kind == Unread {
		file.Line = h.line
	}
	if cause != nil {
		file.Line, why = cause.Line, cause.Why()
	}
	subject := phrase.Text(file.String())
	if job != nil {
		nodes = append([]graph.ID{job.ID}, nodes...)
		subject = cmp.Or(subject, phrase.New("THE_JOB", "the job {0}", job.Name.Name))
	}
	if subject = cmp.Or(subject, phrase.Text(l.Subject), phrase.New("A_JOB", "a job")); subject == "." {
		subject = phrase.Text(file.Source)
	} else if file.Source != "" && file.Path != "" && f.hasOtherSource(file.Source) {
		subject = phrase.New("OF_SOURCE", "{0} of {1}", subject, file.Source)
	}
	slices.Sort(h.names)
	reason := why.Phrase()
	var message phrase.Phrase
	switch names := enumerate(slices.Compact(h.names)); {
	case l.OfProbe:
		message = phrase.New("MAY_SHOW_MORE", "{0} may show other columns than a probe has seen: {1}", subject, reason)
	case l.Kind == GuessedName && names == "":
		message = phrase.New("NAMES_GUESSED", "some table names in {0} were guessed: {1}", subject, reason)
	case l.Kind == GuessedName:
		message = phrase.New("MAY_MEAN", "{0} may refer to a table other than {1}: {2}", subject, names, reason)
	case l.Kind == Unread && names == "":
		message = phrase.New("FLOWS_MISSING", "{0} may contain lineage that is missing here: {1}", subject, reason)
	case l.Kind == Unread:
		message = phrase.New("ALSO_LOOK",
			"also look at {0}, which may {1} {2}: {3}", subject, verbOf(h.use), names, reason)
	case l.OnlyFailed:
		names = cmp.Or(names, phrase.New("DATA_STORES", "data stores"))
		message = phrase.New("TRIED_WRITE", "{0} tried to write to {1}: {2}", subject, names, reason)
	case names == "":
		message = phrase.New("PARTLY_UNDERSTOOD", "{0} was only partly analyzed: {1}", subject, reason)
	default:
		message = phrase.New("MAY_USE",
			"{0} may {1} {2}, and was only partly analyzed: {3}", subject, verbOf(h.use), names, reason)
	}
	d := Of(l.Kind, nodes, message)
	d.Origin, d.Cause = f.originOf(l).because(why), l.rootCause(why)
	d.Origin.Label = subject.String()
	d.setRemedy(d.Cause.Remedy)
	if !h.isSure {
		d.remoteness++
	}
	if !slices.Contains(h.nodes, f.Root.Base()) {
		d.remoteness += 2
	}
	if file.Path != "" {
		d.Files = []File{file}
	}
	return d
}

// hasOtherSource reports whether a path alone would not say where a file is.
func (f *finder) hasOtherSource(source string) bool {
	return slices.ContainsFunc(f.parts, func(p *Part) bool { return len(p.sources) > 1 || len(p.sources) == 1 && p.sources[0] != source })
}

func verbOf(use mention.Use) phrase.Phrase {
	switch use &^ mention.Defines {
	case mention.Reads:
		return phrase.New("TO_READ", "read")
	case mention.Writes:
		return phrase.New("TO_WRITE", "write")
	case 0:
		return phrase.New("TO_DEFINE", "define")
	}
	return phrase.New("TO_READ_OR_WRITE", "read or write")
}

// enumerate joins the first few of some names, and counts the others.
func enumerate(names []string) phrase.Phrase { return listOf(names).Phrase() }

// listOf is enumerate for the argument of a problem.
func listOf(names []string) problem.Value {
	const most = 3
	switch n := len(names); {
	case n > most:
		return problem.AndMore.New(strings.Join(names[:most], ", "), n-most)
	case n > 1:
		return problem.And.New(strings.Join(names[:n-1], ", "), names[n-1])
	}
	return problem.Text(strings.Join(names, ""))
}

// FileOf returns the path of the file that defines a job, or an empty string. The node must have its observed facets.
func FileOf(job *view.Node) string {
	var task struct{ File string }
	_ = json.Unmarshal(job.Observed["task"], &task) // other jobs have no such facet
	return task.File
}

// describeSources returns the doubts for the failing sources that may have more for the scope.
func (f *finder) describeSources() (doubts []Doubt) {
	for _, s := range f.Sources {
		var use mention.Use
		for place, needed := range f.places {
			if s.concerns(place) {
				use |= needed
			}
		}
		if s.OnlyReaders {
			use &= mention.Reads
		}
		if use == 0 && !f.Everything && !(f.Logs && s.Log) {
			continue
		}
		doubts = append(doubts, s.describe(f.withheld))
	}
	return doubts
}

func (s *Source) describe(withheld bool) Doubt {
	state := s.Detail.Worded(s.Problem)
	why := problem.SourceState.New(s.Name, state)
	d := OfProblem(FailingSource, nil, why)
	if s.IsNew {
		d.setRemedy(waitRemedy)
	}
	d.Cause = newCause(causeKinds[FailingSource], phrase.Text(why.Key()), d.RemedyPhrase).worded(d.MessagePhrase)
	d.Origin = Origin{ID: newID("source", s.Name), Label: s.Name}.because(state)
	if s.Error != "" && !withheld {
		d.Message, d.Origin.Reason = d.Message+": "+s.Error, s.Error
	}
	return d
}
