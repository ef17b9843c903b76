// Package columntype tells whether two spellings are the same type of a column. A migration says int, and the database's catalog
// integer. It also finds the fields that a nested type declares.
package columntype

import (
	"regexp"
	"strings"
)

// synonyms returns the first name of each list by the others, which commas separate.
func synonyms(lists ...string) map[string]string {
	m := map[string]string{}
	for _, list := range lists {
		names := strings.Split(list, ", ")
		for _, name := range names[1:] {
			m[name] = names[0]
		}
	}
	return m
}

// standard has the synonyms that hold wherever both names exist.
var standard = synonyms(
	"int, integer", "boolean, bool", "decimal, numeric, dec", "double, double precision", "char, character",
	"varchar, character varying, char varying", "timestamp, timestamp without time zone", "timestamptz, timestamp with time zone",
	"time, time without time zone", "timetz, time with time zone",
)

var (
	postgres = synonyms(
		"smallint, int2, smallserial, serial2", "int, int4, serial, serial4", "bigint, int8, bigserial, serial8", "real, float4",
		"double, float8, float", "char, bpchar", "varbit, bit varying",
	)
	spark = synonyms("tinyint, byte", "smallint, short", "bigint, long", "float, real")
)

// byPlatform has further ones, by the scheme of a namespace. They apply after the standard ones.
var byPlatform = map[string]map[string]string{
	"postgres": postgres, "redshift": postgres, "hive": spark, "glue": spark, "unitycatalog": spark,
	"mysql":  synonyms("tinyint, boolean", "decimal, fixed", "double, real"),
	"mssql":  synonyms("float, double"),
	"oracle": synonyms("varchar2, varchar", "number, decimal, int, smallint"),
	"snowflake": synonyms(
		"number, decimal, int, bigint, smallint, tinyint, byteint", "float, float4, float8, double, real", "varchar, string, text, char",
		"binary, varbinary", "timestamp_ntz, timestampntz, datetime, timestamp", "timestamp_tz, timestamptz",
	),
	"bigquery": synonyms("int64, int, smallint, bigint, tinyint, byteint", "float64, float", "struct, record", "bignumeric, bigdecimal"),
}

var (
	// name matches the name of a type, with the words that may continue it.
	name = regexp.MustCompile(`\b(?:double precision|(?:character|char|bit) varying|(?:timestamp|time) with(?:out)? time zone|[a-z]\w*)\b`)
	// zoneAfterSize matches where the precision of a time stands in the middle of its name.
	zoneAfterSize = regexp.MustCompile(`( ?\(\d+\)) ?(with(?:out)? time zone)`)
	size          = regexp.MustCompile(`\([\d,]+\)`)
	// spacing matches spaces that separate no words.
	spacing = regexp.MustCompile(` ?([^\w ]) ?`)
)

// Canonical returns one spelling for all that a type has on a platform, which is the scheme of a namespace.
func Canonical(platform, typ string) string {
	typ = strings.Join(strings.Fields(strings.ToLower(typ)), " ")
	if element, ok := strings.CutPrefix(typ, "_"); ok && platform == "postgres" {
		typ = element + "[]"
	}
	typ = name.ReplaceAllStringFunc(zoneAfterSize.ReplaceAllString(typ, " $2$1"), func(n string) string {
		for _, names := range [...]map[string]string{standard, byPlatform[platform]} {
			if first, ok := names[n]; ok {
				n = first
			}
		}
		return n
	})
	return strings.ReplaceAll(spacing.ReplaceAllString(typ, "$1"), ",0)", ")")
}

// Differ reports whether two spellings are known to be different types. An empty one is not known, and neither is a size that only one
// of them has: many sources leave it out.
func Differ(platform, a, b string) bool {
	if a == "" || b == "" || a == b {
		return false
	}
	a, b = Canonical(platform, a), Canonical(platform, b)
	return a != b && a != size.ReplaceAllString(b, "") && b != size.ReplaceAllString(a, "")
}
