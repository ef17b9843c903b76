package dbcatalog

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// readParents records which tables are partitions of others, or inherit from them.
func (d *postgresDatabase) readParents(ctx context.Context) error {
	var schema, name, parentSchema, parent string
	var isPartition bool
	return d.each(ctx, `
		SELECT n.nspname, c.relname, pn.nspname, p.relname, c.relispartition
		FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhrelid JOIN pg_namespace n ON n.oid = c.relnamespace
			JOIN pg_class p ON p.oid = i.inhparent JOIN pg_namespace pn ON pn.oid = p.relnamespace
		WHERE c.relkind::text = ANY($1) ORDER BY i.inhrelid, i.inhseqno`,
		[]string{"r", "p", "f"}, []any{&schema, &name, &parentSchema, &parent, &isPartition}, func() {
			d.addParent(d.name(d.database, schema, name), parentTable{d.name(d.database, parentSchema, parent), isPartition})
		})
}

// dependentsQuery lists the objects that depend on tables of the schemas $1 and are no tasks, or of whose tasks that is not the
// lineage, with the columns. Of views it has those in $2. Keys and indexes are left out, since they move no data. The query prints
// no definition, so it waits for no lock.
//
// A generated column depends on others through its default, and before PostgreSQL 15 by itself.
const dependentsQuery = `
	SELECT coalesce(CASE WHEN def.oid IS NULL THEN pg_describe_object(d.classid, d.objid, d.objsubid)
			ELSE pg_describe_object('pg_class'::regclass, def.adrelid, def.adnum) END, ''),
		d.classid::regclass::text, coalesce(r.ev_class, p.polrelid, c.oid), c.oid, n.nspname, c.relname, coalesce(a.attname, '')
	FROM pg_depend d JOIN pg_class c ON c.oid = d.refobjid JOIN pg_namespace n ON n.oid = c.relnamespace
		LEFT JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum = d.refobjsubid
		LEFT JOIN pg_rewrite r ON d.classid = 'pg_rewrite'::regclass AND r.oid = d.objid
		LEFT JOIN pg_policy p ON d.classid = 'pg_policy'::regclass AND p.oid = d.objid
		LEFT JOIN pg_attrdef def ON d.classid = 'pg_attrdef'::regclass AND def.oid = d.objid
	WHERE d.refclassid = 'pg_class'::regclass AND n.nspname = ANY($1) AND c.relkind IN ('r', 'p', 'f', 'v', 'm') AND CASE
		WHEN r.oid IS NOT NULL THEN d.deptype = 'n' AND (r.rulename <> '_RETURN' OR r.ev_class = ANY($2) AND r.ev_class <> c.oid)
		WHEN p.oid IS NOT NULL THEN d.deptype = 'n'
		WHEN c.relispartition OR d.refobjsubid = 0 THEN false
		WHEN def.oid IS NOT NULL THEN def.adnum <> d.refobjsubid
		WHEN d.classid = 'pg_class'::regclass THEN d.objid = c.oid AND d.objsubid > 0
		ELSE d.deptype = 'n' AND d.classid NOT IN ('pg_proc'::regclass, 'pg_constraint'::regclass) END`

// readDependents adds a dependent and an unread part for each object that PostgreSQL knows to use a table, and whose
// lineage is not read: rules, policies, generated columns, the conditions of triggers and publications, and views whose
// definition could not be printed.
func (d *postgresDatabase) readDependents(ctx context.Context) error {
	parts := map[string]*ingest.Unread{}
	var object, class, schema, name, column string
	var owner, table uint32
	rows, _ := d.tx.Query(ctx, dependentsQuery, d.schemas, d.unreadViews)
	_, err := pgx.ForEachRow(rows, []any{&object, &class, &owner, &table, &schema, &name, &column}, func() error {
		dependent := postgresDependent(class, object, owner == table)
		addDependent(d.relations[table], dependent, column)
		isRule := class == "pg_rewrite"
		u := parts[object]
		if u == nil {
			u = &ingest.Unread{Where: object + " in " + d.database, Extent: ingest.UnreadColumns}
			*u = u.Because(problem.DependentSkipped.New())
			parts[object] = u
		}

		// What uses only its own table adds no flow between tables. It is not known which of its other tables a rule writes.
		use := mention.Reads
		if owner != table {
			u.Extent = ""
		}
		if view := d.relations[owner]; isRule && view != nil && slices.Contains(d.unreadViews, owner) {
			u.Mentions.Add(mention.Named(view.Name, mention.Writes))
		} else if isRule && owner != table {
			use |= mention.Writes
		}
		if dependent.Kind == generatedKind {
			generated, _, _ := strings.Cut(dependent.Name, " of ")
			use, u.WrittenColumns = use|mention.Writes, []mention.Word{mention.Hash(generated)}
		}
		used := d.name(d.database, schema, name)
		u.Mentions.Add(mention.Named(used, use))
		for _, parent := range d.ancestorsOf(used) {
			u.Mentions.Add(mention.Named(parent.name, use))
		}
		u.Mentions.Columns = append(u.Mentions.Columns, mention.Hash(column))
		return nil
	})

	for _, object := range slices.Sorted(maps.Keys(parts)) {
		u := parts[object]
		u.Mentions.Columns = slices.Compact(slices.Sorted(slices.Values(u.Mentions.Columns)))
		if u.Mentions.Columns[0] == 0 { // it depends on a table as a whole
			u.Mentions.Columns = nil
		}
		d.unreadParts = append(d.unreadParts, *u)
	}
	return err
}

