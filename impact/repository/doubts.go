package repository

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"headwater/impact"
	"headwater/impact/internal/ddl"
	"headwater/ingest"
	"headwater/ingest/dbt"
	"headwater/ingest/scan"
	"headwater/internal/accept"
	"headwater/internal/doubt"
	"headwater/internal/mention"
)

// maxDoubts is how many files a report names.
const maxDoubts = 20

// AddDoubts adds a gap to a report for each file of its new revision that was not understood, and may use what has
// changed. If the file names what a change removes, the gap is a risk of that change.
func (r *Revision) AddDoubts(ctx context.Context, report *impact.Report, o Options) error {
	parts, listed := r.changedParts(report)
	if len(parts) == 0 {
		return nil
	}
	r.addFieldRisks(report)
	unread, err := r.unread(ctx, report, o)
	if err != nil {
		return err
	}

	// Each file gets one doubt, which is about a part of it with a risk if there is one.
	byFile := map[string]fileDoubt{}
	for _, u := range unread {
		isModelsOnly := r.hasModels(u.Where) && !scan.HasSQL(r.texts[u.Where])
		if listed[u.Where] || isModelsOnly {
			continue
		}
		d := doubtOf(report, &u, r.texts[u.Where], parts)
		if d.message == "" || r.isSpent(report, u.Where) {
			continue
		}
		if first, exists := byFile[u.Where]; exists && len(first.endangered) > 0 {
			d = fileDoubt{first.message, append(first.endangered, d.endangered...)}
		} else if exists && len(d.endangered) == 0 {
			continue
		}
		byFile[u.Where] = d
	}
	accepted, _ := accept.Read(r.Settings()) // the scan has checked the file
	var doubts []fileDoubt
	for file, d := range byFile {
		id, checksum := doubt.IDOfFile(file), accept.Checksum([]byte(r.texts[file]))
		isAccepted := func(e accept.Entry) bool { return e.Doubt == id && e.Checksum == checksum }
		if slices.Contains(o.Baseline, id) || slices.ContainsFunc(accepted, isAccepted) {
			report.KnownDoubts = append(report.KnownDoubts, d.message)
		} else {
			doubts = append(doubts, d)
		}
	}
	slices.Sort(report.KnownDoubts)

	// Those with a risk come first, so that the limit hides them last.
	slices.SortFunc(doubts, func(a, b fileDoubt) int {
		return cmp.Or(min(len(b.endangered), 1)-min(len(a.endangered), 1), strings.Compare(a.message, b.message))
	})
	for i, d := range doubts {
		if i >= maxDoubts {
			const more = "%d more files that could not be analyzed may read the changed tables"
			d.message = fmt.Sprintf(more, len(doubts)-maxDoubts)
		}
		report.AddGap(d.message)
		for _, c := range d.endangered {
			report.AddRisk(c, impact.CauseMayBeNeeded, d.message)
		}
	}
	return nil
}

// A fileDoubt says that a file may use what has changed. endangered are the changes that may well break it.
type fileDoubt struct {
	message    string
	endangered []*impact.Change
}

// isSpent reports whether a file is a migration that has run, and has left nothing that reads tables. The texts have
// the migrations of a tool only if none of them has changed.
func (r *Revision) isSpent(report *impact.Report, file string) bool {
	text := r.texts[file]
	return (report.HasRun(file) || scan.IsMigration(file, text)) && !ddl.DefinesReader(text)
}

// A part is a table of which some columns change, or the rows if one of the columns is empty.
type part struct {
	name    string
	columns []string
	// change is that of the table, or of another one if isDownstream is set.
	change       *impact.Change
	isDownstream bool
}

// changedParts returns the tables that the changes concern, by each word that SQL may name them with, and the files that the report
// lists already.
func (r *Revision) changedParts(report *impact.Report) (parts map[mention.Word][]part, listed map[string]bool) {
	parts, listed = map[mention.Word][]part{}, map[string]bool{}
	add := func(c *impact.Change, isDownstream bool, table string, columns ...string) {
		for _, name := range slices.Compact([]string{table, r.Stored[table]}) {
			if word := mention.Named(name, 0).Name; word != 0 {
				parts[word] = append(parts[word], part{table, columns, c, isDownstream})
			}
		}
	}
	for i := range report.Changes {
		c := &report.Changes[i]
		if c.Level == impact.Harmless {
			continue
		}
		if c.Kind == impact.TableRenamed {
			add(c, false, c.Was, "")
		} else {
			add(c, false, c.Table, c.Column)
		}
		for _, a := range c.Affected {
			add(c, true, a.Table, a.Columns...)
			if a.Rows {
				add(c, true, a.Table, "")
			}
		}
		for _, b := range c.Broken {
			listed[b.Path] = true
		}
	}
	for _, p := range report.Problems {
		listed[p.Path] = listed[p.Path] || p.Changed
	}
	return parts, listed
}

