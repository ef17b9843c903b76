package tool

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/dashboard"
	"headwater/ingest/derive"
	"headwater/ingest/task/parser/config"
)

var update = flag.Bool("update", false, "write the golden files")

// readArchive returns the files in a text, each of which follows a line like -- name --.
func readArchive(t testing.TB, name string) (files []File) {
	b, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(b)) {
		if strings.HasPrefix(line, "-- ") && strings.HasSuffix(line, " --\n") {
			files = append(files, File{Path: strings.Fields(line)[1]})
		} else {
			files[len(files)-1].Text += line
		}
	}
	return files
}

// describe returns the items of a listing with the flows that a region derives for them, and its problems.
func describe(t *testing.T, l *ingest.Listing) string {
	var b strings.Builder
	for _, item := range l.Items {
		decoded := dashboard.Decode(ingest.Message{Body: item.Body})
		if len(decoded.Deltas) != 1 {
			t.Fatalf("%s: %v", item.Body, decoded.Rejected)
		}
		d := decoded.Deltas[0]
		own := d.Content.Writes[0]
		header := fmt.Sprintln(own.Name, own.Facts.URL, strings.Join(own.Facts.Owners, " "))
		if len(d.Content.Facts.Tags) > 0 {
			header += "incomplete"
		}
		fmt.Fprintln(&b, strings.Join(strings.Fields(header), " "))
		writes, lines := d.Content.Writes, []string{}
		if derived, _ := new(derive.Deriver).Content(d.Subject, &d.Content, nil, nil); derived != nil {
			writes = append(writes, derived.Writes...)
		}
		add := func(to string, sources []graph.Source) {
			for _, s := range sources {
				lines = append(lines, strings.TrimSpace(fmt.Sprint(to, " <- ", strings.TrimPrefix(s.Name.String(), own.Name.Namespace+" "), " ", s.Kinds)))
			}
		}
		for _, w := range writes {
			add("(rows)", w.Lineage.Inputs)
			for _, c := range w.Lineage.Columns {
				add(c.Column, c.Inputs)
			}
		}
		for _, r := range d.Content.Reads {
			if r.Name.Namespace != own.Name.Namespace {
				add("(all)", []graph.Source{{Name: r.Name}})
			}
		}
		slices.Sort(lines)
		for _, line := range slices.Compact(lines) {
			fmt.Fprintln(&b, " ", line)
		}
	}
	for _, p := range l.Problems {
		fmt.Fprintln(&b, map[bool]string{true: "unread:", false: "problem:"}[p.Unread], p)
	}
	for _, g := range l.Guesses {
		fmt.Fprintln(&b, "guess:", g)
	}
	return b.String()
}

func TestRead(t *testing.T) {
	for name, namespaces := range map[string][]string{
		"superset":            {"superset+https://BI.example/", "postgres://other:5432/unused"},
		"metabase":            {"metabase+https://bi.example/metabase"},
		"metabase-serialized": {"postgres://db/lib"},
		"grafana":             {"grafana+http://grafana:3000"},
	} {
		t.Run(name, func(t *testing.T) {
			tool, _, _ := strings.Cut(name, "-")
			files := readArchive(t, filepath.Join("testdata", name+".txtar"))
			for _, f := range files {
				if got := Recognize(f.Path, f.Text); got != tool {
					t.Errorf("%s is recognized as %q", f.Path, got)
				}
			}
			var l ingest.Listing
			Read(&l, tool, files, Options{Name: "library", Namespaces: namespaces})
			if all := fmt.Sprintf("%s %v", l.Items, l.Problems); strings.Contains(all, "hunter2") {
				t.Errorf("the listing has a password: %s", all)
			}
			got, golden := describe(t, &l), filepath.Join("testdata", name+".golden")
			if *update {
				if err := os.WriteFile(golden, []byte(got), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			if want, err := os.ReadFile(golden); err != nil || got != string(want) {
				t.Errorf("the listing differs from %s (%v); -update writes it:\n%s", golden, err, got)
			}
		})
	}
}

func TestParseConnection(t *testing.T) {
	for url, want := range map[string]string{
		"pydoris://bi:s3cret@FE/internal.shop":     "mysql://fe:9030/shop doris",
		"starrocks://fe:9031/default_catalog.shop": "mysql://fe:9031/shop doris",
		"clickhousedb+connect://bi@ch:8123/shop":   "clickhouse://ch:9000/shop clickhouse",
		"bigquery-cloud-sdk://project/":            "bigquery://project bigquery",
	} {
		if c := parseConnection(url); c.URL()+" "+c.Dialect != want {
			t.Errorf("%s is %+v, want %s", url, c, want)
		}
	}
}

func TestPages(t *testing.T) {
	for name, c := range map[string]struct {
		pages  []string
		totals []int
		whole  bool
	}{
		"complete":                {[]string{`[{"id": 1}, {"id": 2}]`, `[{"id": 3}]`}, []int{3, 3}, true},
		"without_total":           {[]string{`[{"id": 1}, {"id": 2}]`, `[{"id": 3}]`, `[]`}, []int{-1, -1, -1}, true},
		"deleted_meanwhile":       {[]string{`[{"id": 1}, {"id": 2}]`, `[{"id": 4}]`}, []int{4, 3}, false},
		"reordered_meanwhile":     {[]string{`[{"id": 1}, {"id": 2}]`, `[{"id": 2}]`}, []int{3, 3}, false},
		"ends_early":              {[]string{`[{"id": 1}]`, `[]`}, []int{3, 3}, false},
		"server_ignores_the_page": {[]string{`[{"id": 1}]`, `[{"id": 1}]`}, []int{-1, -1}, false},
	} {
		t.Run(name, func(t *testing.T) {
			all, err := pages("charts", "id", func(number, _ int) ([]*config.Value, int, error) {
				v, err := config.JSON(c.pages[number])
				return v.Items(), c.totals[number], err
			})
			if c.whole != (err == nil) || c.whole && len(all) != 3 {
				t.Errorf("got %d elements and the error %v", len(all), err)
			}
		})
	}
}

// FuzzRead replaces a file of an export. Whatever it has, the items are messages that can be decoded or rejected.
func FuzzRead(f *testing.F) {
	var exports [][]File
	tools := []string{Superset, Metabase, Grafana}
	for i, tool := range tools {
		exports = append(exports, readArchive(f, filepath.Join("testdata", tool+".txtar")))
		for j, file := range exports[i] {
			f.Add(uint8(i), uint8(j), file.Text[:len(file.Text)*2/3])
			f.Add(uint8(i), uint8(j), file.Text)
		}
	}
	f.Fuzz(func(t *testing.T, tool, file uint8, text string) {
		i := int(tool) % len(tools)
		files := slices.Clone(exports[i])
		files[int(file)%len(files)].Text = text
		var l ingest.Listing
		Read(&l, tools[i], files, Options{Name: "library"})
		for _, item := range l.Items {
			if d := dashboard.Decode(ingest.Message{Body: item.Body}); len(d.Deltas)+len(d.Rejected) == 0 {
				t.Errorf("%s is neither accepted nor rejected", item.Body)
			}
		}
	})
}
