package main

import (
	"context"
	"fmt"
	"strings"
)

// The size of the repository that programs scans. One file in dataShare moves data.
const (
	programFiles, dataShare = 5000, 10
	programColumns          = 20
)

// programs measures a scan of a repository of Python, from its start until it can be queried.
func (r *suite) programs(ctx context.Context) error {
	folder := r.path("programs")
	binary, err := r.program(ctx)
	if err != nil {
		return err
	}
	if err := writePrograms(folder); err != nil {
		return err
	}
	var times, peaks []float64
	for range r.Runs {
		took, peak, err := r.scanOnce(ctx, binary, folder)
		if err != nil {
			return err
		}
		times, peaks = append(times, took.Seconds()), append(peaks, peak)
	}
	r.check(median(peaks) <= 1024, "1 GiB", "%d files of Python: %s s, %s MiB",
		programFiles, spread(times, "%.2f"), spread(peaks, "%.0f"))
	return nil
}

const (
	// serviceFunction is repeated in each module of the application, which makes that about 7 kB.
	serviceFunction = `

def handle_%[1]d(request, limit=10):
    """Returns the answer to a request."""
    items = [item for item in request.items if item.kind == "kind_%[1]d"]
    if len(items) > limit:
        raise ValueError(f"too many items: {len(items)}")
    try:
        return {"total": sum(item.price for item in items), "next": other.handle_0(request)}
    except KeyError as error:
        logging.warning("no price: %%s", error)
`
	storeModule = `import os
import psycopg2

SCHEMA = os.getenv("SCHEMA", "dw")

def save(df, table):
    df.write.mode("overwrite").saveAsTable(f"{SCHEMA}.{table}")

def run(sql):
    with psycopg2.connect(host="db", dbname="dw") as connection:
        connection.cursor().execute(sql)
`
	frameJob = `from pyspark.sql import SparkSession, functions as F
from lib.store import SCHEMA, save

COLUMNS = [f"c{i}" for i in range(1, %[2]d)]

def main():
    spark = SparkSession.builder.getOrCreate()
    a, b = spark.table(f"{SCHEMA}.source"), spark.table(f"{SCHEMA}.source").alias("b")
    df = a.alias("a").join(b, "c0").select("c0", *[F.coalesce(F.col(f"a.{c}"), F.col(f"b.{c}")).alias(c) for c in COLUMNS])
    for c in COLUMNS[:5]:
        df = df.withColumn(c, F.trim(c))
    if spark.conf.get("recent") == "yes":
        df = df.where("c1 > 0")
    save(df, "frame_%[1]d")

if __name__ == "__main__":
    main()
`
	clientJob = `from lib import store

COLUMNS = ", ".join(f"c{i}" for i in range(%[2]d))
store.run(f"insert into mart.client_%[1]d ({COLUMNS}) select {COLUMNS} from raw.source_%[1]d")
`
	dagJob = `from airflow import DAG
from airflow.providers.postgres.operators.postgres import PostgresOperator

with DAG("dag_%[1]d", schedule="@daily"):
    tasks = [
        PostgresOperator(task_id=f"step_{i}", sql="insert into mart.dag_%[1]d_{{ params.i }} (c0) select c0 + %[2]d from raw.source_%[1]d", params={"i": i})
        for i in range(3)
    ]
    tasks[0] >> tasks[1:]
`
)

// writePrograms writes an application whose modules import each other, and jobs of Spark, of a client and of Airflow. One module
// in ten of the application imports the jobs' library, and so is evaluated although it moves no data.
func writePrograms(folder string) error {
	var columns []string
	for c := range programColumns {
		columns = append(columns, fmt.Sprintf("c%d string", c))
	}
	files := map[string]string{"lib/store.py": storeModule, "tables.sql": "create table dw.source (" + strings.Join(columns, ", ") + ") using parquet;"}
	for i := range programFiles {
		if i%dataShare == 0 {
			files[fmt.Sprintf("jobs/job_%d.py", i)] = fmt.Sprintf([]string{frameJob, clientJob, dagJob}[i/dataShare%3], i, programColumns)
			continue
		}
		module := fmt.Sprintf("import logging\nfrom app import module_%d as other\n", (i+dataShare)%programFiles)
		if i%dataShare == 1 {
			module += "from lib import store\n"
		}
		for f := range 16 {
			module += fmt.Sprintf(serviceFunction, f)
		}
		files[fmt.Sprintf("app/module_%d.py", i)] = module
	}
	return writeFiles(folder, files)
}
