package regiontest

import (
	"errors"
	"fmt"
	"net/http/httptest"
	"strings"
	"time"

	"github.com/cockroachdb/datadriven"
	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/shared"
	"headwater/internal/cluster/undo"
	"headwater/region"
)

// do carries out a command, and returns what it prints before the graph. The package comment lists the commands, and
// region/internal/retract/testdata/cases is an example.
func (s *story) do(d *datadriven.TestData) (printed string) {
	ctx, sender := s.t.Context(), "producer"
	d.MaybeScanArgs(s.t, "from", &sender)
	switch d.Cmd {
	case "new", "restart":
		s.reopen(d)
	case "send":
		for line := range strings.Lines(d.Input) {
			report, err := parseReport(strings.TrimSpace(line))
			s.must(err)
			_, err = s.node.Append(undo.WithSender(ctx, undo.Sender{Client: sender}), [][]graph.Delta{{report}})
			s.must(errors.Join(err, s.node.Settle(ctx)))
		}
	case "retract":
		result, err := s.node.Retract(ctx, undo.Retraction{Token: sender}, noInputs{}, true)
		s.must(err)
		for _, c := range result.Changes {
			printed += fmt.Sprintln("preview:", c.Effect, c.Name, c.Details)
		}
	case "expire":
		horizon := s.hourArg(d, "before")
		s.must(errors.Join(s.node.SweepOnce(ctx, horizon), s.node.Settle(ctx)))
		for range 2 { // the first removes what is left of a table, and the second its name
			s.must(errors.Join(s.node.ForgetOnce(ctx, horizon, horizon), s.node.Settle(ctx)))
		}
	case "learn":
		s.learn(d)
	case "show": // every command prints the graph
	default:
		d.Fatalf(s.t, "unknown command %q", d.Cmd)
	}
	return printed
}

func (s *story) hourArg(d *datadriven.TestData, name string) time.Time {
	var hour int
	d.ScanArgs(s.t, name, &hour)
	return timeOf(hour)
}

func (s *story) reopen(d *datadriven.TestData) {
	if d.Cmd == "new" {
		s.checkRestarts()
		s.fs = vfs.NewCrashableMem()
	}
	s.stop()
	s.options = region.Options{}
	rule := region.NamingRule{Namespace: table("").Namespace, ToNamespace: table("").Namespace}
	if d.MaybeScanArgs(s.t, "rename", &rule.Prefix, &rule.ToPrefix) {
		s.options.Rules.Naming = []region.NamingRule{rule}
	}
	var kept region.NamePattern
	if d.MaybeScanArgs(s.t, "keep-dates", &kept.Name) {
		s.options.KeepDates = []region.NamePattern{kept}
	}
	s.start()
}

// learn calls the region as a gateway does.
func (s *story) learn(d *datadriven.TestData) {
	var name string
	d.ScanArgs(s.t, "table", &name)
	schema := shared.Schema{Name: table(name).ID(), Since: timeOf(0).UnixNano()}
	d.MaybeScanArgs(s.t, "has", &schema.Columns)

	calls := &call.Server{Region: regionName}
	s.node.Share(calls)
	server := httptest.NewServer(calls)
	defer server.Close()
	client := &call.Client{Region: regionName, HTTP: server.Client(), URLs: []string{server.URL}}
	_, err := shared.Learn.Call(s.t.Context(), client, []shared.Schema{schema})
	s.must(err)
}
