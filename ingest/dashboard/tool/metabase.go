package tool

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/dashboard"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

// A metabase has the documents of a Metabase by key. In the API that is a number. In a serialization it is an entity ID, or a
// path of names for databases, tables and fields.
type metabase struct {
	*lister
	cards, dashboards                                    map[string]document
	databases, tables, fields, segments, snippets, users map[string]*config.Value
	measures                                             map[string]*config.Value
	// failed has the parts of the API that could not be read: a kind such as snippet, or database/ID.
	failed map[string]bool
	// fieldNames has the names of fields as the results of cards have them, for fields whose table is missing.
	fieldNames map[string]string
	// listed has the references to the cards that have been listed.
	listed map[string]dashboard.Item
}

func newMetabase(l *lister) reader {
	m := &metabase{lister: l, cards: map[string]document{}, dashboards: map[string]document{}, listed: map[string]dashboard.Item{}}
	m.fieldNames, m.failed = map[string]string{}, map[string]bool{}
	for _, index := range [...]*map[string]*config.Value{&m.databases, &m.tables, &m.fields, &m.segments, &m.measures, &m.snippets, &m.users} {
		*index = map[string]*config.Value{}
	}
	return m
}

// keyOf returns the key of a document.
func keyOf(v *config.Value) string { return v.Text("id", "entity_id", "name") }

func aggregatesRows(stage *config.Value) bool { return len(stage.Get("aggregation").Items()) > 0 }

// add adds any answer of the API, or a file of a serialization. It tells them by their members.
func (m *metabase) add(where string, v *config.Value) {
	has := func(keys ...string) bool { return v.Get(keys...) != nil }
	if creator := v.Get("creator"); creator != nil {
		m.users[keyOf(creator)] = creator
	}
	switch key := keyOf(v); {
	case v.IsList():
		for _, element := range v.Items() {
			m.add(where, element)
		}
	case v.Get("data").IsList():
		m.add(where, v.Get("data"))
	case has("dataset_query"):
		m.cards[key] = document{v, cmp.Or(where, "card/"+key)}
		for _, column := range v.Get("result_metadata").Items() {
			if id := column.Text("id"); id != "" && m.fieldNames[id] == "" {
				m.fieldNames[id] = column.Text("name")
			}
		}
	case has("dashcards", "ordered_cards"):
		m.dashboards[key] = document{v, cmp.Or(where, "dashboard/"+key)}
	case has("engine"):
		if len(v.Get("details").Members()) > 0 || m.databases[key] == nil {
			m.databases[key] = v
		}
		m.add(where, v.Get("tables"))
	case has("db_id"):
		if has("fields") || m.tables[key] == nil {
			m.tables[key] = v
		}
		m.add(where, v.Get("db"))
		m.add(where, v.Get("fields"))
	case has("table_id") && has("base_type"):
		m.fields[key] = v
	case has("definition") && slices.ContainsFunc(stagesOf(v.Get("definition")), aggregatesRows):
		m.measures[key] = v
	case has("table_id") && has("definition"):
		m.segments[key] = v
	case has("content"):
		m.snippets[v.Text("name")] = v
	}
}

// definitions returns the segments or the measures, by the operator that refers to them. For any other it returns nil.
func (m *metabase) definitions(operator string) map[string]*config.Value {
	switch operator {
	case "segment":
		return m.segments
	case "measure":
		return m.measures
	}
	return nil
}

func dashcards(d document) []*config.Value { return d.Get("dashcards", "ordered_cards").Items() }

func (m *metabase) list() {
	for _, d := range sorted(m.dashboards) { // a dashboard has copies of its cards, which count if there is no other
		for _, place := range dashcards(d) {
			for _, card := range append(place.Get("card").Items(), place.Get("series").Items()...) {
				if card.Get("dataset_query.database") != nil && m.cards[keyOf(card)].Value == nil {
					m.cards[keyOf(card)] = document{card, d.where}
				}
			}
		}
	}
	for _, card := range sorted(m.cards) {
		if isModel := card.Text("type") == "model" || card.Text("dataset") == "true"; !isModel && card.Text("archived") != "true" {
			m.listCard(card)
		}
	}
	for _, d := range sorted(m.dashboards) {
		if d.Text("archived") != "true" {
			m.listDashboard(d)
		}
	}
}

