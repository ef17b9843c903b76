package server

import (
	"fmt"
	"strings"

	"headwater/region"
)

// checkNamePatterns returns an error if a rule for dates or environments is incomplete.
func (c *RegionConfig) checkNamePatterns() error {
	for i, p := range c.KeepDates {
		if p == (name{}) {
			return fmt.Errorf(`keepDates: rule %d: needs a namespace or a name; name: "*" matches all`, i+1)
		}
	}
	for i, r := range c.Environments {
		switch {
		case r.Namespace == "" && r.Name == "":
			return fmt.Errorf(`environments: rule %d: needs a namespace or a name; name: "*" matches all`, i+1)
		case strings.TrimSpace(r.Environment) == "":
			return fmt.Errorf("environments: rule %d: needs an environment, such as staging or production", i+1)
		}
	}
	return nil
}

// addNamePatterns adds the rules for dates and environments to the options of a region.
func (c *RegionConfig) addNamePatterns(o *region.Options) {
	for _, p := range c.KeepDates {
		o.KeepDates = append(o.KeepDates, region.NamePattern(p))
	}
	for _, r := range c.Environments {
		rule := region.EnvironmentRule{Names: region.NamePattern{Namespace: r.Namespace, Name: r.Name}}
		if !strings.EqualFold(r.Environment, "production") && !strings.EqualFold(r.Environment, "prod") {
			rule.Environment = r.Environment
		}
		o.Environments = append(o.Environments, rule)
	}
}
