package columntype

import (
	"math/rand/v2"
	"strings"
	"testing"

	"headwater/graph"
)

func TestFieldsOfAllDialects(t *testing.T) {
	for typ, want := range map[string]string{
		"struct<a:decimal(9,2), b:array<struct<x:int>>>":   "c.a decimal(9,2); c.b array<struct<x:int>>; c.b.x int",
		"STRUCT<`a b`: INT NOT NULL COMMENT 'it''s, >'>":   "c.a b INT it's, >",
		`ARRAY<STRUCT<a INT64 OPTIONS(description="d")>>`:  "c.a INT64 d",
		`array(row("a" time(3) with time zone, day date))`: "c.a time(3) with time zone; c.day date",
		"ROW<a INT 'd'>":                   "c.a INT d",
		"STRUCT(a INT[])[]":                "c.a INT[]",
		"Nested(a Enum8('x' = 1), b Date)": "c.a Enum8('x' = 1); c.b Date",
		"OBJECT(a NUMBER)":                 "c.a NUMBER",
		"struct<1: a: optional int>":       "c.a optional int",
		"struct<first name:int,$ip:int>":   "c.first name int; c.$ip int",
		"struct<a:int, -- it's b\n b:int>": "c.a int; c.b int",
		"struct<a:int,cut…":                "c.a int",
		"row(int, double precision)":       "",
		"map<string,struct<a:int>>":        "",
		"varchar(10)":                      "",
	} {
		for _, text := range []string{typ, OneLine(typ)} {
			fields, err := Fields([]graph.Field{{Path: "c", Type: text}})
			var got []string
			for _, f := range fields {
				got = append(got, strings.TrimSpace(f.Path+" "+f.Type+" "+f.Description))
			}
			if strings.Join(got, "; ") != want || err != nil {
				t.Errorf("%s: got %q, %v; want %s", text, got, err, want)
			}
		}
	}
}

func TestTypesBeyondLimits(t *testing.T) {
	for typ, want := range map[string]string{
		strings.Repeat("array<", 1_000_000):                        "200 levels",
		"row(" + strings.Repeat("a b,", 200_000):                   "100,000 fields",
		strings.Repeat("row(a ", 100) + strings.Repeat("x", 1<<20): "16 MiB",
	} {
		if err := Check("c", typ); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want the limit of %s", err, want)
		}
	}
}

func TestBrokenTypesAreAccepted(t *testing.T) {
	random, parts := rand.New(rand.NewPCG(1, 2)), strings.Split("row(|struct<|>|)|,|:| |a|'|`|\\|--|/*|comment", "|")
	for range 5000 {
		typ := "row("
		for range random.IntN(12) {
			typ += parts[random.IntN(len(parts))]
		}
		if err := Check("c", typ); err != nil {
			t.Fatalf("%s: %v", typ, err)
		}
	}
}
