package main

import (
	"strings"
	"testing"

	"headwater/demo"
	"headwater/demo/shop"
	"headwater/server"
)

func TestSample(t *testing.T) {
	for name, regions := range map[string][]string{"two_regions": {"eu", "us"}, "three_regions": {"eu", "us", "ap"}} {
		t.Run(name, func(t *testing.T) {
			line, addresses := []string{"sample"}, map[string]string{}
			for _, region := range regions {
				url := serveForTest(t, func(c *server.RegionConfig) { c.Region, c.ServeGateways = region, true })
				line, addresses[region] = append(line, region+"="+url), strings.TrimPrefix(url, "http://")
			}
			p, err := demo.OpenGateways(t.Context(), demo.GatewayOptions{Regions: addresses})
			if err != nil {
				t.Fatal(err)
			}
			defer func() {
				if err := p.Close(); err != nil {
					t.Error(err)
				}
			}()
			t.Setenv("HEADWATER_SERVER", p.Gateways[0].URL())
			expect := func(wantCode int, want string, args ...string) {
				t.Helper()
				if code, out, log := runCommand(args...); code != wantCode || !strings.Contains(out+log, want) {
					t.Fatalf("headwater %s: exit code %d, want %d and %q\n%s%s", args, code, wantCode, want, out, log)
				}
			}

			if addresses["ap"] == "" {
				expect(1, `region "ap" is not in the catalog`, append(line, "ap="+p.Gateways[0].URL())...)
			}
			// A load that fails does not count as done.
			expect(1, "send the sample to region us", "sample", line[1], "us="+p.Gateways[0].URL())
			expect(0, "The sample shop is loaded.", line...)
			eventually(t, "a column of the reports comes from a database in us", func() bool {
				_, out, _ := runCommand("lineage", "--up", "--depth", "20", shop.Namespace, shop.Table+"#"+shop.Column)
				return strings.Contains(out, "postgres://")
			})
			if _, out, _ := runCommand("admin", "table", "show", "dim.dim_fx_rate"); strings.Count(out, "hive://") != len(regions) {
				t.Errorf("want one replica of the exchange rates in each region:\n%s", out)
			}
			expect(0, "already loaded", line...)
		})
	}
}

func TestSampleUsage(t *testing.T) {
	for _, line := range []string{"", "eu=a", "eu=a us", "eu=a us=", "eu=a us=b eu=c", "eu=a us=b mars=c"} {
		if code, _, log := runCommand(strings.Fields("sample " + line)...); code != 2 || !strings.Contains(log, "Usage: headwater sample") {
			t.Errorf("headwater sample %s: exit code %d\n%s", line, code, log)
		}
	}
}
