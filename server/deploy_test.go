package server

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"
)

// TestAlertsAndDashboard checks that the files in deploy refer to metrics that exist, and to sections of the documentation
// that do.
func TestAlertsAndDashboard(t *testing.T) {
	read := func(file string) string {
		t.Helper()
		b, err := os.ReadFile("../" + file)
		if err != nil {
			t.Fatal(err)
		}
		return string(b)
	}
	alerts, dashboard := read("deploy/alerts.yml"), read("deploy/grafana-dashboard.json")
	if err := yaml.Unmarshal([]byte(alerts), new(map[string]any)); err != nil {
		t.Errorf("deploy/alerts.yml: %v", err)
	}
	if !json.Valid([]byte(dashboard)) {
		t.Error("deploy/grafana-dashboard.json is not JSON")
	}
	reference := read("docs/reference/metrics.md")
	for _, name := range regexp.MustCompile(`headwater_\w+`).FindAllString(alerts+dashboard, -1) {
		if name = strings.TrimSuffix(strings.TrimSuffix(name, "_bucket"), "_count"); !strings.Contains(reference, "`"+name+"`") {
			t.Errorf("there is no metric %s", name)
		}
	}
	for _, link := range regexp.MustCompile(`(docs/[\w/-]+\.md)#(\S+)`).FindAllStringSubmatch(alerts, -1) {
		if page := strings.ReplaceAll(strings.ToLower(read(link[1])), " ", "-"); !strings.Contains(page, "#-"+link[2]+"\n") {
			t.Errorf("%s has no section %s", link[1], link[2])
		}
	}
}
