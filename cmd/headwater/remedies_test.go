//go:build unix

package main

import (
	"cmp"
	"database/sql"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"mvdan.cc/sh/v3/shell"

	"headwater/internal/problem"
	"headwater/internal/testkit/dbtest"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/servertest"
)

func TestEveryCodeHasACaseOfItsRemedy(t *testing.T) {
	has := map[string]string{}
	for _, c := range readRemedyCases(t) {
		for _, code := range c.codes {
			has[code] = c.place
		}
	}
	for _, list := range []string{"exceptions", "uncovered"} {
		for _, code := range readUncoveredCodes(t, list) {
			if place := has[code]; place != "" {
				t.Errorf("remove %s from %s/%s: it is also in %s", code, remedyFolder, list, place)
			}
			has[code] = list
		}
	}
	for _, code := range problem.Codes() {
		if has[string(code)] == "" {
			t.Errorf("%s has no case; see %s/README.md", code, remedyFolder)
		}
		delete(has, string(code))
	}
	for code, place := range has {
		t.Errorf("%s: there is no code %s", place, code)
	}
}

// Each case provokes a doubt, does what its printed advice says, and expects it to be gone.
func TestRemediesEndTheirDoubts(t *testing.T) {
	longtest.SkipShortRace(t)
	const sample = 5
	for i, c := range readRemedyCases(t) {
		if len(c.remedies) == 0 {
			t.Errorf("%s has no remedy", c.place)
		}
		if !longtest.Includes(i, sample) {
			continue
		}
		for _, r := range c.remedies {
			t.Run(c.codes[0], func(t *testing.T) {
				t.Parallel()
				t.Log(c.place, r.steps)
				newRemedyTrial(t, c).try(c.codes, r)
			})
		}
	}
}

// A remedyTrial has the files of a case, and a server that has scanned them.
type remedyTrial struct {
	*testing.T
	// server takes commands and queries, and intake takes runs. They differ if there is a second region, abroad.
	server, intake, abroad string
	// mock is the address of the case's mock, and database the namespace of its database. Both may be empty.
	mock, database string
	// root has the repository, and the files whose names begin with a slash.
	root  string
	flags []string
	files map[string]string
	// summary is the JSON that the last scan has printed.
	summary string
	// runs counts those that have been reported.
	runs int
	// These are nil unless the case has such a database.
	postgres *dbtest.Server
	mariaDB  *sql.DB
}

const (
	// The files of a case that have a meaning. See README.md.
	runsFile     = "/runs"
	messagesFile = "/messages"
	databaseFile = "/database"
	commandsFile = "/commands"
	queryFile    = "/query"
	abroadFile   = "/abroad"
	mariaDBFile  = "/mariadb"
	settingsFile = "/settings"
	sourceFile   = "/source"
	summaryFile  = "/summary"
	mockFolder   = "/mock/"
	modelFile    = "models/dst.sql"

	repositoryName = "shop"
)

func newRemedyTrial(t *testing.T, c *remedyCase) *remedyTrial {
	r := &remedyTrial{T: t, root: t.TempDir(), flags: slices.Clone(c.flags)}
	r.files = map[string]string{}
	if strings.HasPrefix(c.files[sourceFile], "hive:") {
		r.mock = r.startMetastoreMock()
	} else {
		r.mock = r.startHTTPMock()
	}
	if c.files[abroadFile] != "" {
		r.serveRegions()
	}
	r.write(c.files)
	if r.server == "" {
		r.serve()
	}
	r.scan()
	r.send(c.files)
	return r
}

// try follows a remedy.
func (r *remedyTrial) try(codes []string, way *remedy) {
	var before []printedDoubt
	var ids []string
	var d printedDoubt // that of the first code, whose advice is followed
	r.expect(func(open []printedDoubt) error {
		before, ids = open, nil
		for _, code := range slices.Backward(codes) {
			hasCode := func(d printedDoubt) bool { return strings.Contains(d.phrase, "PROBLEM_"+code+`"`) }
			at := slices.IndexFunc(before, hasCode)
			if at < 0 {
				return fmt.Errorf("no doubt has %s: %s", code, before)
			}
			d, ids = before[at], append(ids, before[at].id)
		}
		return nil
	})

	r.write(way.files)
	r.send(way.files)
	for _, step := range way.steps {
		step.value = strings.NewReplacer("$ID", strings.Join(ids, " "), "$TWINS", r.twins()).Replace(step.value)
		r.take(step, d)
	}
	r.scan()

	// It must not come back with another reason, or make way for a new doubt.
	r.expect(func(open []printedDoubt) error {
		for _, left := range open {
			isNew := !slices.ContainsFunc(before, func(old printedDoubt) bool { return old.id == left.id })
			if isNew || slices.Contains(ids, left.id) {
				return fmt.Errorf("before: %s\nafter: %s", d, left)
			}
		}
		return nil
	})
}

