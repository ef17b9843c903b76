package scan

// This file drafts rules for the unknown calls of a folder, from the names and the values of their arguments.

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"headwater/ingest"
	"headwater/ingest/internal/program"
	"headwater/ingest/internal/rules"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// Of the calls with most uses, mostTried are tried on at most mostPreviewed files each, and mostDrafts are suggested.
const mostTried, mostPreviewed, mostDrafts = 12, 6, 6

// A draft is a rule that is being made from the calls of one name.
type draft struct {
	kind rules.Kind
	name string
	// calls are those with SQL or tables. isDoubted is set if one of them has got a doubt.
	calls     []rules.Call
	isDoubted bool
	// keys has the templates for each key of the rule, with the number of calls that suggest them.
	keys map[string]map[string]int
	// isUnsure is set if it is open for some table whether it is read or written.
	isUnsure bool
	// previewed counts the calls on which it has been tried, and connects the first Adds, which are between tables.
	previewed, connects int
	ingest.Draft
}

// draftKeys are the keys of a draft in order.
var draftKeys = strings.Fields("sql reads writes connection source_connection values")

var (
	connectionKey = regexp.MustCompile(`(?i)conn(ection)?(_?(id|name))?$|^(engine|dialect)$`)
	// dataPath matches the path of a file or a folder with data.
	dataPath = regexp.MustCompile(`(?i)^(s3a?|gs|hdfs|abfss?|wasbs?|dbfs|oss):/|` +
		`\w\.(csv|tsv|parquet|avro|orc|xlsx?)(\.gz)?$`)
)

// suggest adds what the arguments of a call suggest, and reports whether these have any SQL or table.
func (d *draft) suggest(c rules.Call, x *tableIndex) (hasData bool) {
	suggested := map[[2]string]bool{}
	add := func(key, template string) {
		if d.keys[key] == nil {
			d.keys[key] = map[string]int{}
		}
		if !suggested[[2]string{key, template}] {
			d.keys[key][template]++
		}
		suggested[[2]string{key, template}] = true
	}
	tables := x.tablesIn(c)
	isWritten := func(t tableArgument) bool { return t.use == mention.Writes }
	if tables == nil && !slices.ContainsFunc(c.Arguments, func(a rules.Argument) bool { return a.IsSQL }) {
		return false
	}

	// Files are on the other side than the tables.
	for _, t := range tables {
		name := reference(t.Name)
		if t.schema != "" {
			name = reference(t.schema) + "." + name
		}
		add(map[bool]string{true: "writes", false: "reads"}[isWritten(t)], name)
		d.isUnsure = d.isUnsure || t.isOpen
	}
	otherSide := map[bool]string{true: "reads", false: "writes"}[slices.ContainsFunc(tables, isWritten)]
	if object := objectIn(c); object != "" {
		add(otherSide, object)
	}
	for _, a := range c.Arguments {
		// An operator gets its only connection and the values of its templates without a key.
		isImplied := c.Kind == rules.Operator && !sourceKey.MatchString(a.Name) && !targetKey.MatchString(a.Name)
		switch {
		case a.IsSQL:
			add("sql", reference(a.Name))
		case dataPath.MatchString(a.Text) && objectIn(c) == "":
			add(otherSide, reference(a.Name))
		case isImplied:
		case connectionKey.MatchString(a.Name):
			add(map[bool]string{true: "source_"}[sourceKey.MatchString(a.Name)]+"connection", reference(a.Name))
		case program.IsValuesName(a.Name) && (a.IsMapping || strings.Contains(a.Text, "=")):
			add("values", reference(a.Name))
		}
	}
	return true
}

var objectKey = regexp.MustCompile(`(?i)^((s3|gcs|source|dest\w*|object)_?)?(key|object|prefix|path|directory)s?$`)

// objectIn returns the template for a bucket and a key among the arguments of a call, or an empty string.
func objectIn(c rules.Call) string {
	isBucket := func(a rules.Argument) bool { return strings.Contains(strings.ToLower(a.Name), "bucket") }
	isKey := func(a rules.Argument) bool { return objectKey.MatchString(a.Name) }
	bucket, key := slices.IndexFunc(c.Arguments, isBucket), slices.IndexFunc(c.Arguments, isKey)
	if bucket < 0 || key < 0 {
		return ""
	}
	scheme := "s3://"
	if strings.Contains(strings.ToLower(c.Name+c.Arguments[bucket].Name), "gcs") {
		scheme = "gs://"
	}
	return scheme + reference(c.Arguments[bucket].Name) + "/" + reference(c.Arguments[key].Name)
}

func mapped(list []string, f func(string) string) []string {
	result := make([]string, len(list))
	for i, text := range list {
		result[i] = f(text)
	}
	return result
}

var plainReference = regexp.MustCompile(`^\w+$`)

func reference(argument string) string {
	if plainReference.MatchString(argument) {
		return "$" + argument
	}
	return "${" + argument + "}"
}

