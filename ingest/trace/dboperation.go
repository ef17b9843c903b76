package trace

import (
	"regexp"
	"slices"
	"strings"
)

// A direction is what an operation of a database does with the data of its table, collection or key.
type direction uint8

const (
	unclear direction = iota // the operation is in none of the lists below
	movesNothing
	reading
	writing
	readingAndWriting
)

// operationPrefixes has the beginnings of the names of operations, in upper case and without separators. The first
// match counts. The names are those of SQL, MongoDB, Elasticsearch, Cosmos DB, DynamoDB, HBase, Redis and Memcached.
var operationPrefixes = []struct {
	direction direction
	prefixes  []string
}{
	{unclear, strings.Fields(`EXECUTE REINDEX MAPREDUCE`)},
	{movesNothing, strings.Fields(`ABORT ALTER ANALYZE BEGIN CLEARSCROLL CLOSE COLLMOD COLLSTATS COMMIT CONNECT
		DESCRIBE DROP ENDSESSIONS ENSUREINDEX EXPLAIN FIELDCAPS HELLO INFO ISMASTER KILLCURSORS LIST PING PREPARE
		ROLLBACK SAVEPOINT SHOW VACUUM`)},
	{readingAndWriting, strings.Fields(`FINDANDMODIFY FINDONEAND FINDBYIDAND GETSET EVAL FCALL BITFIELD`)},
	{writing, strings.Fields(`ADD APPEND BULK CAS CHECKAND CREATE DECR DEL INCR INDEX INSERT MERGE MUTATE PATCH PREPEND
		PUT REMOVE REPLACE SAVE SET TRUNCATE UPDATE UPSERT WRITE
		ARRAPPEND ARRINSERT ARRTRIM GEOADD HDEL HINCR HMSET HSET LINSERT LPUSH LREM LSET LTRIM MADD MSET NUMINCRBY
		PFADD PSETEX PUBLISH RESTORE RPUSH SADD SPUBLISH SREM STRAPPEND UNLINK XADD XDEL XTRIM ZADD ZINCR ZREM`)},
	{reading, strings.Fields(`AGGREGATE ASYNCSEARCH COUNT DISTINCT ESTIMATED EXISTS FETCH FIND FIRST GET KNNSEARCH
		LOOKUP MGET MSEARCH OPENPOINTINTIME PLUCK QUERY READ SCAN SCROLL SEARCH SELECT TERM WATCH
		BITCOUNT BITPOS BLMPOP BLPOP BRPOP BZ DUMP GAT GEO HEXISTS HGET HKEYS HLEN HMGET HRANDFIELD HSCAN HSTRLEN HVALS
		LCS LINDEX LLEN LMPOP LPOP LPOS LRANGE MEXISTS MRANGE PFCOUNT PSUBSCRIBE RANGE RPOP SCARD SDIFF SINTER SISMEMBER
		SMEMBERS SMISMEMBER SORT SPOP SRANDMEMBER SSCAN SSUBSCRIBE STRLEN SUBSCRIBE SUNION XAUTOCLAIM XCLAIM XLEN
		XPENDING XRANGE XREAD XREVRANGE ZCARD ZCOUNT ZDIFF ZINTER ZLEXCOUNT ZMPOP ZMSCORE ZPOP ZRAN ZREVRAN ZSCAN
		ZSCORE ZUNION`)},
}

// administrativeAPIs are the groups of Elasticsearch's operations that neither return nor store documents.
var administrativeAPIs = wordSet(`CAT CLUSTER ILM INDICES INGEST LICENSE NODES SECURITY SNAPSHOT TASKS`)

// copyingAPIs are the exceptions in those groups: they fill an index with existing documents.
var copyingAPIs = wordSet(`INDICES.CLONE INDICES.DOWNSAMPLE INDICES.SHRINK INDICES.SPLIT SNAPSHOT.RESTORE`)

// definition matches the operations whose object is no data, such as createIndexes or read_all_triggers.
var definition = regexp.MustCompile(`^(CREATE|DELETE|GET|PUT|QUERY|READ|READALL|REPLACE|UPDATE|UPSERT)` +
	`(BACKUP|CLIENTENCRYPTIONKEY|COLLECTION|CONFLICT|CONTAINER|CONTINUOUSBACKUPS|DATABASE|GLOBALTABLE|INDEX|` +
	`PERMISSION|RESOURCEPOLICY|SCRIPT|SEARCHINDEX|STOREDPROCEDURE|TABLE|TIMETOLIVE|TRIGGER|USER|VIEW)`)

var withoutSeparators = strings.NewReplacer("_", "", " ", "", "-", "")

// directionOf returns what an operation such as "BATCH INSERT", "patch_item" or "JSON.SET" does.
func directionOf(operation string) direction {
	name := withoutSeparators.Replace(strings.ToUpper(operation))
	if copyingAPIs[name] {
		return unclear
	}
	if group, member, ok := strings.Cut(name, "."); administrativeAPIs[group] || definition.MatchString(name) {
		return movesNothing
	} else if ok && group != "ASYNCSEARCH" {
		name = member
	}
	if strings.HasSuffix(strings.ToUpper(operation), "_RO") { // Redis has such variants of EVAL, SORT and others
		return reading
	}

	// A batch does what its members do. Without a member's name it is mixed, but bulk operations always write.
	for _, batch := range [...]string{"BATCH", "TRANSACT", "MULTI", "PIPELINE", "BULK"} {
		if member, ok := strings.CutPrefix(name, batch); ok && member != "" {
			name = member
		}
	}
	for _, list := range operationPrefixes {
		if slices.ContainsFunc(list.prefixes, func(p string) bool { return strings.HasPrefix(name, p) }) {
			return list.direction
		}
	}
	return unclear
}

// direction returns what the span of a database client does, by the name of its operation or else its own.
func (a *attributes) direction() direction {
	if a.dbOperation != "" {
		return directionOf(a.dbOperation)
	}
	if a.rpcMethod != "" {
		return directionOf(a.rpcMethod[strings.LastIndexByte(a.rpcMethod, '/')+1:])
	}
	isSeparator := func(r rune) bool { return r == ' ' || r == '.' || r == ':' }
	// Clients call any statement a query.
	names := strings.FieldsFunc(a.collection+" "+a.database+" "+a.dbSystem+" query", isSeparator)
	for word := range strings.FieldsFuncSeq(a.spanName, isSeparator) {
		isName := slices.ContainsFunc(names, func(name string) bool { return strings.EqualFold(name, word) })
		if d := directionOf(word); d != unclear && !isName {
			return d
		}
	}
	return unclear
}

// appendAccesses adds the accesses of an operation to a data store. One that is unclear counts as a read, with a doubt.
func (d direction) appendAccesses(list []access, a access) []access {
	write := a
	write.store.Writes, a.unclear = true, d == unclear
	if d != writing && d != movesNothing && !slices.Contains(list, a) {
		list = append(list, a)
	}
	if (d == writing || d == readingAndWriting) && !slices.Contains(list, write) {
		list = append(list, write)
	}
	return list
}
