package main

import (
	"bufio"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"time"

	"headwater/internal/synthetic"
)

func generateCommand(out, log io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		tasks := f.Int("tasks", 1000, "`number` of jobs")
		runs := f.Int("runs", 1, "`number` of runs per job")
		changing := f.Int("changing", 0, "number of jobs per 1,000 that change from one run to the next")
		narrow := f.Bool("narrow", false, "write small events like those in public data sets, half of them under 1.3 KB")
		seed := f.Uint64("seed", 1, "random `seed`")
		file := f.String("out", "-", "output `file`, with one event per line; - is standard output")
		return func(ctx context.Context, args []string) (err error) {
			if len(args) > 0 {
				return errUsage
			} else if *tasks < 1 || *runs < 1 || *changing < 0 || *changing > 1000 {
				return wrongFlags("--tasks and --runs must be at least 1, and --changing from 0 to 1000")
			}
			w := out
			if *file != "-" {
				f, cerr := os.Create(*file)
				if cerr != nil {
					return cerr
				}
				defer func() { err = errors.Join(err, f.Close()) }()
				w = f
			}
			b := bufio.NewWriterSize(w, 1<<20)
			p := synthetic.Platform{Tasks: *tasks, Seed: *seed, Changing: *changing, Narrow: *narrow}
			terminal := isTerminal(log) && *file != "-"
			shown := time.Now()
			var line []byte
			for run := range *runs {
				for i := range *tasks {
					line = append(synthetic.AppendEvent(line[:0], p.Task(i, run)), '\n')
					if _, err := b.Write(line); err != nil {
						return err
					}
					if now := time.Now(); terminal && now.Sub(shown) > 200*time.Millisecond {
						shown = now
						fmt.Fprintf(log, "\r\x1b[K%3d%%", percent(int64(run**tasks+i), int64(*runs**tasks)))
					}
					if err := ctx.Err(); err != nil {
						return err
					}
				}
			}
			if terminal {
				fmt.Fprint(log, "\r\x1b[K")
			}
			return b.Flush()
		}
	}
}
