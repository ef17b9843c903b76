package scan

import (
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing"

	"headwater/ingest"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

func TestUnreadFilesMayOnlyDoWhatTheirKindCan(t *testing.T) {
	const migration = "class Migration(migrations.Migration):\n    operations = ["
	texts := map[string]string{
		"shop/dbt_project.yml":   "name: shop",
		"shop/models/broken.sql": "{% if %} select id from {{ ref('trips') }} jion fares",
		"shop/models/off.sql":    "{{ config(enabled=var('on', false)) }} select id as fares from {{ ref('trips') }}",
		"shop/models/old.sql":    "{{ config(enabled=false, alias='tolls') }} select 1",
		"shop/models/trips.sql":  "{{ config(alias='rides') }} select 1 as id",
		"migrations/0001.py":     migration + `migrations.AlterModelTable(name="t", table="raw.trips")]`,
		"migrations/0002.py":     migration + `migrations.RunSQL("insert into fares select id from raw.trips")]`,
		"kept.tds":               "<datasource><connection class='postgres' one-time-sql='create table kept as select id from trips'/></datasource>",
		"report.sql":             "select id from raw.trips",
		"tests/no_nulls.sql":     "select id from raw.trips where id is null",
	}
	read := func(file string) ([]byte, error) {
		if text, ok := texts[file]; ok {
			return []byte(text), nil
		}
		return nil, fs.ErrNotExist
	}
	s, err := newScanner(t.Context(), Files{Paths: slices.Sorted(maps.Keys(texts)), Read: read}, Options{Name: "ferry"})
	if err != nil {
		t.Fatal(err)
	}
	s.read()
	useOf := func(file, table string) (use mention.Use) {
		for _, u := range s.listing.Unread {
			for _, m := range u.Mentions.Tables {
				if u.Where == file && m.Name == mention.Hash(table) {
					use |= m.Use &^ mention.Defines
				}
			}
		}
		return use
	}
	if use := useOf("kept.tds", "kept"); use != mention.Writes {
		t.Errorf("the table that initial SQL fills has the use %v", use)
	}
	if useOf("migrations/0001.py", "trips") != 0 || useOf("migrations/0002.py", "trips") == 0 {
		t.Error("only a migration that runs SQL may use the rows of a table")
	}
	isNamed := func(u ingest.Unread) bool {
		return u.Detail.Code() == problem.DisabledBySettings && slices.ContainsFunc(u.Mentions.Tables, mention.Named("mart.tolls", 0).Matches)
	}
	if !slices.ContainsFunc(s.listing.Unread, isNamed) {
		t.Error("the disabled model is not known by its alias")
	}
	for _, c := range []struct {
		file, table string
		want        mention.Use
	}{
		{"shop/models/broken.sql", "fares", mention.Reads},
		{"shop/models/broken.sql", "broken", mention.Writes},
		{"shop/models/off.sql", "trips", mention.Reads},
		{"shop/models/off.sql", "rides", mention.Reads},
		{"shop/models/off.sql", "fares", 0},
		{"report.sql", "trips", mention.Reads},
		{"tests/no_nulls.sql", "trips", 0},
	} {
		if got := useOf(c.file, c.table); got != c.want {
			t.Errorf("%s has the use %d of %s, want %d", c.file, got, c.table, c.want)
		}
	}
}

func TestDisabledActionCastsADoubtOnItsSources(t *testing.T) {
	l, err := Folder(t.Context(), writeFiles(t, map[string]string{
		"workflow_settings.yaml":  "defaultProject: port\ndefaultDataset: quay",
		"definitions/logins.sqlx": `config {type: "view", disabled: true} select email from raw.logs`,
	}), Options{})
	if err != nil {
		t.Fatal(err)
	}
	if got := unreadAbout(&l, "", "quay.logins", mention.Writes); len(got) != 1 || !strings.HasSuffix(got[0], problem.ActionDisabled.New().String()) {
		t.Errorf("the doubts are %q", got)
	}
}
