package catalogfile

import (
	"errors"
	"os"
	"strings"
	"testing"

	"headwater/gateway/catalog"
)

func emptyTarget() *Target {
	return &Target{State: catalog.New(), CheckReceiver: func(name string) error {
		if name != "chat" {
			return errors.New("unknown")
		}
		return nil
	}}
}

// apply makes the planned changes, and returns the names of the differences or the error.
func apply(t *testing.T, to *Target, file string, prune bool) string {
	t.Helper()
	plan, err := Plan(t.Context(), *to, file, prune)
	if err != nil {
		return err.Error()
	}
	var names []string
	for _, d := range plan {
		if d.Change == nil {
			d.Name = "kept " + d.Name
		} else if changed, err := to.try(d.Change); !changed || d.Before == d.After {
			t.Errorf("%+v changes nothing: %v", d, err)
		}
		names = append(names, d.Name)
	}
	return strings.Join(names, ", ")
}

func filledTarget(t *testing.T) (*Target, string) {
	file, err := os.ReadFile("testdata/all.yaml")
	if err != nil {
		t.Fatal(err)
	}
	target := emptyTarget()
	result := apply(t, target, string(file), false)
	for _, s := range sections {
		if len(s.read(target.State)) == 0 {
			t.Fatalf("%s is empty: %s", s.name, result)
		}
	}
	return target, string(file)
}

func TestRoundTrip(t *testing.T) {
	target, file := filledTarget(t)
	exported, other := Export(*target), emptyTarget()
	result := apply(t, other, exported, true)
	if Export(*other) != exported {
		t.Errorf("%s: the copy is\n%s\nwant\n%s", result, Export(*other), exported)
	}
	if changed := apply(t, target, file, true) + apply(t, other, file, true); changed != "" {
		t.Errorf("applying again has changed %s", changed)
	}
	if strings.Contains(exported, target.State.PlaceholderKey()) {
		t.Error("the export has the key of the policies")
	}
	result = apply(t, target, Export(*emptyTarget())+"layers: {}", true)
	rest := strings.Replace(Export(*target), "securityLevels:\n  - open\n  - secret\n", "", 1)
	if rest != Export(*emptyTarget()) {
		t.Errorf("%s: pruning has left\n%s", result, rest)
	}
}

func TestPlan(t *testing.T) {
	const member = "members: [{region: eu, namespace: db, name: users}]"
	for _, tc := range []struct {
		file  string
		prune bool
		want  string
	}{
		{"filters: []", false, "kept scratch"},
		{"filters: []", true, "scratch"},
		{"{}\n---", true, ""},
		{"namespaces: [{namespace: hive://m:9083, region: no}]", false, "hive://m:9083, kept redis://cache:6379"},
		{"globalTables: [{name: people, kind: PARTITIONED, " + member + "}]", true, "users, people"},
	} {
		target, _ := filledTarget(t)
		if got := apply(t, target, tc.file, tc.prune); got != tc.want {
			t.Errorf("%s: %q, want %q", tc.file, got, tc.want)
		}
	}
}

func TestMistakes(t *testing.T) {
	target, _ := filledTarget(t)
	for _, tc := range [][2]string{
		{"# nothing", "the file is empty"},
		{"tags: []\n---\nfilters: []", "expected one YAML document"},
		{"tags: []\nregion:\n- name: x", `line 2: the file: unknown key "region"`},
		{"tags: []\ntags: []", `the file: line 2: mapping key "tags" already defined`},
		{"filters:", "line 1: filters: has no value"},
		{"naming: [{toNamespace: postgres://a:pw@db}]", "line 1: naming[0].toNamespace: must not contain a password"},
		{"regions: eu", "line 1: regions: must be a list"},
		{"regions:\n- name: x\n  addresses: [[a]]", "line 3: regions[0].addresses[0]: must be text"},
		{"regions: [{name: x, addresses: [a]}]", `line 1: regions[0]: region "x": address "a" is not host:port`},
		{"tags: [{name: a, stays: often}]", "line 1: tags[0].stays: must be true or false"},
		{"tags: [{name: a}, {name: A}]", `line 1: tags[1]: "a" is also defined by tags[0]`},
		{"tags: []", "tags: cannot remove pii: "},
		{"tagRules: [{name: a, tag: b, column: c}]", "line 1: tagRules[0].tag: is not defined"},
		{"layers: {layers: []}", "line 1: layers.preset: must be"},
		{"deadlines: [{name: a, at: 25:00}]", "line 1: deadlines[0].at: "},
		{"deadlines: [{name: a, timeZone: Mars}]", "line 1: deadlines[0].timeZone: "},
		{"deadlines: [{name: a, priority: 1}]", "line 1: deadlines[0].priority: "},
		{"deadlines: [{name: a, of: {name: b}}]", "line 1: deadlines[0].of.region: "},
		{"notifications: [{name: a, receiver: b}]", "line 1: notifications[0].receiver: unknown"},
	} {
		if got := apply(t, target, tc[0], true); !strings.HasPrefix(got, tc[1]) {
			t.Errorf("%s: %s, want %s", tc[0], got, tc[1])
		}
	}
}