// expect checks the open doubts. Polls of sources and other regions take effect later, so it waits for these.
func (r *remedyTrial) expect(check func(open []printedDoubt) error) {
	const patience, pause = 20 * time.Second, 50 * time.Millisecond
	mayLag := r.abroad != "" || strings.Contains(r.files[settingsFile], "sources:")
	for start := time.Now(); ; time.Sleep(pause) {
		err := check(r.openDoubts())
		if err == nil {
			return
		}
		if !mayLag || time.Since(start) > patience {
			r.Fatal(err)
		}
	}
}

// twins returns the output of the case's first run and the input of its second, as the arguments of an alias.
func (r *remedyTrial) twins() string {
	var first, output, second, input, skipped string
	_, _ = fmt.Sscan(r.files[runsFile], &first, &skipped, &output, &skipped, &second, &input) // other cases have none
	return fmt.Sprintf("local '%s' '%s' local '%s' '%s'", second, input, first, output)
}

// take carries out a step. Flags and commands are those in the printed text.
func (r *remedyTrial) take(step remedyStep, d printedDoubt) {
	quote, isToTheEnd := strings.CutSuffix(step.quote, " …")
	_, rest, isPrinted := strings.Cut(d.reason+"\n"+d.remedy, quote)
	if !isPrinted {
		r.Fatalf("%q is not in the advice: %s", quote, d)
	}
	if isToTheEnd {
		quote += rest
	}
	value := step.value
	filledIn := quote + " " + value
	if strings.HasSuffix(quote, "=VALUE") || strings.HasSuffix(quote, "_") || strings.HasPrefix(value, "=") {
		filledIn = strings.TrimSuffix(quote, "VALUE") + value
	}

	old, replacement, isEdit := strings.Cut(value, " ->")
	switch {
	case strings.HasPrefix(quote, "--"):
		r.flags = append(r.flags, r.words(filledIn)...)
	case strings.HasPrefix(quote, "headwater "):
		r.headwater(r.words(filledIn)[1:]...)
	case isEdit:
		r.edit(old, strings.TrimPrefix(replacement, " "))
	case value != "":
		r.Fatalf("%q takes no value", quote)
	}
}

func (r *remedyTrial) path(name string) string {
	if strings.HasPrefix(name, "/") {
		return filepath.Join(r.root, name)
	}
	return filepath.Join(r.root, repositoryName, name)
}

func (r *remedyTrial) write(files map[string]string) {
	maps.Copy(r.files, files)
	if script := files[databaseFile]; script != "" {
		r.executeInPostgres(script)
	}
	if script := files[mariaDBFile]; script != "" {
		r.executeInMariaDB(script)
	}
	model, _ := json.Marshal(strings.TrimSpace(r.files[modelFile]))
	variables := strings.NewReplacer("$NOW", time.Now().UTC().Format(time.RFC3339Nano), "$MODEL", string(model),
		"$EOF\n", "", "$MOCK", r.mock, "$DATABASE", strings.TrimSuffix(r.database, "/shop"),
		"$ABROAD", strings.TrimPrefix(r.abroad, "http://"))
	for name, text := range files {
		name, target, isLink := strings.Cut(name, " -> ")
		err := os.MkdirAll(filepath.Dir(r.path(name)), 0o700)
		switch {
		case target == "|":
			err = cmp.Or(err, syscall.Mkfifo(r.path(name), 0o600))
		case isLink:
			err = cmp.Or(err, os.Symlink(target, r.path(name)))
		default:
			text = variables.Replace(expandRepetitions(text))
			err = cmp.Or(err, os.WriteFile(r.path(name), []byte(text), 0o600))
		}
		if err != nil {
			r.Fatal(err)
		}
	}
}

