package syntax

import "strings"

// A class is a set of roles that a word plays in the grammar.
type class uint16

const (
	// notAliasWord words cannot be an alias without AS.
	notAliasWord class = 1 << iota
	// notExprWord words cannot start an expression, unless a dot or a
	// parenthesis follows.
	notExprWord
	// clauseWord words start a clause. After an error, parsing continues at the
	// next one.
	clauseWord
	// infixWord words are binary operators.
	infixWord
	// joinWord words may come before JOIN.
	joinWord
	// statementWord words start a statement.
	statementWord
	// keywordExprWord words start an expression with a syntax of its own, such
	// as CASE.
	keywordExprWord
	// setOpWord words are set operators.
	setOpWord
	// unreservedWord words can be names in the dialect, despite their other classes.
	unreservedWord
)

// wordLists has the words of each class, for all dialects.
var wordLists = []struct {
	class class
	words string
}{
	{notAliasWord, `
		FROM WHERE GROUP HAVING ORDER LIMIT OFFSET FETCH UNION INTERSECT EXCEPT MINUS JOIN INNER LEFT RIGHT FULL CROSS
		NATURAL ON USING WINDOW QUALIFY SELECT SET RETURNING INTO WHEN THEN ELSE END AND OR NOT IN IS LIKE BETWEEN AS
		CASE WITH FOR CLUSTER DISTRIBUTE SORT PIVOT UNPIVOT MATCH_RECOGNIZE TABLESAMPLE LATERAL VALUES DO LOOP
		STRAIGHT_JOIN PARTITION INSERT DIV RLIKE REGEXP ILIKE COLLATE ESCAPE CONNECT START WHILE UNTIL ASOF ANTI SEMI
		GLOBAL OUTER DESC ASC XOR MATCH_CONDITION FORCE USE IGNORE ALL ANY EXISTS HINT MODEL OVERWRITE ROWS`},
	{notExprWord, `
		FROM WHERE GROUP HAVING ORDER LIMIT UNION INTERSECT EXCEPT ON JOIN INNER THEN WHEN ELSE END AND OR AS USING
		INTO IN IS LIKE BETWEEN FETCH QUALIFY RETURNING`},
	{clauseWord, `
		FROM WHERE GROUP HAVING ORDER LIMIT OFFSET FETCH UNION INTERSECT EXCEPT MINUS WINDOW QUALIFY SELECT RETURNING
		CLUSTER DISTRIBUTE SORT JOIN LEFT RIGHT INNER FULL CROSS LATERAL INSERT SET VALUES WHEN PREWHERE CONNECT ON`},
	{infixWord, `
		AND OR XOR DIV MOD IS IN LIKE ILIKE RLIKE REGEXP SIMILAR BETWEEN NOT GLOB MATCH MEMBER OVERLAPS COLLATE AT
		ISNULL NOTNULL MATCH_ANY MATCH_ALL MATCH_PHRASE MATCH_PHRASE_PREFIX MATCH_REGEXP MATCH_PHRASE_EDGE OPERATOR
		SOUNDS GLOBAL ESCAPE SUBMULTISET MULTISET REGEXP_LIKE LIKE_REGEX CONTAINS EQ NE GT LT GE LE`},
	{joinWord, `
		JOIN INNER LEFT RIGHT FULL CROSS NATURAL OUTER SEMI ANTI ASOF GLOBAL ANY ALL HASH LOOP MERGE REMOTE POSITIONAL
		STRAIGHT_JOIN ARRAY LOCAL PASTE DIRECTED`},
	{setOpWord, `UNION INTERSECT EXCEPT MINUS`},
	{keywordExprWord, `
		CASE CAST TRY_CAST SAFE_CAST CONVERT TRY_CONVERT EXTRACT INTERVAL DATE TIMESTAMP TIME DATETIME TIMESTAMPTZ
		TIMESTAMP_NTZ TIMESTAMP_LTZ EXISTS NOT NULL TRUE FALSE ARRAY MAP STRUCT ROW POSITION SUBSTRING SUBSTR TRIM
		OVERLAY ANY ALL SOME PRIOR CONNECT_BY_ROOT BINARY NEXT PREVIOUS UNIQUE CURSOR MULTISET TABLE DEFAULT MATCH
		COLUMNS DISTINCT LAMBDA JSON_OBJECT JSON_ARRAY JSON_OBJECTAGG JSON_ARRAYAGG XMLELEMENT XMLFOREST XMLAGG SELECT
		WITH UNKNOWN TRY REINTERPRET NUMERIC DECIMAL BIGNUMERIC JSON BYTES DOUBLE BIGINT INTEGER INT CHAR VARCHAR
		BOOLEAN REAL FLOAT TEXT UUID ROWS TUPLE RANGE RUNNING CURRENT NEXTVAL PREVVAL FINAL PERIOD BIGDECIMAL
		BYTEA INET JSONB XML`},
	{statementWord, `
		SELECT INSERT UPDATE DELETE MERGE CREATE ALTER DROP TRUNCATE WITH FROM USE SET EXPLAIN BEGIN DECLARE GRANT
		REVOKE SHOW DESCRIBE DESC ANALYZE COMMIT ROLLBACK CALL EXEC EXECUTE COPY LOAD UNLOAD EXPORT IMPORT REPLACE
		UPSERT RENAME CACHE UNCACHE REFRESH MSCK ADD IF WHILE LOOP FOR RETURN PRINT GO END VALUES TABLE VACUUM LOCK
		UNLOCK KILL COMMENT FETCH OPEN CLOSE RAISE OPTIMIZE EXCHANGE START STOP SAVEPOINT RELEASE PREPARE DEALLOCATE
		LET REPEAT CASE LEAVE ITERATE`},
	{0, `
		BY TO IF TABLE VIEW TEMPORARY TEMP EXTERNAL MATERIALIZED FUNCTION PROCEDURE TRIGGER SCHEMA DATABASE INDEX
		ROLLUP CUBE SETS GROUPING OVER WITHIN FILTER NULLS FIRST LAST RESPECT COMMENT PRIMARY KEY CONSTRAINT FOREIGN
		REFERENCES CHECK PARTITIONED CLUSTERED SORTED STORED FORMAT SERDE LOCATION TBLPROPERTIES PROPERTIES OPTIONS
		ENGINE DISTRIBUTED BUCKETS TTL SETTINGS SAMPLE PREWHERE QUALIFY DATABASES RECURSIVE ORDINALITY UNNEST TABLE
		VERSION SYSTEM_TIME SYSTEM BERNOULLI APPLY NO DATA WATERMARK GENERATED ALWAYS IDENTITY VIRTUAL METADATA BODY
		PACKAGE TYPE SEQUENCE LANGUAGE RETURNS PURGE CASCADE RESTRICT COLUMN COLUMNS MODIFY CHANGE RENAME ADD SWAP
		PARTITIONS AFTER BEFORE OF FINAL CURRENT_DATE CURRENT_TIMESTAMP COUNT SUM MIN MAX AVG COALESCE ROW_NUMBER
		CONCAT IFNULL NVL LOWER UPPER ABS ROUND SEPARATOR GROUP_CONCAT LISTAGG ITERATE STEP CATALOG REDUCE LOG OPTION
		BREAK CONTINUE GOTO THROW RAISERROR WAITFOR DBCC RECONFIGURE`},
}

