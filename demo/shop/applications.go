package shop

import (
	"embed"
	"fmt"
	"io/fs"
	"path"
	"strings"

	"go.opentelemetry.io/collector/pdata/ptrace"

	"headwater/internal/spantext"
)

// applications has a folder for each region, with what the applications there send: traces in the form of
// internal/spantext, separated by empty lines, and definitions of pages, APIs and dashboards as JSON.
//
//go:embed applications
var applications embed.FS

// A Request is one that an application sends to its region.
type Request struct {
	Region, Path, ContentType string
	Body                      []byte
}

// Requests returns what the applications send: their traces over OTLP, and definitions of pages, APIs and dashboards.
func Requests() (list []Request, err error) {
	traces := uint64(0)
	err = fs.WalkDir(applications, ".", func(file string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := applications.ReadFile(file)
		if err != nil {
			return err
		}
		region := path.Base(path.Dir(file))
		if path.Ext(file) == ".json" {
			list = append(list, Request{region, "/api/v1/lineage/batch", "application/json", text})
			return nil
		}
		all := ptrace.NewTraces()
		for paragraph := range strings.SplitSeq(string(text), "\n\n") {
			if paragraph = withoutComments(paragraph); paragraph == "" {
				continue
			}
			traces++ // their number is the trace ID
			t, err := spantext.Parse(traces, paragraph)
			if err != nil {
				return fmt.Errorf("%s: %q: %w", file, paragraph, err)
			}
			t.ResourceSpans().MoveAndAppendTo(all.ResourceSpans())
		}
		body, err := new(ptrace.ProtoMarshaler).MarshalTraces(all)
		list = append(list, Request{region, "/v1/traces", "application/x-protobuf", body})
		return err
	})
	return list, err
}

// withoutComments removes the lines that begin with #.
func withoutComments(text string) string {
	var lines []string
	for line := range strings.Lines(text) {
		if !strings.HasPrefix(line, "#") {
			lines = append(lines, line)
		}
	}
	return strings.TrimSuffix(strings.Join(lines, ""), "\n")
}
