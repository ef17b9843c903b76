package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"headwater/ingest"
	"headwater/internal/retry"
	"headwater/internal/synthetic"
)

// messagesOf returns what the platform's systems send about a task. Unless -plain is set, that includes SQL,
// descriptions, earlier runs and other sources.
func (r *suite) messagesOf(t synthetic.Task) [][]byte {
	if r.Plain {
		return [][]byte{synthetic.AppendEvent(nil, t)}
	}
	return synthetic.Messages(t)
}

// batches packs the messages of n tasks into request bodies.
func batches(n int, messagesOf func(task int) [][]byte) iter.Seq[[]byte] {
	const size = 500
	return func(yield func([]byte) bool) {
		var batch [][]byte
		for i := range n {
			batch = append(batch, messagesOf(i)...)
			if len(batch) >= size || i == n-1 && len(batch) > 0 {
				if !yield(fmt.Appendf(nil, "[%s]", bytes.Join(batch, []byte(",")))) {
					return
				}
				batch = batch[:0]
			}
		}
	}
}

// sendBatches posts batches of events from several clients. The query string may be empty.
func (c *client) sendBatches(ctx context.Context, query string, bodies iter.Seq[[]byte], senders int) error {
	g, running := errgroup.WithContext(ctx)
	g.SetLimit(senders)
	for body := range bodies {
		if running.Err() != nil {
			break
		}
		g.Go(func() error {
			var response bytes.Buffer
			err := c.post(running, "/api/v1/lineage/batch"+query, body, &response)
			for isOverloaded(err) && retry.Sleep(running, time.Second) {
				err = c.post(running, "/api/v1/lineage/batch"+query, body, &response)
			}
			if err == nil && !bytes.Contains(response.Bytes(), []byte(`"status":"success"`)) {
				return fmt.Errorf("not all events were accepted: %.300s", response.Bytes())
			}
			return err
		})
	}
	return errors.Join(g.Wait(), ctx.Err())
}

// isOverloaded reports whether a server has refused events because too many wait to be applied. Producers send those
// again later.
func isOverloaded(err error) bool {
	return err != nil && strings.Contains(err.Error(), ingest.ErrOverloaded.Error())
}

// withPlatform calls f with a settled server that has the platform and no answer cache.
func (r *suite) withPlatform(ctx context.Context, f func(*process) error) error {
	platform := r.platform(r.Tasks)
	platform.FirstDay = time.Now().UTC().AddDate(0, 0, -1)
	all := batches(r.Tasks, func(i int) [][]byte { return r.messagesOf(platform.Task(i, 0)) })
	dir, err := r.loadedCopy(fmt.Sprint("served-", r.Tasks), func(dir string) error {
		return r.serve(ctx, dir, func(p *process) error {
			if err := p.sendBatches(ctx, "?wait=applied", all, 3); err != nil {
				return err
			}
			_, err := settle(ctx, p)
			return err
		})
	})
	if err != nil {
		return err
	}
	return errors.Join(r.serve(ctx, dir, f), os.RemoveAll(dir))
}

// loadedCopy returns a copy of a directory that load fills. The original is kept for later runs on the same day, after
// which its jobs would look late. The caller must remove the copy.
func (r *suite) loadedCopy(name string, load func(dir string) error) (string, error) {
	if r.Plain {
		name += "-plain"
	}
	dir, done, copied := r.path(name), r.path(name+".whole"), r.path(name+"-copy")
	if info, err := os.Stat(done); err != nil || time.Since(info.ModTime()) > 24*time.Hour {
		r.log("loading %s", name)
		if err := errors.Join(os.RemoveAll(done), os.RemoveAll(dir)); err != nil {
			return "", err
		}
		if err := load(dir); err != nil {
			return "", err
		}
		if err := os.WriteFile(done, nil, 0o600); err != nil {
			return "", err
		}
	}
	return copied, errors.Join(os.RemoveAll(copied), copyData(dir, copied))
}

// copyData copies the data of stopped servers.
func copyData(from, to string) error {
	return fs.WalkDir(os.DirFS(from), ".", func(path string, entry fs.DirEntry, err error) error {
		old, copied := filepath.Join(from, path), filepath.Join(to, path)
		switch {
		case err != nil:
			return err
		case entry.IsDir():
			return os.MkdirAll(copied, 0o700)
		case (filepath.Ext(old) == ".sst" || entry.Name() == "topology") && os.Link(old, copied) == nil:
			return nil // these files are large, and never changed in place
		}
		content, err := os.ReadFile(old)
		return errors.Join(err, os.WriteFile(copied, content, 0o600))
	})
}