// A vocab is a hash table of keywords that ignores case. A word is identified
// by its index in words, 0 if it is unknown.
type vocab struct {
	words   []string
	classes []class
	slots   []uint16
}

var vocabulary = newVocab()

func newVocab() *vocab {
	v := &vocab{words: []string{""}, classes: []class{0}, slots: make([]uint16, 2048)}
	for _, list := range wordLists {
		for _, w := range strings.Fields(list.words) {
			id := v.find(w)
			if id == 0 {
				id = uint16(len(v.words))
				v.words = append(v.words, w)
				v.classes = append(v.classes, 0)
				h := wordHash(w)
				for v.slots[h%2048] != 0 {
					h++
				}
				v.slots[h%2048] = id
			}
			v.classes[id] |= list.class
		}
	}
	return v
}

// wordHash returns a hash (FNV-1a) that ignores case.
func wordHash(w string) uint32 {
	h := uint32(2166136261)
	for i := range len(w) {
		c := w[i]
		if c >= 'a' && c <= 'z' {
			c -= 0x20
		}
		h = (h ^ uint32(c)) * 16777619
	}
	return h ^ h>>15
}

// find returns the index of a word, or 0.
func (v *vocab) find(w string) uint16 {
	if len(w) > 24 {
		return 0
	}
	for h := wordHash(w); ; h++ {
		id := v.slots[h%2048]
		if id == 0 || equalFold(w, v.words[id]) {
			return id
		}
	}
}

// equalFold reports whether w equals upper, ignoring the case of w.
func equalFold(w, upper string) bool {
	if len(w) != len(upper) {
		return false
	}
	for i := range len(w) {
		c := w[i]
		if c >= 'a' && c <= 'z' {
			c -= 0x20
		}
		if c != upper[i] {
			return false
		}
	}
	return true
}