// read returns a file of the case as it was written, without variables. It is empty if there is none.
func (r *remedyTrial) read(name string) string {
	text, _ := os.ReadFile(r.path(name))
	return string(text)
}

// edit replaces a text in the files that have it.
func (r *remedyTrial) edit(old, replacement string) {
	edited := map[string]string{}
	for name, text := range r.files {
		if strings.Contains(text, old) {
			edited[name] = strings.ReplaceAll(text, old, replacement)
		}
	}
	if len(edited) == 0 {
		r.Fatalf("no file has %q", old)
	}
	r.write(edited)
}

// words splits a command line, in which the names of the case's files become their paths.
func (r *remedyTrial) words(line string) []string {
	words, err := shell.Fields(line, nil)
	if err != nil {
		r.Fatal(err)
	}
	for i, word := range words {
		if _, err := os.Stat(r.path(word)); err == nil && strings.HasPrefix(word, "/") {
			words[i] = r.path(word)
		}
	}
	return words
}

// headwater runs a command, and returns its output. It must succeed, or be a scan that has read a part of its source.
func (r *remedyTrial) headwater(args ...string) string {
	var out, log strings.Builder
	code := run(r.Context(), append(args, "--server", r.server), &out, &log)
	if code != 0 && !strings.Contains(log.String(), "the source could only be partly read") {
		r.Fatalf("%s exits with %d:\n%s%s", args, code, &out, &log)
	}
	r.Log(args[0], &log)
	return out.String()
}

// send sends the runs and messages in some files of a case, and runs their commands.
func (r *remedyTrial) send(files map[string]string) {
	for line := range strings.Lines(expandRepetitions(files[runsFile])) {
		r.reportRun(r.intake, line)
	}
	for line := range strings.Lines(files[abroadFile]) {
		r.reportRun(r.abroad, line)
	}
	if files[messagesFile] != "" {
		r.headwater("load", r.path(messagesFile))
	}
	if strings.Contains(files[messagesFile], `{"service":`) {
		r.flushTraces()
	}
	if files[commandsFile] == "" {
		return
	}
	for line := range strings.Lines(r.read(commandsFile)) {
		if words := r.words(line); len(words) > 0 {
			r.headwater(words[1:]...)
		}
	}
}

// flushTraces makes the server store the traces that it has collected, which it otherwise does periodically.
func (r *remedyTrial) flushTraces() {
	span := strings.NewReader(`{"service": "other", "task": "tick"}`)
	response, err := http.Post(r.intake+"/api/v1/lineage?wait=settled", "application/json", span)
	if err != nil {
		r.Fatal(err)
	}
	response.Body.Close()
}

// scan scans the repository together with the other sources, as far as the case has them.
func (r *remedyTrial) scan() {
	sources := strings.Fields(r.read(sourceFile))
	if _, err := os.Stat(r.path("")); err == nil {
		sources = append(sources, r.path(""))
	}
	flags := slices.Clone(r.flags)
	if r.database != "" {
		sources = append(sources, strings.Replace(r.database, "://", "://reader:secret@", 1))
		if at := slices.Index(flags, "DATABASE"); at >= 0 {
			flags[at] = r.database
		}
	}
	if len(sources) > 0 {
		r.summary = r.headwater(slices.Concat([]string{"scan", "--json"}, sources, flags)...)
	}
}

// reportRun sends the OpenLineage events of a run that has just ended.
func (r *remedyTrial) reportRun(url, line string) {
	var namespace, input, output, job string
	states, facets := "COMPLETE", ""
	line, statement, hasSQL := strings.Cut(strings.TrimSpace(line), " | ")
	if hasSQL {
		facets = fmt.Sprintf(`,"facets":{"sql":{"query":%q}}`, statement)
	}
	if n, err := fmt.Sscan(line, &namespace, &input, &output, &job, &states); n < 4 {
		r.Fatalf("%q is not NAMESPACE INPUT OUTPUT JOB [STATE,...]: %v", line, err)
	}
	r.runs++
	lineage := fmt.Sprintf(`"columnLineage":{"fields":{"x":{"inputFields":[{"namespace":%q,"name":%q,"field":"x"}]}}}`,
		namespace, input)
	for state := range strings.SplitSeq(states, ",") {
		servertest.Post(r, url, fmt.Sprintf(`{"eventType":%q,"eventTime":%q,"inputs":[%s],"outputs":[%s],`+
			`"run":{"runId":"00000000-0000-4000-8000-%012d"},"job":{"namespace":"scheduler","name":%q%s}}`,
			state, time.Now().Format(time.RFC3339Nano), servertest.Dataset(namespace, input),
			servertest.Dataset(namespace, output, lineage), r.runs, job, facets))
	}
}

