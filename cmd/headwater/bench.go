package main

import (
	"context"
	"errors"
	"flag"
)

// benchCommand says where the benchmarks are. It accepts their flags, so that old command lines get the same message.
func benchCommand(f *flag.FlagSet) func(context.Context, []string) error {
	for _, name := range []string{"dir", "hub", "inputs", "runs", "seconds", "sizes", "tasks"} {
		f.String(name, "", "see go run ./internal/dev/bench -h")
	}
	return func(_ context.Context, figures []string) error {
		line := "go run ./internal/dev/bench"
		f.Visit(func(set *flag.Flag) { line += " -" + set.Name + " " + set.Value.String() })
		for _, figure := range figures {
			line += " " + figure
		}
		return errors.New("the benchmarks have moved; from a Headwater source checkout, run: " + line)
	}
}
