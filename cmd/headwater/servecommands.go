package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"net"
	"slices"
	"strings"

	"headwater/region/standby"
	"headwater/server"
)

// serveCommand runs one region in one process. As a region it also answers
// gateways.
func serveCommand(logTo io.Writer, asRegion bool) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		c := server.DefaultRegionConfig()
		c.ServeGateways = asRegion
		return runRegion(f, &c, logTo)
	}
}

// takeoverCommand is `headwater region` with what an operator can decide about a takeover. These are no settings, so that
// they do not stay in a file until the next takeover.
func takeoverCommand(logTo io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		var t standby.Takeover
		f.Func("without", "`address` of a lost copy of the region; events stored only on that copy are lost; can be repeated", func(s string) error {
			t.Without = append(t.Without, strings.Split(s, ",")...)
			return nil
		})
		c := server.DefaultRegionConfig()
		c.ServeGateways, c.Takeover = true, &t
		run := runRegion(f, &c, logTo)
		return func(ctx context.Context, args []string) error {
			t.Ask = args
			for _, address := range slices.Concat(t.Ask, t.Without) {
				if _, _, err := net.SplitHostPort(address); err != nil {
					return fmt.Errorf("%q is not an address like eu-3:8080", address)
				}
			}
			return run(ctx, nil)
		}
	}
}

func runRegion(f *flag.FlagSet, c *server.RegionConfig, logTo io.Writer) func(context.Context, []string) error {
	c.ScanProgram = self
	return configured(f, c, &c.LogLevel, logTo, func(ctx context.Context, logger *slog.Logger) error {
		return server.RunRegion(ctx, *c, logger, func(url string) {
			logger.Info("serving", "region", c.Region, "ui", url, "graphql", url+"/graphql", "editor", url+"/graphiql/",
				"openlineage", url+"/api/v1/lineage", "data", c.Data)
		})
	})
}

// configured is a command without arguments that does what its configuration
// says.
func configured(f *flag.FlagSet, c server.Config, level *string, logTo io.Writer, do func(context.Context, *slog.Logger) error) func(context.Context, []string) error {
	read := server.BindFlags(f, c)
	return func(ctx context.Context, args []string) error {
		if len(args) > 0 {
			return errUsage
		}
		if err := read(); err != nil {
			return err
		}
		logger, err := server.NewLogger(logTo, *level)
		if err != nil {
			return err
		}
		return do(ctx, logger)
	}
}

func standbyCommand(logTo io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		c := server.DefaultStandbyConfig()
		return configured(f, &c, &c.LogLevel, logTo, func(ctx context.Context, logger *slog.Logger) error {
			return server.RunStandby(ctx, c, logger, func(url string) {
				logger.Info("copying", "region", c.Region, "from", c.Of, "data", c.Data, "status", url+"/readyz")
			})
		})
	}
}

func gatewayCommand(logTo io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		c := server.DefaultGatewayConfig()
		return configured(f, &c, &c.LogLevel, logTo, func(ctx context.Context, logger *slog.Logger) error {
			s := &server.Gateway{Config: c, Logger: logger}
			if err := s.Open(); err != nil {
				return err
			}
			return s.Run(ctx, func(url string) {
				logger.Info("serving", "gateway", c.Name, "ui", url, "graphql", url+"/graphql", "editor", url+"/graphiql/",
					"raft", c.Raft, "data", c.Data)
			})
		})
	}
}
