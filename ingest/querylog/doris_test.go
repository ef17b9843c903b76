package querylog

import (
	"strconv"
	"strings"
	"testing"
)

func TestDorisKeepsBackslashes(t *testing.T) {
	for logged, want := range map[string]string{
		`select replace(path, '\\', '/') from f where owner = 'ann'`:      "",
		`select 1 from u where a = 'O\'Brien' and b = 'D\'Arcy'`:          "",
		`select "a\"\n", 'C:\\temp\\new' from u`:                          "",
		`select a,\n\tb -- it's\r\nfrom u where c = '\n' /* '\n */\nor d`: "select a,\n\tb -- it's\r\nfrom u where c = '\\n' /* '\n */\nor d",
		`select a\n-- , replace(b, '\n', "%\n") c\nfrom u where m = 'x'`:  "select a\n-- , replace(b, '\\n', \"%\\n\") c\nfrom u where m = 'x'",
		`select -- ann's\n'x'`:   "select -- ann's\n'x'",
		"select `a\\n`\\nfrom u": "select `a\\n`\nfrom u",
	} {
		if want == "" {
			want = logged
		}
		const header = "time\tstmt\n2026-03-01 09:30:00\t"
		for form, text := range map[string]string{
			"file":           "2026-03-01 09:30:11,100 [query] |User=etl|State=OK|CpuTimeMS=1|Stmt=" + logged,
			"JSON":           `{"time": "2026-03-01 09:30:00", "stmt": ` + strconv.Quote(logged) + "}",
			"MySQL's client": header + strings.ReplaceAll(logged, `\`, `\\`),
		} {
			got := read(t, Options{Format: "doris"}, strings.NewReader(text+"\n"))
			if len(got) != 1 || !strings.HasSuffix(got[0], strconv.Quote(want)) {
				t.Errorf("%s: got %s, want %q", form, got, want)
			}
		}
	}
}

func TestDorisOwnExportIsNotUnescaped(t *testing.T) {
	for _, statement := range []string{`select replace(path, '\\', '/') from f`, `select 'O\'Brien', 'D\'Arcy'`} {
		if got := fromDorisTSV(statement); got != statement {
			t.Errorf("got %s, want %s", got, statement)
		}
	}
}