// describe returns the item for a card or a dashboard, without its sources. path precedes its ID in links.
func (m *metabase) describe(d document, path string) dashboard.Item {
	it := dashboard.Item{ID: keyOf(d.Value), Title: d.Text("name"), Description: d.Text("description"), URL: m.link(path, d.Text("id"))}
	if creator := d.Text("creator_id"); strings.Contains(creator, "@") {
		it.Owners = []string{creator}
	} else {
		it.Owners = person(cmp.Or(d.Get("creator"), m.users[creator]))
	}
	return it
}

func isMetric(card document) bool { return card.Text("type") == "metric" }

// listCard lists a question, a model or a metric, once.
func (m *metabase) listCard(card document) dashboard.Item {
	key := keyOf(card.Value)
	if ref, ok := m.listed[key]; ok {
		return ref
	}
	kind, path := dashboard.Chart, "/question/"
	if isMetric(card) {
		kind, path = dashboard.Metric, "/metric/"
	}
	it := m.describe(card, path)
	m.listed[key] = it.Reference(nil) // for a metric that refers to itself
	t := m.newTranslator(&it, card)
	t.asMetric = isMetric(card)
	it.SQL = t.card(card).sql
	if t.lacks != "" {
		m.unread(card.where, problem.ItemPartUnread.New(kind, it.Title, t.lacks))
	} else {
		m.listed[key] = m.emit(card.where, kind, &it)
	}
	return m.listed[key]
}

func (m *metabase) listDashboard(d document) {
	it := m.describe(d, "/dashboard/")
	shown, filtered := map[string]bool{}, map[string]bool{}
	for _, place := range dashcards(d) {
		keys := []string{place.Text("card_id")}
		for _, series := range place.Get("series").Items() {
			keys = append(keys, series.Text("card_id", "id"))
		}
		for _, key := range keys {
			switch card := m.cards[key]; {
			case key == "" || shown[key] || card.Text("archived") == "true":
			case card.Value == nil:
				it.Report(problem.CardMissing.New(key))
			case isMetric(card):
				it.Metrics = append(it.Metrics, m.listCard(card))
			default:
				it.Charts = append(it.Charts, m.listCard(card))
			}
			shown[key] = true
		}
		for _, mapping := range place.Get("parameter_mappings").Items() {
			m.listFilter(d, &it, mapping, filtered)
		}
	}
	m.emit(d.where, dashboard.Dashboard, &it)
}

// listFilter adds a filter to a dashboard, as a chart that shows the values of a column. done has the SQL of earlier ones. Filters
// for the variables of native queries are a part of their SQL.
func (m *metabase) listFilter(d document, to *dashboard.Item, mapping *config.Value, done map[string]bool) {
	card, target := m.cards[mapping.Text("card_id")], parseClause(mapping.Get("target"))
	if card.Value == nil || target.operator != "dimension" || parseClause(target.argument(0)).operator != "field" {
		return
	}
	name := cmp.Or(named(d.Get("parameters"), "id", mapping.Text("parameter_id")).Text("name"), mapping.Text("parameter_id"))
	it := dashboard.Item{Title: "Filter " + name, URL: to.URL, Owners: to.Owners}
	it.ID = to.ID + "/" + mapping.Text("parameter_id") + "/" + mapping.Text("card_id")
	t := m.newTranslator(&it, card)
	it.SQL = t.values(card, parseClause(target.argument(0)))
	if t.lacks != "" {
		m.unread(d.where, problem.FilterPartUnread.New(name, t.lacks))
	} else if !done[it.Database+it.SQL] {
		done[it.Database+it.SQL] = true
		to.Charts = append(to.Charts, m.emit(d.where, dashboard.Chart, &it))
	}
}

// newTranslator returns the translator for the query of an item, whose database it sets to that of a card.
func (m *metabase) newTranslator(it *dashboard.Item, card document) *translator {
	key := card.Text("dataset_query.database", "database_id")
	database := cmp.Or(m.databases[key], m.databases[card.Text("database_id")]) // queries of other cards have had a made-up one
	details := database.Get("details")
	host := details.Text("project-id", "project-id-from-credentials", "account", "host")
	name := details.Text("catalog", "dbname", "db", "service-name", "sid")
	c := address(database.Text("engine"), host, details.Text("port"), name)
	if c.Scheme == "bigquery" {
		c.Path = strings.TrimSuffix(host+"."+details.Text("dataset-id"), ".")
	}
	if database == nil {
		c.Scheme = ""
	}
	c = m.connect(it, cmp.Or(database.Text("name"), key), c)
	it.Schema = details.Text("schema")
	return &translator{metabase: m, item: it, connection: c, database: "database/" + key}
}