// unread returns what a scan does not understand. For the models of dbt the report knows better, since it has the packages.
func (r *Revision) unread(ctx context.Context, report *impact.Report, o Options) ([]ingest.Unread, error) {
	isOfDbt := func(file string) bool {
		return projectOf(file, r.projects) != "-" && (scan.IsSQL(file) || slices.Contains([]string{".yml", ".yaml", ".csv"}, path.Ext(file)))
	}
	others := maps.Clone(r.texts)
	maps.DeleteFunc(others, func(file, _ string) bool { return isOfDbt(file) || path.Base(file) == dbt.ProjectFile })
	options := o.ofScan()
	options.Cache = &r.analyses
	list, err := scan.Unread(ctx, scanned(others), options)
	for _, p := range report.Problems {
		if isOfDbt(p.Path) {
			list = append(list, ingest.Unread{Where: p.Path, Reason: p.Text, Mentions: mention.Find(r.texts[p.Path], mention.BrokenSQL)})
		}
	}
	return append(list, r.transfers...), err
}

// doubtOf returns the doubt about a part of a file with some text. It has no message if that uses none of the parts.
func doubtOf(report *impact.Report, u *ingest.Unread, text string, parts map[mention.Word][]part) (d fileDoubt) {
	var names []string
	line, verb := int32(0), "write"
	for _, t := range u.Mentions.Tables {
		for _, p := range parts[t.Name] {
			schema := mention.Named(p.name, 0).Schema
			isElsewhere := t.Schema != 0 && schema != 0 && t.Schema != schema
			if isElsewhere || !report.Concerns(p.change, u.Where) {
				continue
			}
			isUsed := func(column string) bool { return column == "" || u.Mentions.MayUse(column) }
			reads := t.Use&mention.Reads != 0 && slices.ContainsFunc(p.columns, isUsed)
			if reads {
				verb = "read"
			}
			if reads && p.change.MayLoseColumns || !p.isDownstream && mayBreak(p.change, t, &u.Mentions, text) {
				d.endangered = append(d.endangered, p.change)
			} else if !reads {
				continue
			}
			if names = append(names, p.name); line == 0 || t.Line < line {
				line = t.Line
			}
		}
	}
	if names != nil {
		slices.Sort(names)
		names = slices.Compact(names)
		if len(names) > 3 {
			names = append(names[:3], "…")
		}
		const format = "also look at %s:%d, which may %s %s: %s"
		d.message = fmt.Sprintf(format, u.Where, max(line, 1), verb, strings.Join(names, ", "), u.Reason)
	}
	return d
}

// mayBreak reports whether a text that mentions the table of a change also names what the change removes, or inserts
// rows without a column that now requires a value.
func mayBreak(c *impact.Change, t mention.Table, all *mention.Set, text string) bool {
	if c.Kind == impact.ColumnRequired {
		return t.Sure && t.Use == mention.Writes && hasWord(text, "insert") && !hasWord(text, c.Column)
	}
	if !c.Removes() || t.Use&(mention.Reads|mention.Writes) == 0 {
		return false
	}
	return c.Column == "" || all.MayUse(c.Column) && hasWord(commentLine.ReplaceAllString(text, ""), c.Column)
}

// commentLine matches a line of a program that has only a comment. Comments in blocks may have annotations of an ORM.
var commentLine = regexp.MustCompile(`(?m)^[ \t]*(//|#[ \t]).*`)

// hasWord reports whether a text has a name, also in another case style: lateFee matches late_fee.
func hasWord(text, name string) bool {
	separates := func(r rune) bool { return r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	if strings.ContainsFunc(name, separates) {
		return strings.Contains(strings.ToLower(text), strings.ToLower(name))
	}
	joined := strings.ReplaceAll(name, "_", "")
	for word := range strings.FieldsFuncSeq(text, separates) {
		if strings.EqualFold(word, name) || strings.EqualFold(word, joined) {
			return true
		}
	}
	return false
}
