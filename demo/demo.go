// Package demo runs a sample data platform in one process: an online shop with three regions and three gateways, which
// talk to each other over the loopback interface as they would over a network. Its data is in demo/shop.
package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"syscall"
	"time"

	"headwater/demo/shop"
	"headwater/ingest/trace"
	"headwater/server"
)

// A Demo is the sample shop, as `headwater demo` runs it.
type Demo struct {
	Listen string
	// AllowOrigin has the origins of web pages that may use the demo.
	AllowOrigin server.Origins
	// Data is the folder to keep the data in. If empty, a temporary folder is used.
	Data string
	// Store is the URL of a NebulaGraph. If empty, the graphs are in the folder.
	Store    string
	Out, Log io.Writer
	Now      func() time.Time
	// Ready, if set, is called with the URL once everything can be queried.
	Ready func(url string)
}

// Run serves until ctx ends.
func (d *Demo) Run(ctx context.Context) (err error) {
	if err := checkAddress(d.Listen); err != nil {
		return err
	}
	dir := d.Data
	if dir == "" {
		if dir, err = os.MkdirTemp("", "headwater-demo-"); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	}
	logger, err := server.NewLogger(d.Log, "warn")
	if err != nil {
		return err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	p := &Platform{dir: dir, allowOrigin: d.AllowOrigin, store: d.Store, temporary: d.Data == "", log: logger, logTo: d.Log, regions: map[string]*platformRegion{}}
	p.timeout = server.Duration(2 * time.Minute) // six servers share a machine that may be busy with much else
	defer func() {
		// After an error at the start, errors at the end add nothing.
		if closed := p.Close(); err == nil {
			err = closed
		}
	}()
	if d.Store != "" {
		if _, err := fmt.Fprintln(d.Out, "Creating the spaces in NebulaGraph; this may take half a minute."); err != nil {
			return err
		}
	}
	began := d.Now()
	events, err := p.open(ctx, d.Listen, began)
	if err == nil {
		err = d.printWelcome(p.url(), events, began)
	}
	if err != nil {
		if ctx.Err() != nil { // ctx ended during the start, which is no error
			return nil
		}
		return err
	}
	if d.Ready != nil {
		d.Ready(p.url())
	}
	return p.wait(ctx)
}

// checkAddress returns an error with advice if the address is in use.
func checkAddress(address string) error {
	ln, err := net.Listen("tcp", address)
	if errors.Is(err, syscall.EADDRINUSE) {
		return fmt.Errorf("%s is in use, perhaps by another headwater; choose another, for example: headwater demo --listen 127.0.0.1:8090", address)
	}
	if err != nil {
		return err
	}
	return ln.Close()
}

// printWelcome prints what the demo has, where it is served, and what to query first.
func (d *Demo) printWelcome(url string, events int, began time.Time) error {
	size, err := shop.Measure()
	if err != nil {
		return err
	}
	command := func(name string) string {
		if url != server.DefaultURL {
			name += " --server " + url
		}
		return "headwater " + name
	}
	ask := command("lineage")
	end := "Ctrl-C stops the demo and removes its data."
	if d.Data != "" {
		end = "Ctrl-C stops the demo; its data stays in " + d.Data + "."
	}
	const values = "--dependencies identity,transformation,aggregation,conditional"
	for _, part := range []string{
		fmt.Sprintf("This demo models an online shop: its web services and %d tasks on Hive, Spark, Flink, Trino and Doris.", size.Tasks),
		fmt.Sprintf("The shop has %d data stores and %d columns in three regions: %s (storefront), %s (data lake) "+
			"and %s (reporting).", size.DataStores, size.Columns, shop.Apps, shop.Lake, shop.Reports),
		fmt.Sprintf("Loaded the sample traces, page definitions and %d events in %d ms. The demo is running at:", events, d.Now().Sub(began).Milliseconds()),
		"",
		"  page         " + url,
		"  editor       " + url + "/graphiql",
		"  GraphQL      " + url + "/graphql",
		"  OpenLineage  " + url + "/api/v1/lineage (received by " + shop.Lake + ")",
		"  traces       " + url + trace.HTTPPath + " (OTLP, received by " + shop.Lake + ")",
		"  metrics      " + url + "/metrics",
		"",
		"Net revenue has dropped on the revenue page. Find out which columns that number comes from:",
		"",
		"  " + ask + " --up --depth 20 " + values + " \\",
		"    '" + shop.Office + "' '" + shop.Page + "#" + shop.Field + "'",
		"",
		"You plan to change a product's list price. Find the pages that display it:",
		"",
		"  " + ask + " --down --depth 20 --only page " + values + " \\",
		"    'mysql://catalog-db.shop.example:3306' 'catalog.products#list_price'",
		"",
		"The help desk's service has been probed. See which endpoints show customers' phone numbers, and which only load them:",
		"",
		"  " + ask + " --down --depth 1 'mysql://crm-db.shop.example:3306' 'crm.users#phone'",
		"",
		"The net revenue formula recently changed to subtract refunds. See its lineage as it was two days ago:",
		"",
		"  " + ask + " --up --depth 10 " + values + " \\",
		"    --as-of " + began.UTC().AddDate(0, 0, -2).Format(time.RFC3339) + " '" + shop.Namespace + "' '" + shop.Table + "#" + shop.Column + "'",
		"",
		"A job failed last night. Check whether the cash position report will be ready by its deadline, and what is delaying it:",
		"",
		"  " + command("deadlines") + " " + shop.CashDeadline,
		"  " + command("why") + " '" + shop.Namespace + "' '" + shop.CashTable + "'",
		"",
		"You can also query lineage with GraphQL. This request traces net revenue to its source columns:",
		"",
		"  curl -sG " + url + "/graphql --data-urlencode 'query=",
		"  " + strings.ReplaceAll(shop.Query, "\n", "\n  ") + "'",
		"",
		"To simulate an outage, stop a region, rerun any query above, and then start the region again:",
		"",
		"  curl -X POST " + url + "/demo/regions/" + shop.Apps + "/stop",
		"  curl -X POST " + url + "/demo/regions/" + shop.Apps + "/start",
		"",
		end,
	} {
		if _, err := fmt.Fprintln(d.Out, part); err != nil {
			return err
		}
	}
	return nil
}
