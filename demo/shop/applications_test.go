package shop

import (
	"encoding/json"
	"slices"
	"testing"

	"go.opentelemetry.io/collector/pdata/ptrace"

	"headwater/ingest"
	"headwater/ingest/application"
	"headwater/ingest/dashboard"
	"headwater/ingest/openlineage"
)

func TestApplicationRequests(t *testing.T) {
	list, err := Requests()
	if err != nil {
		t.Fatal(err)
	}
	decode := dashboard.Formats().Decoder(application.NewDecoder(openlineage.Decode))
	for _, r := range list {
		if r.ContentType == "application/json" {
			var definitions []json.RawMessage
			if err := json.Unmarshal(r.Body, &definitions); err != nil {
				t.Fatal(err)
			}
			for _, d := range definitions {
				if rejected := decode(ingest.Message{Body: d, Region: r.Region, Received: noon}).Rejected; len(rejected) > 0 {
					t.Errorf("%s: rejected %v", d, rejected)
				}
			}
			continue
		}
		traces, err := new(ptrace.ProtoUnmarshaler).UnmarshalTraces(r.Body)
		if err != nil {
			t.Fatal(err)
		}
		for _, resource := range traces.ResourceSpans().All() {
			name, _ := resource.Resource().Attributes().Get("service.name")
			if name.Str() != "web" && !slices.Contains(applicationNamespaces[r.Region], "service://shop/"+name.Str()) {
				t.Errorf("the namespace of service %s does not belong to region %s, which receives its traces", name.Str(), r.Region)
			}
		}
	}
}