// templatesFor returns the templates of a key. Those that few calls suggest, or more suggest for the other direction,
// are left out.
func (d *draft) templatesFor(key string) []string {
	const leastShare = 4
	votes := d.keys[key]
	if len(votes) == 0 || key == "reads" && d.keys["sql"] != nil {
		return nil
	}
	most := slices.Max(slices.Collect(maps.Values(votes)))
	common := slices.DeleteFunc(slices.Sorted(maps.Keys(votes)), func(t string) bool {
		isOutvoted := key == "reads" && d.keys["writes"][t] >= votes[t]
		isOutvoted = isOutvoted || key == "writes" && d.keys["reads"][t] > votes[t]
		return isOutvoted || votes[t]*leastShare < most
	})

	// $schema.$table also covers the calls that have only $table.
	return slices.DeleteFunc(slices.Clone(common), func(t string) bool {
		return slices.ContainsFunc(common, func(other string) bool { return strings.HasSuffix(other, "."+t) })
	})
}

var unquotedName = regexp.MustCompile(`^[\w./-]+$`)

// text returns the rule in YAML.
func (d *draft) text() string {
	name := d.name
	if !unquotedName.MatchString(name) {
		name = strconv.Quote(name)
	}
	text := "- " + string(d.kind) + ": " + name
	if d.isUnsure && d.keys["sql"] == nil {
		text += "  # the direction is a guess: check reads and writes"
	}
	text += "\n"
	for _, key := range draftKeys {
		switch templates := d.templatesFor(key); {
		case len(templates) == 0:
		case len(templates) == 1 || strings.HasSuffix(key, "connection"):
			text += "  " + key + ": " + templates[0] + "\n"
		default:
			text += "  " + key + ": [" + strings.Join(mapped(templates, strconv.Quote), ", ") + "]\n"
		}
	}
	return text
}

// collectDrafts returns one for each unknown name whose calls have SQL or tables.
func (s *scanner) collectDrafts() []*draft {
	x, accounts := s.newTableIndex(), s.usedByJobs()
	byName := map[[2]string]*draft{}
	add := func(c rules.Call, isDoubted bool) {
		key := [2]string{string(c.Kind), c.Name}
		d := cmp.Or(byName[key], &draft{kind: c.Kind, name: c.Name, keys: map[string]map[string]int{}})
		if d.suggest(c, x) {
			byName[key], d.calls, d.isDoubted = d, append(d.calls, c), d.isDoubted || isDoubted
		}
	}
	for _, j := range s.jobs {
		for _, c := range j.unexplained {
			_, hidden := x.hiddenBy(c, accounts[j])
			if c.Kind != rules.Files && !c.IsInOperator && !c.HasRule {
				add(c, hidden != nil && !c.IsFollowed)
			}
		}
	}
	for _, c := range s.unexplainedFiles(x) {
		add(c, len(x.tablesIn(c)) > 0)
	}
	return slices.SortedFunc(maps.Values(byName), func(a, b *draft) int {
		return cmp.Or(len(b.calls)-len(a.calls), cmp.Compare(a.name, b.name), cmp.Compare(a.kind, b.kind))
	})
}

// draftRules sets the drafts of the listing: those that add most edges, and those that would at least end a doubt. It
// must be the last step of a scan, since parsing leaves traces.
func (s *scanner) draftRules() {
	drafts := s.collectDrafts()
	drafts = drafts[:min(len(drafts), mostTried)]
	if len(drafts) > 0 {
		s.tryDrafts(drafts)
	}
	s.draftMaterializations()
}

// tryDrafts previews some drafts, and adds the best to the listing.
func (s *scanner) tryDrafts(drafts []*draft) {
	known := s.knownEdges()
	s.each("", len(drafts), func(i int) { s.preview(drafts[i], known) })

	// A wrapper and the call within it hide the same edges, and one rule is enough.
	const perConnection = 10 // an edge between two tables counts for this many that have only one
	weight := func(d *draft) int { return (len(d.Adds) + perConnection*d.connects) * len(d.calls) / d.previewed }
	slices.SortStableFunc(drafts, func(a, b *draft) int { return weight(b) - weight(a) })
	shown := map[string]bool{}
	for _, d := range drafts {
		isNew := slices.ContainsFunc(d.Adds, func(e string) bool { return !shown[e] })
		endsDoubt := d.isDoubted && (isNew || len(d.Adds) == 0)
		isUseful := endsDoubt || isNew && d.connects > 0
		if isUseful && len(s.listing.Drafts) < mostDrafts {
			s.listing.Drafts = append(s.listing.Drafts, d.Draft)
		}
		for _, e := range d.Adds {
			shown[e] = true
		}
	}
}

// draftMaterializations adds a draft for each materialization that hides tables. Only its author knows which.
func (s *scanner) draftMaterializations() {
	at := map[string]int{}
	for _, j := range s.jobs {
		if j.modelProblem.Code() != problem.CustomMaterialization {
			continue
		}
		name := j.modelProblem.Arg(0).String()
		if _, ok := at[name]; !ok {
			at[name] = len(s.listing.Drafts)
			text := "- materialization: " + name + "\n  sql: select * from ($sql) as model  # add what it joins\n"
			s.listing.Drafts = append(s.listing.Drafts, ingest.Draft{Rule: text, Where: j.File, Adds: []string{}})
		}
		s.listing.Drafts[at[name]].Uses++
	}
}
