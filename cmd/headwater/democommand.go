package main

import (
	"context"
	"flag"
	"io"
	"time"

	"headwater/demo"
	"headwater/server"
)

func demoCommand(out, log io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		d := demo.Demo{Out: out, Log: log, Now: time.Now}
		f.StringVar(&d.Listen, "listen", server.DefaultRegionConfig().Listen, "`address` to listen on")
		f.Func("allow-origin",
			"allow browser requests from this `origin`, such as http://localhost:3000, or * for any origin; "+
				"can be repeated", func(origin string) error {
				return d.AllowOrigin.Set(d.AllowOrigin.String() + " " + origin)
			})
		f.StringVar(&d.Data, "data", "", "data `directory` (default: a temporary directory that is deleted on exit)")
		f.StringVar(&d.Store, "store", "",
			"store most graph data in NebulaGraph at this `URL`, such as "+
				"nebula://user:password@host:9669,host2:9669/space; each region creates its own space, with the "+
				"given space name as a prefix")
		return func(ctx context.Context, args []string) error {
			if len(args) > 0 {
				return errUsage
			}
			return d.Run(ctx)
		}
	}
}