// postgresDependent returns the dependent for an object of a system catalog, as pg_describe_object calls it.
func postgresDependent(class, object string, isOwn bool) metadata.Dependent {
	d := metadata.Dependent{Kind: otherKind, Name: object, Own: isOwn}
	switch class {
	case "pg_policy":
		d.Kind, d.Name = policyKind, strings.TrimPrefix(object, "policy ")
	case "pg_attrdef", "pg_class":
		d.Kind, d.Name = generatedKind, strings.TrimPrefix(object, "column ")
	}
	return d
}

// readForeignKeys adds each foreign key to the table that it refers to. A key is dropped with its own columns, so it
// does not need those.
func (d *postgresDatabase) readForeignKeys(ctx context.Context) error {
	key := metadata.Dependent{Kind: foreignKeyKind}
	var table uint32
	var column string
	return d.each(ctx, `
		SELECT k.confrelid, a.attname, format('%s on table %s', k.conname, k.conrelid::regclass),
			k.conrelid = k.confrelid, pg_get_constraintdef(k.oid)
		FROM pg_constraint k JOIN pg_attribute a ON a.attrelid = k.confrelid AND a.attnum = ANY(k.confkey)
		WHERE k.contype::text = $1 AND k.conparentid = 0`,
		"f", []any{&table, &column, &key.Name, &key.Own, &key.Definition}, func() {
			addDependent(d.relations[table], key, column)
		})
}

// readUniqueKeys adds the primary keys and the unique and exclusion constraints. Their columns are all that they or
// their indexes depend on, such as those of INCLUDE.
func (d *postgresDatabase) readUniqueKeys(ctx context.Context) error {
	var table uint32
	var key metadata.UniqueKey
	return d.each(ctx, `
		SELECT k.conrelid, k.conname, array(
			SELECT a.attname::text FROM pg_attribute a WHERE a.attrelid = k.conrelid AND a.attnum > 0 AND a.attnum IN (
				SELECT e.refobjsubid FROM pg_depend e WHERE e.refobjid = k.conrelid AND (
					e.classid = 'pg_constraint'::regclass AND e.objid = k.oid
					OR e.classid = 'pg_class'::regclass AND e.objid = k.conindid))
			ORDER BY a.attnum)
		FROM pg_constraint k JOIN pg_namespace n ON n.oid = k.connamespace
		WHERE n.nspname = ANY($1) AND k.contype IN ('p', 'u', 'x') ORDER BY k.conname`,
		d.schemas, []any{&table, &key.Name, &key.Columns}, func() {
			if t := d.relations[table]; t != nil {
				t.UniqueKeys = append(t.UniqueKeys, metadata.UniqueKey{Name: key.Name, Columns: slices.Clone(key.Columns)})
			}
		})
}

// readPartitionKeys adds the keys of each partitioned table and of its partitions, whose columns can't be dropped.
func (d *postgresDatabase) readPartitionKeys(ctx context.Context) error {
	var table uint32
	var column string
	return d.each(ctx, `
		WITH RECURSIVE tree(oid, ancestor) AS (
			SELECT partrelid, partrelid FROM pg_partitioned_table
			UNION SELECT tree.oid, i.inhparent FROM tree JOIN pg_inherits i ON i.inhrelid = tree.ancestor)
		SELECT tree.ancestor, a.attname FROM tree
			JOIN pg_depend e ON e.classid = 'pg_class'::regclass AND e.objid = tree.oid AND e.refobjid = tree.oid
			JOIN pg_attribute a ON a.attrelid = e.objid AND a.attnum = e.objsubid
		WHERE e.refclassid = e.classid AND e.refobjsubid = 0 AND e.deptype::text = $1`,
		"i", []any{&table, &column}, func() {
			addKey(d.relations[table], partitionKey, column)
		})
}

// rowUsersQuery lists the routines that get rows of a table in a way that no lineage shows, with a text that has the
// columns: triggers with arguments, as tsvector_update_trigger has, or with transition tables, and functions with a
// parameter of the table's type.
const rowUsersQuery = `
	SELECT t.tgrelid, t.tgname::text, true, t.tgnargs > 0,
		CASE WHEN t.tgnargs > 0 THEN replace(encode(t.tgargs, 'escape'), '\000', ' ') ELSE p.prosrc END
	FROM pg_trigger t JOIN pg_proc p ON p.oid = t.tgfoid
	WHERE NOT t.tgisinternal AND t.tgenabled <> 'D' AND (t.tgnargs > 0 OR coalesce(t.tgnewtable, t.tgoldtable) <> '')
	UNION ALL
	SELECT c.oid, p.oid::regprocedure::text, false, false, p.prosrc
	FROM pg_proc p JOIN pg_namespace n ON n.oid = p.pronamespace JOIN pg_class c ON c.reltype = ANY(p.proargtypes)
	WHERE n.nspname = ANY($1)`

// readRowUsers adds these as dependents of the columns that their texts name.
func (d *postgresDatabase) readRowUsers(ctx context.Context) error {
	var table uint32
	var name, text string
	var isTrigger, isArguments bool
	return d.each(ctx, rowUsersQuery, d.schemas, []any{&table, &name, &isTrigger, &isArguments, &text}, func() {
		t := d.relations[table]
		if t == nil {
			return
		}
		user := metadata.Dependent{Kind: "FUNCTION", Name: "function " + name, Possible: !isArguments}
		if isTrigger {
			user.Kind, user.Name, user.Own = triggerKind, t.Name+"."+d.name(name), true
		}
		addDependent(t, user, "")
		for _, word := range identifier.FindAllString(text, -1) {
			addDependent(t, user, word)
		}
	})
}
