package scan

import (
	"cmp"
	"regexp"
	"slices"
	"sync"

	"headwater/ingest"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

var (
	// loadingWord matches the words with which a configuration or a program says that it fills something.
	loadingWord = regexp.MustCompile(`(?i)(\b|_)(target|dest|dst|sink|output|writ|load|ingest|sync|replica|insert|` +
		`upsert|merge|append|overwrite|truncate|incremental|copy|save|connector)`)
	// configKey matches a key or an element in a configuration.
	configKey = regexp.MustCompile(`(?m)(?:^[\s-]*|["'{,]\s*)[\w.-]+["']?\s*[:=]|<[\w:.-]+`)
	// exportWord and importWord match a path or a problem that sends a table elsewhere, and one that may fill it.
	exportWord    = regexp.MustCompile(`(?i)export|dump|unload`)
	importWord    = regexp.MustCompile(`(?i)import|restore`)
	exportCommand = regexp.MustCompile(`--export-dir|\b(bq\s+extract|queryout)\b`)
	// maintenance matches a statement that moves no data, up to the name of its table.
	maintenance = regexp.MustCompile(`(?i)\b(invalidate +metadata|compute +(incremental +)?stats|` +
		`(msck +repair|analyze|refresh) +table|show +partitions) +[\w.]+`)
)

// noSchema is the name of no schema. A mention with it matches only the tables that have none.
var noSchema = mention.Hash(".")

// isMereList reports whether a configuration only lists or describes tables: neither its path nor a key says that
// anything is loaded.
func isMereList(file, text string) bool {
	return !slices.ContainsFunc(append(configKey.FindAllString(text, -1), file), loadingWord.MatchString)
}

// isUndirected reports whether a text names a table without saying what it does with it.
func isUndirected(t mention.Table) bool { return t.Use == mention.Reads|mention.Writes }

// limitToReading takes the undirected mentions that match for reads.
func limitToReading(s *mention.Set, matches func(mention.Table) bool) {
	for i, t := range s.Tables {
		if isUndirected(t) && matches(t) {
			s.Tables[i].Use = mention.Reads
		}
	}
}

// spareSureReads takes a mere word for a read if the text clearly reads a table of that name, and clearly writes
// another one. Such a word is usually the qualifier of a column.
func spareSureReads(s *mention.Set) {
	isRead, hasTarget := map[mention.Word]bool{}, false
	for _, t := range s.Tables {
		isRead[t.Name] = isRead[t.Name] || t.Sure && t.Use == mention.Reads
		hasTarget = hasTarget || t.Sure && t.Use&mention.Reads == 0
	}
	limitToReading(s, func(t mention.Table) bool { return hasTarget && !t.Sure && t.Schema == 0 && isRead[t.Name] })
}

// spareWrittenTables removes the suspicion that a file writes a table which it merely names, if the folder has that
// table's writer. Only its tool writes a model. Other tables are spared by exports, and by strings in programs that
// have no word for writing.
func (s *scanner) spareWrittenTables() {
	known := s.tablesByName()
	writers := map[mention.Table][]*job{}
	for _, j := range s.jobs {
		var own reach
		own.addJob(j)
		for _, t := range mentionsOfNames(own.writes, 0) {
			writers[t] = append(writers[t], j)
		}
	}

	s.each("", len(s.listing.Unread), func(i int) {
		u := &s.listing.Unread[i]
		if u.Qualifier != nil || !slices.ContainsFunc(u.Mentions.Tables, isUndirected) {
			return
		}
		spareSureReads(&u.Mentions)
		onlyReads := sync.OnceValue(func() bool { return s.onlyReads(u) }) // it searches the whole file
		explains := func(j *job) bool { return j.File != u.Where && (j.Type == "dbt" || j.isOfTool() || onlyReads()) }
		var open []mention.Table // namesakes without such a writer
		limitToReading(&u.Mentions, func(t mention.Table) (isSpared bool) {
			var others []mention.Table
			for _, o := range known[t.Name] {
				switch {
				case !t.Matches(o):
				case slices.ContainsFunc(writers[o], explains):
					isSpared = true
				default:
					o.Use, o.Line, o.Sure = mention.Writes, t.Line, t.Sure
					o.Schema = cmp.Or(o.Schema, noSchema)
					others = append(others, o)
				}
			}
			if isSpared {
				open = append(open, others...)
			}
			return isSpared
		})
		u.Mentions.Add(open...)
	})
}

// onlyReads reports whether an unread part is an export, or a program without any sign of writing.
func (s *scanner) onlyReads(u *ingest.Unread) bool {
	if u.Mentions.Unnamed&mention.Writes != 0 || IsSQL(u.Where) {
		return false
	}
	if about := u.Where + " " + u.Why().Quoted(); exportWord.MatchString(about) && !importWord.MatchString(about) {
		return true
	}
	text, _, err := s.all.text(u.Where)
	if !u.Detail.HasCode(problem.WordsInUnsupportedFile, problem.WordsInCode, problem.UnusedSQLInCode,
		problem.SQLInUnsupportedFile, problem.TableAsArgument) {
		return exportCommand.MatchString(text) && !importWord.MatchString(text)
	}
	return err == nil && !loadingWord.MatchString(u.Where+" "+text) && !writingSQL.MatchString(text)
}
