package scan

import (
	"slices"
	"testing"

	"headwater/internal/mention"
)

func TestEachTableHasTheProblemThatIsNearestToIt(t *testing.T) {
	l, err := Folder(t.Context(), writeFiles(t, map[string]string{"job.py": `import requests
from pyspark.sql import SparkSession
spark = SparkSession.builder.getOrCreate()
spark.createDataFrame(requests.get("https://example.org").json()).write.saveAsTable("raw.rates")
wide = spark.table("raw.sales").groupBy("pier").pivot("ship").sum("fare")
spark.table("raw.ships").rdd.map(str).toDF().write.saveAsTable("mart.ships")
wide.write.saveAsTable("mart.wide")
`}), Options{})
	if err != nil {
		t.Fatal(err)
	}
	for table, want := range map[string]int{"raw.rates": 4, "mart.wide": 5, "mart.ships": 6} {
		isWritten := func(m mention.Table) bool { return m.Use == mention.Writes && m.Matches(mention.Named(table, 0)) }
		var lines []int
		for _, u := range l.Unread {
			if slices.ContainsFunc(u.Mentions.Tables, isWritten) {
				lines = append(lines, u.Line)
			}
		}
		if !slices.Equal(slices.Compact(lines), []int{want}) {
			t.Errorf("%s has the problems in lines %d, want %d", table, lines, want)
		}
	}
}
