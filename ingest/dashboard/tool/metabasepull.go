package tool

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"strconv"

	"headwater/ingest"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

// metabasePage is the size of a page of a collection.
const metabasePage = 500

func (m *metabase) pull(ctx context.Context, api API) (err error) {
	defer func() {
		if err != nil { // a card is not complete without the tables and the other cards
			m.cards, m.dashboards = nil, nil
		}
	}()
	for _, path := range [...]string{"api/database", "api/card"} {
		v, err := api.get(ctx, path, nil)
		switch {
		case path == "api/card" && errors.Is(err, ingest.ErrUnreadable) && !errors.Is(err, ErrRefused):
			// One broken card fails the whole list. The collections have most of the others.
			m.failed["card"] = true
			m.unread("card", problem.CardListFailed.New(err))
		case err != nil:
			return err
		case !cmp.Or(v.Get("data"), v).IsList():
			return errors.New("the answer for " + path + " is no list; is this Metabase?")
		}
		m.add("", v)
	}
	collections, err := api.get(ctx, "api/collection", nil)
	if err = m.listing.Skip("dashboard", err); err != nil {
		return err
	}
	for _, c := range collections.Items() {
		if err := m.pullCollection(ctx, api, c.Text("id")); err != nil {
			return err
		}
	}
	return m.pullDefinitions(ctx, api)
}

// pullDefinitions adds what the queries of the cards refer to.
func (m *metabase) pullDefinitions(ctx context.Context, api API) error {
	// Archived snippets, segments and measures are not listed with the others, but still work in questions.
	err := cmp.Or(m.pullPart(ctx, api, "segment", "api/segment", nil), m.pullPart(ctx, api, "measure", "api/measure", nil),
		m.pullPart(ctx, api, "snippet", "api/native-query-snippet", url.Values{"archived": {"true"}}),
		m.pullPart(ctx, api, "snippet", "api/native-query-snippet", nil))
	if err != nil {
		return err
	}
	asked := map[string]bool{}
	for _, card := range sorted(m.cards) {
		if err := m.pullArchived(ctx, api, card.Get("dataset_query"), asked); err != nil {
			return err
		}
		id := card.Text("dataset_query.database")
		part, path := "database/"+id, "api/database/"+url.PathEscape(id)+"/metadata"
		if m.databases[id] == nil || asked[part] {
			continue
		}
		asked[part] = true
		// Sensitive fields need their own parameter since version 66. It is left out if a server refuses it.
		v, err := api.get(ctx, path, url.Values{"include_hidden": {"true"}, "include_sensitive_fields": {"true"}})
		if m.add("", v); errors.Is(err, ingest.ErrUnreadable) {
			err = m.pullPart(ctx, api, part, path, url.Values{"include_hidden": {"true"}})
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// pullPart adds an answer that cards need, unless it is refused. If it can't be read, the part is marked as failed.
func (m *metabase) pullPart(ctx context.Context, api API, part, path string, query url.Values) error {
	v, err := api.get(ctx, path, query)
	if m.add("", v); err == nil || errors.Is(err, ErrRefused) {
		return nil
	}
	m.failed[part] = true
	return m.listing.Skip(part, err)
}

// pullArchived adds the segments and measures that a part of a query refers to, directly or not, and that no list had.
func (m *metabase) pullArchived(ctx context.Context, api API, v *config.Value, asked map[string]bool) error {
	c := parseClause(v)
	key := c.argument(0).String()
	if known := m.definitions(c.operator); known != nil && isNumber(key) && !asked[c.operator+"/"+key] {
		asked[c.operator+"/"+key] = true
		if known[key] == nil {
			if err := m.pullPart(ctx, api, c.operator, "api/"+c.operator+"/"+url.PathEscape(key), nil); err != nil {
				return err
			}
		}
		return m.pullArchived(ctx, api, known[key].Get("definition"), asked)
	}
	children := v.Members()
	if v.IsList() {
		children = v.Items()
	}
	for _, child := range children {
		if err := m.pullArchived(ctx, api, child, asked); err != nil {
			return err
		}
	}
	return nil
}

// pullCollection adds the dashboards of a collection, and its cards if their list has failed.
func (m *metabase) pullCollection(ctx context.Context, api API, id string) error {
	models := []string{"dashboard"}
	if m.failed["card"] {
		models = append(models, "card", "dataset", "metric")
	}
	for _, model := range models {
		kind := "card"
		if model == "dashboard" {
			kind = model
		}
		items, err := pages(kind+"s", "id", func(_, offset int) ([]*config.Value, int, error) {
			query := url.Values{"models": {model}, "limit": {strconv.Itoa(metabasePage)}, "offset": {strconv.Itoa(offset)}}
			v, err := api.get(ctx, "api/collection/"+url.PathEscape(id)+"/items", query)
			total, _ := strconv.Atoi(v.Text("total")) // it is null for an empty collection
			return v.Get("data").Items(), total, err
		})
		if err = m.listing.Skip(kind, err); err != nil { // any of that kind may be in this collection
			return err
		}
		for _, item := range items {
			if err := m.pullItem(ctx, api, kind, keyOf(item)); err != nil {
				return err
			}
		}
	}
	return nil
}

// pullItem adds a dashboard or a card, with its creator.
func (m *metabase) pullItem(ctx context.Context, api API, kind, id string) error {
	v, err := api.get(ctx, "api/"+kind+"/"+url.PathEscape(id), nil)
	if err != nil {
		return m.listing.Skip(kind+"/"+id, err)
	}
	m.add("", v)
	creator := v.Text("creator_id")
	if _, asked := m.users[creator]; asked || creator == "" {
		return nil
	}
	m.users[creator], err = api.optional(ctx, "api/user/"+url.PathEscape(creator))
	return m.listing.Skip("user/"+creator, err)
}
