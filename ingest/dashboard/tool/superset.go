package tool

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"headwater/ingest"
	"headwater/ingest/dashboard"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

// A superset has the documents of a Superset. An export refers to them by UUID and the API by number: that is their key.
type superset struct {
	*lister
	databases, datasets, charts, dashboards map[string]document
	// numbers has the numbers of charts by key, which an export only has in the layouts of dashboards.
	numbers map[string]string
	// timeFiltered has the keys of the charts on dashboards with a filter for the time range.
	timeFiltered map[string]bool
	// metrics has the references to the metrics that have been listed, by ID.
	metrics map[string]dashboard.Item
	// lacksDatasets is set if the API has listed a data set that could not be read.
	lacksDatasets bool
}

func newSuperset(l *lister) reader {
	return &superset{lister: l, databases: map[string]document{}, datasets: map[string]document{}, charts: map[string]document{},
		dashboards: map[string]document{}, numbers: map[string]string{}, timeFiltered: map[string]bool{}, metrics: map[string]dashboard.Item{}}
}

func (s *superset) add(where string, v *config.Value) {
	d, key := document{v, where}, v.Text("uuid")
	switch {
	case key == "":
		s.unread(where, problem.UUIDMissing.New())
	case v.Get("slice_name") != nil:
		s.charts[key] = d
	case v.Get("dashboard_title") != nil:
		s.dashboards[key] = d
	case v.Get("table_name") != nil:
		s.datasets[key] = d
	case v.Get("sqlalchemy_uri") != nil:
		s.databases[key] = d
	}
}

// supersetPage is the largest page that Superset returns.
const supersetPage = 100

func (s *superset) pull(ctx context.Context, api API) (err error) {
	defer func() {
		if err != nil { // a chart is not complete without its data set and its dashboards
			s.datasets, s.charts, s.dashboards = nil, nil, nil
		}
	}()
	for kind, into := range map[string]map[string]document{"dataset": s.datasets, "chart": s.charts, "dashboard": s.dashboards} {
		list, err := pages(kind+"s", "id", func(number, _ int) ([]*config.Value, int, error) {
			v, err := api.get(ctx, "api/v1/"+kind+"/", url.Values{"q": {fmt.Sprintf("(page:%d,page_size:%d)", number, supersetPage)}})
			total, missing := strconv.Atoi(v.Text("count"))
			if err == nil && missing != nil {
				err = fmt.Errorf("the list of %ss has no count; is this Superset?", kind)
			}
			return v.Get("result").Items(), total, err
		})
		if err != nil {
			return err
		}
		for _, v := range list {
			id := v.Text("id")
			if kind != "chart" { // the list has all of a chart, but little of the others
				v, err = api.get(ctx, "api/v1/"+kind+"/"+url.PathEscape(id), nil)
				if v = v.Get("result"); err == nil && v == nil {
					err = fmt.Errorf("%w: the answer has no result", ingest.ErrUnreadable)
				}
			}
			if err != nil {
				if err = s.listing.Skip(kind+"/"+id, err); err != nil {
					return err
				}
				s.lacksDatasets = s.lacksDatasets || kind == "dataset"
				continue
			}
			into[id] = document{v, kind + "/" + id}
		}
	}

	// Without its connection, the tables of a data set would move to a server that is made up.
	failures := map[string]error{}
	for _, d := range sorted(s.datasets) {
		id := d.Text("database.id")
		if s.databases[id].where == "" {
			v, err := api.optional(ctx, "api/v1/database/"+url.PathEscape(id)+"/connection")
			s.databases[id], failures[id] = document{v.Get("result"), "database/" + id}, err
		}
		if failures[id] != nil {
			if err := s.listing.Skip(d.where, failures[id]); err != nil {
				return err
			}
			delete(s.datasets, strings.TrimPrefix(d.where, "dataset/"))
			s.lacksDatasets = true
		}
	}
	return nil
}

// supersetID returns the ID of a document in the graph. Old versions have no UUID in their API.
func supersetID(d document) string { return d.Text("uuid", "id") }

// shortID returns the beginning of supersetID, for the IDs of a document's parts.
func shortID(d document) string {
	id, _, _ := strings.Cut(supersetID(d), "-")
	return id
}

// embedded returns the first of some members, which is an object or a text with one.
func embedded(d document, keys ...string) *config.Value {
	v, _ := d.Get(keys...).Embedded()
	return v
}

func (s *superset) list() {
	// The API has the dashboards of each chart, some of which may not be in the layout yet.
	shown := map[string][]string{}
	for _, c := range sorted(s.charts) {
		for _, d := range c.Get("dashboards").Items() {
			shown[d.Text("id")] = append(shown[d.Text("id")], c.Text("id"))
		}
	}
	for key, d := range s.dashboards {
		for _, place := range embedded(d, "position", "position_json").Members() {
			chart := place.Text("meta.uuid")
			if d.Get("position") == nil {
				chart = place.Text("meta.chartId")
			}
			if place.Text("type") == "CHART" && !slices.Contains(shown[key], chart) {
				shown[key], s.numbers[chart] = append(shown[key], chart), place.Text("meta.chartId")
			}
		}
		for _, chart := range shown[key] {
			isTime := func(filter *config.Value) bool { return filter.Text("filterType") == "filter_time" }
			s.timeFiltered[chart] = s.timeFiltered[chart] || slices.ContainsFunc(nativeFilters(d), isTime)
		}
	}
	for _, d := range sorted(s.datasets) {
		for _, m := range d.Get("metrics").Items() {
			if !isRowCount(m) {
				s.listMetric(d, m)
			}
		}
	}
	charts := map[string]dashboard.Item{}
	for _, c := range sorted(s.charts) {
		charts[c.Text("id", "uuid")] = s.listChart(c)
	}
	for _, d := range sorted(s.dashboards) {
		s.listDashboard(d, shown[d.Text("id", "uuid")], charts)
	}
}

