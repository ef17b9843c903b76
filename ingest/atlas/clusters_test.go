package atlas

import (
	"slices"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/ingest/naming"
)

var clusters = Clusters{{"p", "hive://ms:9083"}, {"p", "kafka://b:9092"}, {"p", "hdfs://nn:8020"}, {"erp", "postgres://db:5432"}}

func TestDataStoreNames(t *testing.T) {
	for entity, want := range map[string]string{
		"hive_table db.t@p":                                    "hive://ms:9083 db.t",
		"hive_column db.t.c@other":                             "hive://other db.t#c",
		"spark_table app.db.t":                                 "atlas://spark_table app.db.t",
		"kafka_topic orders@p":                                 "kafka://b:9092 orders",
		"hbase_table ns:t@p":                                   "hbase://p ns:t",
		"trino_column cat.s.t.c@p":                             "trino://p:8080 cat.s.t#c",
		"rdbms_column shop.public.t.c@erp":                     "postgres://db:5432 shop.public.t#c",
		"hdfs_path /in/day=1@p":                                "hdfs://nn:8020 /in",
		"hdfs_path file:/tmp/x":                                "file /tmp/x",
		"aws_s3_v2_directory s3a://lake/in/@p":                 "s3://lake in",
		"adls_gen2_directory abfs://c@a.dfs.net/in@p":          "abfss://c@a.dfs.net in",
		"ozone_key ofs://om/volume/bucket/k@p":                 "ofs://om /volume/bucket/k",
		sqoopStoreType + " x --url jdbc:mysql://h/d --table t": "mysql://h:3306 d.t",
	} {
		typeName, qualifiedName, _ := strings.Cut(entity, " ")
		if got := naming.Canonical(clusters.DataStore(typeName, qualifiedName)).String(); got != want {
			t.Errorf("%s is %s, want %s", entity, got, want)
		}
	}
}

func TestEveryNodeIsFoundByItsQualifiedName(t *testing.T) {
	for _, namespace := range []string{
		"hive://ms:9083", "hive://p", "hive://other", "kafka://b:9092", "kafka://a:9092,b:9092", "kafka://c:9092", "postgres://db:5432",
		"mysql://db:3306", "trino://t:8080", "hdfs://nn:8020", "hdfs://n2:8020", "abfss://c@a", "bigquery", "service://web", "atlas://feed",
	} {
		for _, n := range []graph.Name{
			{Kind: graph.DataStoreKind, Name: "a.b.c"}, {Kind: graph.DataStoreKind, Name: "/a@b"}, {Kind: graph.ProcessKind, Name: "a -> b"},
			{Kind: graph.DataStoreKind, Name: "db.t", Column: "address.city"},
		} {
			n.Namespace = namespace
			n = naming.Canonical(n)
			typeName, qualifiedName := clusters.Entity(n, "SPARK")
			if !slices.ContainsFunc(clusters.Names(typeName, qualifiedName), func(m graph.Name) bool { return naming.Canonical(m) == n }) {
				t.Errorf("%s is not found as %s %s", n, typeName, qualifiedName)
			}
		}
	}
}
