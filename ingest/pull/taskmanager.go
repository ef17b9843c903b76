package pull

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"

	"headwater/ingest"
	"headwater/ingest/task"
)

// A taskPage is an answer of a task manager. docs/reference/task-definitions.md has the contract.
type taskPage struct {
	Tasks    *[]json.RawMessage `json:"tasks"`
	NextPage token              `json:"nextPage"`
	Cursor   token              `json:"cursor"`
	Total    *int               `json:"total"`
}

// A token is a string, or a number that is used like one.
type token string

func (t *token) UnmarshalJSON(b []byte) error {
	var n json.Number
	if json.Unmarshal(b, &n) == nil {
		*t = token(n)
		return nil
	}
	return json.Unmarshal(b, (*string)(t))
}

// Limits of a pull from a task manager.
const (
	pageSize = 1000
	maxPages = 100_000
	maxBytes = 2 << 30
)

// readTasks reads all tasks of a task manager, or those that have changed since a cursor.
func (a *api) readTasks(ctx context.Context, since string) Update {
	u := Update{Incremental: since != ""}
	if u.Err = a.readPages(ctx, since, &u); u.Incremental && hasStatus(u.Err, http.StatusGone) {
		return a.readTasks(ctx, "")
	}
	u.Cursor = cmp.Or(u.Cursor, since)
	return u
}

func (a *api) readPages(ctx context.Context, since string, u *Update) error {
	pages, tasks, size := map[token]bool{}, map[string]bool{}, 0
	for next := token(""); ; {
		var page taskPage
		if err := a.get(ctx, a.pageURL(since, string(next)), &page); err != nil {
			return err
		}
		if page.Tasks == nil {
			return errors.New(`the answer has no member "tasks"`)
		}
		// The first cursor counts: a task on an early page may change while the later ones are read.
		u.Cursor = cmp.Or(u.Cursor, string(page.Cursor))
		for _, raw := range *page.Tasks {
			var name task.Name
			_ = json.Unmarshal(raw, &name) // the decoder says what is wrong
			where := ""                    // a task without a name may be any
			if name.Namespace != "" && name.ID != "" {
				where = name.Namespace + " " + name.ID
			}
			tasks[where], size = true, size+len(raw)
			u.Items = append(u.Items, ingest.Item{Where: where, Body: fmt.Appendf(nil, `{%q:%s}`, task.Member, raw)})
		}
		pages[next], next = true, page.NextPage
		switch {
		case next == "" && !u.Incremental && page.Total != nil && len(tasks) < *page.Total:
			return fmt.Errorf("the pages have %d tasks, but the total is %d", len(tasks), *page.Total)
		case next == "":
			return nil
		case pages[next]:
			return errors.New("nextPage leads back to a page that has been read")
		case len(pages) >= maxPages || size > maxBytes:
			return fmt.Errorf("there are more than %d pages or %d GiB of tasks", maxPages, maxBytes>>30)
		}
	}
}

func (a *api) pageURL(since, page string) *url.URL {
	u := *a.url
	query := u.Query()
	for name, value := range map[string]string{"limit": cmp.Or(query.Get("limit"), strconv.Itoa(pageSize)), "since": since, "page": page} {
		if value != "" {
			query.Set(name, value)
		}
	}
	u.RawQuery = query.Encode()
	return &u
}
