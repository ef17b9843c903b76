package server

import (
	"testing"

	"go.yaml.in/yaml/v3"

	"headwater/region"
)

func TestNamePatterns(t *testing.T) {
	parse := func(text string) (c RegionConfig, _ error) {
		c = DefaultRegionConfig()
		if err := yaml.Unmarshal([]byte(text), &c); err != nil {
			t.Fatal(err)
		}
		return c, c.check()
	}
	for _, text := range []string{"keepDates: [{}]", "environments: [{name: a}]", "environments: [{environment: qa}]"} {
		if _, err := parse(text); err == nil {
			t.Errorf("%s was accepted", text)
		}
	}
	c, err := parse("keepDates: [{name: a}]\n" +
		"environments: [{name: b, environment: production}, {namespace: c, environment: qa}]")
	if err != nil {
		t.Fatal(err)
	}
	var o region.Options
	c.addNamePatterns(&o)
	if o.KeepDates[0].Name != "a" || o.Environments[0].Environment != "" || o.Environments[1].Environment != "qa" {
		t.Errorf("got %v and %v", o.KeepDates, o.Environments)
	}
}
