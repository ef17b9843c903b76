package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"strings"
	"time"
)

// The sizes of the folders that scan compares, and the shape of their warehouse.
const (
	fewScripts, manyScripts = 1000, 10_000
	scanLayers, scanColumns = 8, 20
)

// scan measures the command from its start until a folder can be queried.
func (r *suite) scan(ctx context.Context) error {
	binary, err := r.program(ctx)
	if err != nil {
		return err
	}
	seconds := map[int]float64{}
	for _, scripts := range []int{fewScripts, manyScripts} {
		folder := r.path(fmt.Sprint("scripts-", scripts))
		if err := writeScripts(folder, scripts); err != nil {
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
		seconds[scripts] = median(times)
		text := fmt.Sprintf("%d scripts: %s s, %s MiB", scripts, spread(times, "%.2f"), spread(peaks, "%.0f"))
		if factor := seconds[scripts] / seconds[fewScripts]; scripts == fewScripts {
			r.check(median(peaks) <= 500, "500 MiB", "%s", text)
		} else {
			r.check(factor <= 12, "12 times", "%s: %.1f times as long", text, factor)
		}
	}
	return nil
}

// scanOnce returns how long a scan takes, and its peak memory in MiB. That is 0 on other systems than Linux.
func (r *suite) scanOnce(ctx context.Context, binary, folder string) (took time.Duration, peak float64, err error) {
	cmd := exec.CommandContext(ctx, binary, "scan", "--listen", "127.0.0.1:0", folder)
	cmd.Stderr = r.Log
	out, err := cmd.StdoutPipe()
	if err != nil {
		return 0, 0, err
	}
	began := time.Now()
	if err := cmd.Start(); err != nil {
		return 0, 0, err
	}
	defer func() { err = errors.Join(err, cmd.Process.Signal(os.Interrupt), cmd.Wait()) }()
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if line := lines.Text(); strings.Contains(line, "problems") || strings.Contains(line, "columns") && !strings.HasSuffix(line, "(100%)") {
			return 0, 0, errors.New("the scan is incomplete:" + line)
		} else if strings.HasPrefix(line, "The lineage is at") {
			return time.Since(began), peakOf(cmd.Process), nil
		}
	}
	return 0, 0, errors.New("the scan has ended without serving")
}

// writeScripts writes a warehouse of Hive with layers of tables. Each table joins two of the layer below. Every other job is a
// shell script, and the tables of a layer are declared in one file.
func writeScripts(folder string, scripts int) error {
	random, width := rand.New(rand.NewPCG(1, 1)), scripts/scanLayers
	files := map[string]string{}
	var definitions, values []string
	for c := range scanColumns {
		definitions = append(definitions, fmt.Sprintf("  c%d string comment 'column %d'", c, c))
		values = append(values, fmt.Sprintf([]string{"a.c%d", "coalesce(a.c%d, b.c%[1]d)", "if(b.c1 > 0, b.c%d, '')", "b.c%d"}[c%4], c))
	}
	for layer := range scanLayers + 1 {
		var ddl strings.Builder
		for i := range width {
			table := fmt.Sprintf("dw.l%d_t%d", layer, i)
			fmt.Fprintf(&ddl, "create table %s (\n%s\n) partitioned by (dt string) stored as orc;\n", table, strings.Join(definitions, ",\n"))
			if layer == 0 {
				continue
			}
			sql := fmt.Sprintf("insert overwrite table %s partition (dt='${day}')\nselect\n  %s\nfrom (select * from dw.l%d_t%d where dt = '${day}') a\n"+
				"left join dw.l%[3]d_t%[5]d b on a.c0 = b.c0 and b.dt = '${day}';\n", table, strings.Join(values, ",\n  "), layer-1, i, random.IntN(width))
			if name := fmt.Sprintf("jobs/l%d/t%d", layer, i); i%2 == 0 {
				files[name+".sql"] = sql
			} else {
				files[name+".sh"] = "#!/bin/bash\nday=${1:-$(date +%F)}\nsql=\"" + sql + "\"\nhive -e \"$sql\"\n"
			}
		}
		files[fmt.Sprintf("tables/l%d.sql", layer)] = ddl.String()
	}
	return writeFiles(folder, files)
}
