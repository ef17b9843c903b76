package scan

import (
	"slices"
	"strings"
	"testing"

	"headwater/ingest"
	"headwater/internal/mention"
)

// unreadAbout returns the reasons of the parts of a listing that may use a table in some way.
func unreadAbout(l *ingest.Listing, extent ingest.Extent, table string, use mention.Use) (reasons []string) {
	matches := func(t mention.Table) bool { return t.Use&use != 0 && t.Matches(mention.Named(table, use)) }
	for _, u := range l.Unread {
		if u.Extent == extent && slices.ContainsFunc(u.Mentions.Tables, matches) {
			reasons = append(reasons, u.Where+": "+u.Reason)
		}
	}
	return reasons
}

func TestNamingMacroThatFailsIsAGuess(t *testing.T) {
	for body, want := range map[string]string{
		"{{ env_var('TEAM') }}_{{ node.name }}":  "it needs the environment variable TEAM",
		"{{ target.user }}_{{ node.name }}":      "it needs target.user",
		"{{ var('team') }}_{{ node.name }}":      "it needs the variable team",
		"{{ house.style(node.name) }}":           "it needs the package house",
		"{{ run_query('select 1').rows[0][0] }}": "it needs run_query",
		"{% if %}":                               "",
		"":                                       "it returns no name",
	} {
		l, err := Folder(t.Context(), writeFiles(t, map[string]string{
			"dbt_project.yml": "name: port", "models/trips.sql": "select id from raw.boats", SettingsFile: "schema: port",
			"macros/names.sql": "{% macro generate_alias_name(custom, node) %}" + body + "{% endmacro %}",
		}), Options{})
		if err != nil {
			t.Fatal(err)
		}
		want = "the macro generate_alias_name could not be evaluated: " + want
		if guesses := strings.Join(l.Guesses, "\n"); !strings.Contains(guesses, want) {
			t.Errorf("%s: the guesses are\n%s", body, guesses)
		}
		if got := unreadAbout(&l, ingest.UnreadNames, "port.trips", mention.Reads); len(got) != 1 || !strings.HasPrefix(got[0], "macros/names.sql: "+want) {
			t.Errorf("%s: the doubts are %q", body, got)
		}
	}
}

func TestAModelThatReadsBothNamesakesIsAGuess(t *testing.T) {
	l, err := Folder(t.Context(), writeFiles(t, map[string]string{
		"dbt_project.yml":  "name: shop",
		"models/trips.sql": "select 1 as id",
		"models/twice.sql": "select id from {{ ref('trips') }} union select id from prod.trips",
	}), Options{})
	if err != nil {
		t.Fatal(err)
	}
	for table, want := range map[string]bool{"shop.twice": true, "shop.trips": false} {
		got := strings.Join(unreadAbout(&l, ingest.UnreadNames, table, mention.Writes), "\n")
		if strings.Contains(got, "tables referenced without ref()") != want {
			t.Errorf("the guesses about %s are %q", table, got)
		}
	}
}

func TestDefaultOfAnEnvironmentVariableInANameIsAGuess(t *testing.T) {
	folder := writeFiles(t, map[string]string{
		"dbt_project.yml": "name: shop\nprofile: shop\nmodels: {shop: {+database: \"{{ env_var('MARTS', 'dev_db') }}\"}}",
		"profiles.yml": `shop: {outputs: {prod: {type: snowflake, database: dw, schema: "{{ env_var('SCHEMA', 'port') }}",
  password: "{{ env_var('PASSWORD', 'hunter2') }}"}}}`,
		"models/trips.sql": "select {{ env_var('LIMIT', '7') }} as id",
	})
	for want, variables := range map[string]map[string]string{"SCHEMA MARTS": nil, "SCHEMA": {"MARTS": "marts"}} {
		l, err := Folder(t.Context(), folder, Options{Variables: variables})
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, name := range []string{"SCHEMA", "MARTS", "PASSWORD", "LIMIT"} {
			if strings.Contains(strings.Join(l.Guesses, "\n"), "--var "+name+"=") {
				got = append(got, name)
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("got the guesses %q, want some about %s", l.Guesses, want)
		}
	}
}
