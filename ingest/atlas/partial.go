package atlas

// This file orders the partial updates of a data store, which the hooks of several servers may send out of order.

import "strings"

// The keys of description.Changed, beside one for each column that has been changed alone.
const (
	wholeKey       = ""
	descriptionKey = "description"
	ownerKey       = "owner"
	folderKey      = "location"
	columnsKey     = "columns"
)

func keyOfColumn(name string) string { return columnsKey + "." + strings.ToLower(name) }

// noteChange records which attributes a change has set at a time. It is called before d.Time is advanced.
func (d *description) noteChange(c *change, t int64) {
	if !c.partial {
		d.Changed = nil
		return
	}
	if d.Changed == nil {
		d.Changed = map[string]int64{wholeKey: d.Time}
	}
	for key, isSet := range map[string]bool{
		descriptionKey: c.description != nil, ownerKey: c.owner != nil, folderKey: c.location != nil,
		columnsKey: c.columns != nil, keyOfColumn(c.column): c.column != "",
	} {
		if isSet {
			d.Changed[key] = t
		}
	}
}

// remainderOf returns what later messages have left of a partial update of an earlier time, or nil if that is nothing.
func (d *description) remainderOf(c *change, t int64) *change {
	isReplaced := func(key string) bool { return d.Changed[key] > t }
	if d.Changed == nil || isReplaced(wholeKey) {
		return nil
	}
	if c.column != "" && (isReplaced(columnsKey) || isReplaced(keyOfColumn(c.column))) {
		return nil
	}
	rest := *c
	for key, attribute := range map[string]**string{
		descriptionKey: &rest.description, ownerKey: &rest.owner, folderKey: &rest.location,
	} {
		if isReplaced(key) {
			*attribute = nil
		}
	}
	for key := range d.Changed {
		if strings.HasPrefix(key, columnsKey) && isReplaced(key) {
			rest.columns = nil
		}
	}
	return &rest
}