// A printedDoubt is a doubt with its advice. phrase is the JSON of the reason, which has its codes.
type printedDoubt struct{ id, file, reason, remedy, phrase string }

func (d printedDoubt) String() string { return fmt.Sprintf("%s: %s (%s)", d.file, d.reason, d.remedy) }

// openDoubts returns those of the case's query, or else those that headwater doubts lists.
func (r *remedyTrial) openDoubts() (doubts []printedDoubt) {
	if _, ok := r.files[summaryFile]; ok {
		return r.problemsOfSummary()
	}
	if r.abroad == "" { // a region may be out of reach
		servertest.Settle(r.T, r.server)
	}
	add := func(places []placeOfDoubt, remedy, causePhrase string) {
		for _, p := range places {
			if p.Acceptance == nil {
				phrase := string(p.ReasonPhrase) + causePhrase + "PROBLEM_" + p.ProblemCode + `"`
				doubts = append(doubts, printedDoubt{p.StableID, p.File.Path, p.Reason, remedy + p.Remedy, phrase})
			}
		}
	}
	if field := r.files[queryFile]; field != "" {
		add(r.doubtsOfField(field), "", "")
		return doubts
	}

	var answer struct {
		DoubtCauses struct {
			Certain bool
			Causes  []struct {
				Cause struct {
					Remedy        string
					SummaryPhrase json.RawMessage
				}
				Places []placeOfDoubt
			}
		}
	}
	servertest.Eventually(r.T, "the server has read its graph", func() bool {
		r.ask(`{ doubtCauses(first: 1000) { certain causes { cause { remedy summaryPhrase }
			places { stableId reason reasonPhrase problemCode file { path } acceptance { reason } } } } }`, &answer)
		return answer.DoubtCauses.Certain
	})
	for _, c := range answer.DoubtCauses.Causes {
		add(c.Places, c.Cause.Remedy, string(c.Cause.SummaryPhrase))
	}
	return doubts
}

// problemsOfSummary returns the problems that the last scan has listed, as if they were doubts.
func (r *remedyTrial) problemsOfSummary() (doubts []printedDoubt) {
	var sources []scanSummary
	if err := json.Unmarshal([]byte(r.summary), &sources); err != nil {
		r.Fatal(err)
	}
	for _, source := range sources {
		for _, p := range source.Problems {
			doubts = append(doubts, printedDoubt{p.Where, p.Where, p.Reason, "", string(p.Why().Phrase().JSON())})
		}
	}
	return doubts
}

// doubtsOfField returns the doubts of a GraphQL field, or of its first item. It closes the braces that are left open.
func (r *remedyTrial) doubtsOfField(field string) (doubts []placeOfDoubt) {
	if !strings.HasSuffix(field, "}\n") { // otherwise it has a selection of its own, which the doubts join
		field += "{"
	}
	field = strings.ReplaceAll(field, "$LATELY", time.Now().Add(-time.Hour).UTC().Format(time.RFC3339))
	query := `{ ` + field + ` doubts { stableId reason: message reasonPhrase: messagePhrase
		remedy acceptance { reason }`
	var answer json.RawMessage
	r.ask(query+strings.Repeat("}", strings.Count(query, "{")-strings.Count(query, "}")), &answer)
	_, list, _ := strings.Cut(string(answer), `"doubts":`)
	if err := json.NewDecoder(strings.NewReader(list)).Decode(&doubts); err != nil {
		r.Fatalf("%s has no doubts: %v", answer, err)
	}
	return doubts
}

func (r *remedyTrial) ask(query string, into any) {
	if code := servertest.Ask(r, r.server, query, nil, into); code != "" {
		r.Fatalf("%s fails with %s", query, code)
	}
}

// placeOfDoubt has the fields of GraphQL's Doubt and DoubtPlace.
type placeOfDoubt struct {
	StableID, Reason, ProblemCode, Remedy string
	ReasonPhrase                          json.RawMessage
	File                                  struct{ Path string }
	Acceptance                            *struct{}
}
