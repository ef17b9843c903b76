//go:build linux

package probetest

import (
	"strconv"
	"syscall"
	"testing"

	"headwater/internal/testkit/dbtest"
	"headwater/internal/testkit/servertest"
)

// BenchmarkProbe compares 10,000 requests with a million rows. Half of them are for a page with 50 rows.
func BenchmarkProbe(b *testing.B) {
	const rows, requests = 1_000_000, 10_000
	l := newLibrary(b, "postgres")
	dbtest.Execute(b, l.db, `insert into readers select n, 'user' || n, 'reader.' || n || '@example.com',
		initcap(translate(left(md5(n::text), 7), '0123456789', 'aeioulmnrs') || ' ' ||
			translate(right(md5(n::text), 9), '0123456789', 'aeioulmnrs')),
		n % 900 || ' ' || initcap(translate(left(md5((n % 5000)::text), 8), '0123456789', 'aeioulmnrs')) || ' Street',
		md5(n::text), date '1950-01-01' + n % 20000 from generate_series(3, `+strconv.Itoa(rows)+`) n`)
	for i := range requests {
		id := strconv.Itoa(1 + i*97%rows)
		switch i % 10 {
		case 0:
			l.request("POST", "/parcels", "to="+id+"&notes["+secretKey+"]=Ring+"+id+"+times")
		case 1, 2, 3, 4:
			l.request("GET", "/readers/"+id, "")
		case 5:
			l.request("GET", "/readers.csv?from="+id, "")
		default:
			l.request("GET", "/readers?from="+id, "")
		}
	}
	l.sendTraces("test", "lib_test", "1")
	har := l.saveHAR()
	l.run(0, "doubts") // builds the command

	for b.Loop() {
		cmd := servertest.Command(b, "probe", "--server", l.server, "--wait", "0", "--database", l.database, har)
		out, err := cmd.CombinedOutput()
		if err != nil {
			b.Fatalf("%v\n%s", err, out)
		}
		b.Logf("%s", out)
		b.ReportMetric(float64(cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss)/1024, "peak-MiB")
	}
}
