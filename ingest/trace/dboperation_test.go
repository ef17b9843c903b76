package trace

import (
	"strings"
	"testing"
)

func TestDirections(t *testing.T) {
	for want, names := range map[direction]string{
		writing: "INSERT,BATCH INSERT,BATCH UPDATE,patch_item,upsert_item,bulkWrite,bulk,index," +
			"update_by_query,BatchWriteItem," +
			"TransactWriteItems,PutItem,checkAndMutate,JSON.ARRAPPEND,TS.ADD,GEOADD,MULTI HSET,set_many",
		reading: "SELECT,BATCH SELECT,read_item,query_change_feed,find,getMore,msearch,esql.query," +
			"async_search.submit,BatchGetItem,Scan,HGETALL,GEODIST,EVAL_RO,FT.SEARCH",
		readingAndWriting: "findAndModify,findOneAndUpdate,EVALSHA",
		movesNothing:      "createIndexes,create_trigger,DescribeTable,indices.create,cat.aliases,CREATE TABLE",
		unclear:           "BATCH,execute_batch,EXECUTE,reindex,COPY,indices.clone,indices.split,frobnicate,",
	} {
		for name := range strings.SplitSeq(names, ",") {
			if got := directionOf(name); got != want {
				t.Errorf("%q: got %d, want %d", name, got, want)
			}
		}
	}
}
