package scan

import (
	"strings"
	"testing"

	"headwater/ingest"
	"headwater/internal/mention"
)

func TestPathsThatMayBeInHDFS(t *testing.T) {
	const job = `
spark.table("raw.trips").write.parquet("/lake/f")
spark.sql("create table mart.fares using parquet location 'hdfs://nn:8020/lake/f'")`
	for setting, want := range map[string]bool{"": true, "spark.conf.set('fs.defaultFS', 'hdfs://nn:8020')": false} {
		l, err := Folder(t.Context(), writeFiles(t, map[string]string{"job.py": setting + job}), Options{})
		doubts := strings.Join(unreadAbout(&l, ingest.UnreadInPart, "mart.fares", mention.Writes), "; ")
		if err != nil || strings.Contains(doubts, "fs.defaultFS") != want {
			t.Errorf("%q: error %v, doubts %q", setting, err, doubts)
		}
	}
}
