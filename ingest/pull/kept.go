package pull

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/dashboard"
	"headwater/internal/doubt"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// hidingPlatforms leave out what the user has no right to, without an error.
var hidingPlatforms = []string{"bigquery", "clickhouse", "databricks", "snowflake", "trino"}

// hiddenFor is how long a schema of these must be missing until it counts as dropped. It leaves time to grant a right again.
const hiddenFor = 7 * 24 * time.Hour

// schemaOf returns that of an object in the catalog of such a platform, or an empty string.
func schemaOf(k key) string {
	if !slices.Contains(hidingPlatforms, doubt.PlatformOf(k.Subject.Namespace)) {
		return ""
	}
	return k.Subject.Name[:max(0, strings.LastIndexByte(k.Subject.Name, '.'))]
}

// keepHidden returns the vanished reports of a catalog without those whose whole schema has gone lately, and a part for each such schema.
func (s *state) keepHidden(vanished []key, listed map[key]bool, now time.Time) (gone []key, hidden []ingest.Unread) {
	visible := map[string]bool{"": true}
	for k := range listed {
		visible[schemaOf(k)] = true
	}
	since, tables := map[string]time.Time{}, map[string][]mention.Table{}
	for _, k := range vanished {
		schema := schemaOf(k)
		began := cmp.Or(s.Hidden[schema], now)
		if visible[schema] || now.Sub(began) >= hiddenFor {
			gone = append(gone, k)
			continue
		}
		since[schema] = began
		if k.Subject.Kind == graph.DataStoreKind {
			tables[schema] = append(tables[schema], mentionOfKept(k.Subject.Name))
		}
	}
	s.Hidden = since
	for _, schema := range slices.Sorted(maps.Keys(since)) {
		part := ingest.Unread{Where: schema}.
			Because(problem.SchemaHidden.New(since[schema].Add(hiddenFor).UTC().Format(time.DateOnly)))
		part.Mentions.Add(tables[schema]...)
		hidden = append(hidden, part)
	}
	return gone, hidden
}

// keptDashboards returns a part for each broken file of a folder with the dashboards, charts and metrics that stay as it had them.
func (s *state) keptDashboards(listed map[key]bool, problems []ingest.Problem) (parts []ingest.Unread) {
	byFile := map[string][]mention.Table{}
	for k, where := range s.Reports {
		if _, ok := listed[k]; ok || graph.System(k.Origin) != "dashboard" || k.Subject.Kind != graph.ProcessKind {
			continue
		}
		kind, id, _ := strings.Cut(k.Subject.Name, "/")
		store := (&dashboard.Item{ID: id}).Store(dashboard.Kind(kind))
		for ; where != ""; where = where[:max(0, strings.LastIndexByte(where, '/'))] { // the file may be in a broken archive
			byFile[where] = append(byFile[where], mentionOfKept(store.Name))
		}
	}
	for _, p := range problems {
		if p.Unread && byFile[p.Where] != nil {
			part := ingest.Unread{Where: p.Where, Line: p.Line}.Because(p.Why())
			part.Mentions.Add(byFile[p.Where]...)
			parts = append(parts, part)
			delete(byFile, p.Where)
		}
	}
	return parts
}

// mentionOfKept casts a doubt on both sides of a data store whose lineage may be stale.
func mentionOfKept(name string) mention.Table {
	return mention.Named(name, mention.Reads|mention.Writes)
}