func nativeFilters(d document) []*config.Value {
	return embedded(d, "metadata", "json_metadata").Get("native_filter_configuration").Items()
}

// describe returns the item for a chart or a dashboard, without its sources.
func (s *superset) describe(d document) dashboard.Item {
	it := dashboard.Item{ID: supersetID(d), Title: d.Text("slice_name", "dashboard_title"), Description: d.Text("description")}
	for _, owner := range slices.Concat(d.Get("owners").Items(), d.Get("editors").Items()) { // newer versions have only editors
		it.Owners = append(it.Owners, person(owner)...)
	}
	var names []string
	for _, tag := range d.Get("tags").Items() {
		if name := cmp.Or(tag.String(), tag.Text("name")); !strings.HasPrefix(name, "owner:") && !strings.HasPrefix(name, "type:") {
			names = append(names, name)
		}
	}
	it.Tags = tags(names)
	return it
}

// isRowCount reports whether a metric is the one that Superset gives every data set. It stays a part of the charts that use it:
// as a node it would depend on its table as a whole, and so lead from every column to all of them.
func isRowCount(m *config.Value) bool {
	return m.Text("metric_name") == "count" && strings.EqualFold(m.Text("expression"), "count(*)")
}

// listMetric lists a metric of a data set, once.
func (s *superset) listMetric(dataset document, m *config.Value) dashboard.Item {
	name := m.Text("metric_name")
	it := dashboard.Item{ID: shortID(dataset) + "/" + name, Title: m.Text("verbose_name", "metric_name"), Description: m.Text("description")}
	if _, listed := s.metrics[it.ID]; !listed {
		it.Owners, it.URL = s.describe(dataset).Owners, s.link("/explore/?datasource_type=table&datasource_id=", dataset.Text("id"))
		q := s.newQuery(&it, dataset)
		q.show(q.expand(m.Text("expression"), 0), name)
		it.SQL = q.String()
		s.metrics[it.ID] = s.emit(dataset.where, dashboard.Metric, &it)
	}
	return s.metrics[it.ID]
}

func (s *superset) datasetOf(chart document) document {
	return s.datasets[chart.Text("dataset_uuid", "datasource_id")]
}

func (s *superset) listChart(c document) dashboard.Item {
	it, key := s.describe(c), c.Text("id", "uuid")
	it.URL = s.link("/explore/?slice_id=", cmp.Or(c.Text("id"), s.numbers[key]))
	dataset := s.datasetOf(c)
	if dataset.Value == nil || cmp.Or(c.Text("datasource_type"), "table") != "table" {
		s.unread(c.where, problem.ChartDatasetMissing.New(it.Title))
		ref := it.Reference(nil)
		ref.Report(problem.ChartDatasetMissing.New(it.Title))
		return ref
	}
	q := s.newQuery(&it, dataset)
	q.addChart(embedded(c, "params"), c.Text("viz_type"), s.timeFiltered[key])
	return s.emit(c.where, dashboard.Chart, &it)
}

func (s *superset) listDashboard(d document, keys []string, charts map[string]dashboard.Item) {
	it := s.describe(d)
	it.URL = s.link("/superset/dashboard/", d.Text("slug", "id", "uuid"))
	slices.Sort(keys)
	var datasets []document
	for _, key := range keys {
		ref, ok := charts[key]
		if !ok {
			it.Report(problem.ChartMissing.New(key))
			continue
		}
		for _, why := range ref.Reported() {
			it.Report(why)
		}
		ref.Problems, ref.ProblemDetails = nil, nil
		it.Charts = append(it.Charts, ref)
		if dataset := s.datasetOf(s.charts[key]); dataset.Value != nil && !slices.Contains(datasets, dataset) {
			datasets = append(datasets, dataset)
		}
	}
	for _, filter := range nativeFilters(d) {
		s.listFilter(d, &it, filter, datasets)
	}
	if s.lacksDatasets && len(it.Problems) > 0 && len(nativeFilters(d)) > 0 {
		s.unread(d.where, problem.FilterDatasetUnread.New(it.Title))
	}
	s.emit(d.where, dashboard.Dashboard, &it)
}

// listFilter adds a filter to a dashboard, as a chart that shows the values of a column. It also applies to the column of that
// name in the other data sets of the dashboard.
func (s *superset) listFilter(d document, to *dashboard.Item, filter *config.Value, others []document) {
	for _, target := range filter.Get("targets").Items() {
		column, own := target.Text("column.name"), s.datasets[target.Text("datasetUuid", "datasetId")]
		if column == "" {
			continue
		}
		if own.Value == nil {
			to.Report(problem.FilterDatasetMissing.New(filter.Text("name")))
		}
		for i, dataset := range append([]document{own}, others...) {
			if named(dataset.Get("columns"), "column_name", column) == nil || i > 0 && dataset == own {
				continue
			}
			it := dashboard.Item{Title: "Filter " + filter.Text("name"), URL: to.URL, Owners: to.Owners}
			it.ID = shortID(d) + "/" + strings.TrimPrefix(filter.Text("id"), "NATIVE_FILTER-") + "/" + shortID(dataset)
			q := s.newQuery(&it, dataset)
			q.show(q.column(column), column)
			q.addFilters(filter.Get("adhoc_filters"), false)
			it.SQL = q.String()
			to.Charts = append(to.Charts, s.emit(d.where, dashboard.Chart, &it))
		}
	}
}

// named returns the element of a list that has a value in a member, or nil.
func named(list *config.Value, key, value string) *config.Value {
	for _, element := range list.Items() {
		if element.Text(key) == value {
			return element
		}
	}
	return nil
}
