package content

import (
	"strings"
	"testing"
)

type lines []string

func (l *lines) Text(field, text string) { *l = append(*l, field+"="+text) }
func (*lines) Key(string)                {}

func TestRead(t *testing.T) {
	// Each case lists the texts of a body as FIELD=TEXT.
	const multipart = "--b\r\nContent-Disposition: form-data; name=\"note\"\r\n\r\nhello\r\n" +
		"--b\r\nContent-Disposition: form-data; name=\"cv\"; filename=\"ann.pdf\"\r\n" +
		"Content-Type: application/pdf\r\n\r\n%PDF\r\n--b--\r\n"
	for name, c := range map[string]struct {
		kind, body, want string
		extent           Extent
	}{
		"json": {"application/json", `{"a": [{"b": "Zo\u00eb"}, {"b": 1.50, "c": true}], "d": null}`,
			"a.b=Zoë|a.b=1.50", Whole},
		"keys_that_are_values": {"application/json", `{"by": {"ann@example.com": {"age": 3}, "42": "x"}}`,
			"by.*=ann@example.com|by.*.age=3|by.*=42|by.*=x", Whole},
		"json_in_json": {"", `{"a": "{\"b\": \"O&#39;Neil\"}", "c": "[not json]"}`,
			"a.b=O'Neil|c=[not json]", Whole},
		"lines_of_json": {"application/x-ndjson", "{\"a\": \"x\"}\n{\"a\": \"y\"}\n", "a=x|a=y", Whole},
		"cut_json":      {"application/json", `{"a": "x", "b": "y`, "a=x", Partly},
		"form": {"application/x-www-form-urlencoded", "user%5Bhomes%5D%5B0%5D=Elm+St%26Co",
			"user.homes=Elm St&Co", Whole},
		"multipart": {"multipart/form-data; boundary=b", multipart, "note=hello|cv.filename=ann.pdf", Partly},
		"csv": {"text/csv", "\ufeffName;E-mail\r\n\"Lee; Ann\";a@b.c\r\n",
			"Name=Lee; Ann|E-mail=a@b.c", Whole},
		"csv_of_values": {"text/csv", "Ann,a@b.c\n", "column 1=Ann|column 2=a@b.c", Whole},
		"latin1":        {"text/plain; charset=iso-8859-1", "Zo\xeb\n", "(body)=Zoë", Whole},
		"utf16":         {"text/csv", "\xff\xfeA\x00\n\x00b\x00", "A=b", Whole},
		"xml": {"application/rss+xml", "<item><dc:creator><![CDATA[Ann]]></dc:creator></item>",
			"creator=Ann", Whole},
		"binary": {"application/octet-stream", "PK\x03\x04\x00", "", Unreadable},
		"script": {"text/javascript", "show({name: 'Ann'})", "script=Ann", Whole},
		"image":  {"image/gif", "GIF89a", "", Unreadable},
		"html": {"text/html", `<div class="card big"><h1>A <b>bold</b> &amp; new</h1>` +
			`<a href="/u/a%40b.c"></a><style>p{}</style>` +
			`<input name="email" value="a@b.c"><tr><td>x</td><td>y</td></tr></div><script>go('Zo\u00eb')</script>`,
			"card.h1=A bold & new|card.a.href=/u/a@b.c|email.input.value=a@b.c|card.td1=x|card.td2=y|script=Zoë",
			Whole},
	} {
		t.Run(name, func(t *testing.T) {
			var got lines
			if extent := Read(c.kind, []byte(c.body), &got); strings.Join(got, "|") != c.want || extent != c.extent {
				t.Errorf("got  %s, extent %d\nwant %s, extent %d", strings.Join(got, "|"), extent, c.want, c.extent)
			}
		})
	}
}

func FuzzRead(f *testing.F) {
	f.Add(`{"a": [1, {"b": "[\"c\"]"}]}`)
	f.Add(`<p class=a><script>'x'</script><td>`)
	f.Fuzz(func(t *testing.T, body string) {
		for _, kind := range []string{"", "text/csv", "text/html", "application/x-www-form-urlencoded"} {
			var got lines
			Read(kind, []byte(body), &got)
			for _, line := range got {
				if field, _, _ := strings.Cut(line, "="); field == "" || strings.ContainsAny(field, "@/#\n\x00") {
					t.Errorf("%q is no name of a field", field)
				}
			}
		}
	})
}
