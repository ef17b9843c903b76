package sql

// A temporary table hides a lasting one of the same name. Both have an ID: resolver.byName has that of the temporary
// one, which leads to the other.

import (
	"strings"

	"headwater/ingest/sql/syntax"
)

// resolveCreated returns the ID of a table that a statement creates.
func (r *resolver) resolveCreated(t *syntax.Table, isTemporary bool) int32 {
	id := r.internTableRef(t)
	switch isAlwaysTemporary := strings.HasPrefix(r.tables[id].Name, "#") || isTableVariable(r.tables[id]); {
	case isAlwaysTemporary || r.infos[id].connected != nil:
		r.tables[id].Temporary = r.tables[id].Temporary || isTemporary
	case isTemporary:
		id = r.temporaryNamed(id)
		r.noteShortName(id, len(t.Name.Parts) == 1)
	case r.tables[id].Temporary && !r.dryRun:
		id = r.hiddenBy(id)
	}
	r.infos[id].wasLasting = r.infos[id].wasLasting || !r.tables[id].Temporary
	r.noteReference(t, id)
	return id
}

// noteShortName records whether a temporary table has been named without a schema.
func (r *resolver) noteShortName(id int32, isShort bool) {
	r.infos[id].hasShortName = isShort
	if isShort {
		if r.temporaries == nil {
			r.temporaries = map[string]int32{}
		}
		r.temporaries[strings.ToLower(r.tables[id].Name)] = id
	}
}

// temporaryFromBefore returns the temporary table that a reference means, if a USE has followed its creation.
func (r *resolver) temporaryFromBefore(t *syntax.Table) (id int32, ok bool) {
	if len(r.temporaries) == 0 || len(t.Name.Parts) != 1 || r.current == nil {
		return 0, false
	}
	id, ok = r.temporaries[strings.ToLower(t.Name.Parts[0].Text)]
	if !ok || !r.rules.separateTemporaries || r.tables[id].Database == r.currentDatabase {
		return 0, false
	}
	body := r.current.Tree.Body
	createsLasting := creates(body, t) && !r.createsTemporary(body, t)
	return id, r.isLiveTemporary(id) && !r.isBeingCreated(id) && !createsLasting
}

// temporaryNamed returns the ID of a temporary table with the name of a table. It is another one if the script has used
// that as a lasting table.
func (r *resolver) temporaryNamed(id int32) int32 {
	t := r.tables[id]
	key := string(r.keyOf(t.Parts, r.quotedParts(id)))
	o := r.holder(id)
	isCreated := o != nil && o.isAlwaysCreated
	isInUse := isCreated || r.infos[id].isSurelyRead
	if r.isGone(id) {
		isInUse = r.infos[id].wasLasting
	}
	switch named, ok := r.byName[key]; {
	case ok && r.infos[named].hides == id:
		id = named
	case !t.Temporary && isInUse && !r.dryRun:
		lasting := id
		delete(r.byName, key)
		id = r.internTable(t.Parts, r.quotedParts(lasting), BaseTable)
		r.infos[id].hides = lasting
	}
	if !r.isLiveTemporary(id) {
		r.infos[id].createdIn = r.current
	}
	r.tables[id].Temporary = true
	return id
}

func (r *resolver) isLiveTemporary(id int32) bool {
	return r.tables[id].Temporary && !r.isGone(id) && !r.infos[id].isUndone
}

// isBeingCreated reports whether the current statement creates a temporary table, so that its query can't read it.
func (r *resolver) isBeingCreated(id int32) bool {
	return r.current != nil && r.infos[id].createdIn == r.current
}

// hiddenBy returns the ID of the lasting table with the name of a temporary one.
func (r *resolver) hiddenBy(id int32) int32 {
	if r.infos[id].hides == 0 {
		parts, quoted := r.tables[id].Parts, r.quotedParts(id)
		key := string(r.keyOf(parts, quoted))
		delete(r.byName, key)
		lasting := r.internTable(parts, quoted, BaseTable)
		r.byName[key], r.infos[id].hides = id, lasting
	}
	r.saveForRollback(r.infos[id].hides)
	return r.infos[id].hides
}

// visibleTable returns the table that a reference means, given the ID of its complete name.
func (r *resolver) visibleTable(t *syntax.Table, id int32) int32 {
	if !r.tables[id].Temporary {
		return id
	}
	hasEnded := r.infos[id].hides != 0 && !r.isLiveTemporary(id)
	isInSchema := len(t.Name.Parts) > 1 && r.rules.separateTemporaries && r.infos[id].hasShortName
	if hasEnded || isInSchema || r.isBeingCreated(id) {
		return r.hiddenBy(id)
	}
	return id
}

// forgetTemporaries ends the temporary tables of a session.
func (r *resolver) forgetTemporaries() {
	clear(r.temporaries)
	for key, id := range r.byName {
		if hidden := r.infos[id].hides; hidden != 0 {
			r.byName[key] = hidden
		} else if r.tables[id].Temporary {
			delete(r.byName, key)
		}
	}
}
