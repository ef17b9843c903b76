package server

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"headwater/access"
	"headwater/graph/nebula"
	"headwater/graph/pebble"
	"headwater/region/standby"
	"headwater/region/term"
)

// The default and the minimum of RegionConfig.FailoverAfter. Standbys ask the primary four times a second.
const (
	defaultFailoverAfter = 3 * time.Second
	minFailoverAfter     = time.Second
)

// checkFailover returns an error if the settings for failover are invalid. With failover it makes the durability replicated: a
// takeover without an operator must not lose events.
func (c *RegionConfig) checkFailover() error {
	if len(c.Failover) == 0 {
		return nil
	}
	for i, address := range c.Failover {
		if host, port, err := net.SplitHostPort(address); err != nil || host == "" || port == "" {
			return fmt.Errorf("failover: %q is not an address like eu-1:8080", address)
		}
		if slices.Contains(c.Failover[:i], address) {
			return fmt.Errorf("failover: %s is listed twice", address)
		}
	}
	switch {
	case !c.ServeGateways:
		return errors.New("failover: only `headwater region` can have standbys")
	case len(c.Failover) < 2:
		return errors.New("failover: list the addresses of all copies, such as eu-1:8080,eu-2:8080,eu-3:8080")
	case time.Duration(c.FailoverAfter) < minFailoverAfter:
		return fmt.Errorf("failover-after: must be at least %s, not %s", minFailoverAfter, c.FailoverAfter.String())
	}
	c.Durability = replicatedDurability
	return nil
}

// RunRegion runs a region until ctx ends, and calls up whenever it begins to serve as the primary. With the setting Failover it runs
// one of the region's copies, as the primary or as a standby, and changes between the two.
func RunRegion(ctx context.Context, c RegionConfig, logger *slog.Logger, up func(url string)) error {
	if err := c.checkFailover(); err != nil {
		return err
	}
	isPrimary := true
	if len(c.Failover) > 0 && c.Takeover == nil {
		var err error
		if isPrimary, err = wasPrimary(&c); err != nil {
			return err
		}
	}
	var shared *front
	if len(c.Failover) > 0 {
		shared = newFront()
		defer shared.leave()
	}
	for ; ctx.Err() == nil; isPrimary, c.Takeover = !isPrimary, nil {
		if !isPrimary {
			if err := runAsStandby(ctx, &c, shared, logger); err != nil {
				return err
			}
			continue
		}
		s, err := openRegion(ctx, c, shared, logger)
		if err == nil {
			err = s.Run(ctx, up)
		}
		switch {
		case errors.Is(err, standby.ErrContinues):
			logger.Info(standby.ErrContinues.Error(), "region", c.Region)
			return nil
		case len(c.Failover) == 0 || !errors.Is(err, standby.ErrSuperseded) && !errors.Is(err, nebula.ErrFenced):
			return err
		case ctx.Err() != nil:
			return nil
		}
		logger.Warn("another copy has taken over, or has begun to: going on as a standby", "region", c.Region)
	}
	return nil
}

// wasPrimary reports whether a folder has data that are not those of a standby.
func wasPrimary(c *RegionConfig) (bool, error) {
	if err := checkRestored(c.Data); err != nil {
		return false, err
	}
	f, err := term.Open(c.Data, c.Region)
	if err != nil {
		return false, err
	}
	if state := f.State(); state.ID != "" {
		return state.Primary(), nil
	}
	// The folder of `serve`, or of a restored archive, has no term.
	_, err = os.Stat(filepath.Join(c.Data, "graph"))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, err
}

// runAsStandby runs a copy as a standby, until ctx ends or it has become the primary.
func runAsStandby(ctx context.Context, c *RegionConfig, shared *front, logger *slog.Logger) error {
	own := StandbyConfig{Listen: c.Listen, Data: c.Data, Region: c.Region, TLS: c.TLS, AccessConfig: c.AccessConfig, ClusterConfig: c.ClusterConfig}
	failover := &standby.Failover{
		Copies: c.Failover, After: time.Duration(c.FailoverAfter), MinFree: int64(c.MinFree),
		OnHandover: func() { shared.Hold(holdTime) },
	}
	err := runStandby(ctx, own, failover, shared, logger, func(url string) {
		logger.Info("running as a standby", "region", c.Region, "data", c.Data, "status", url+"/readyz")
	})
	if err != nil || ctx.Err() != nil {
		return err
	}
	f, err := term.Open(c.Data, c.Region)
	if err != nil || !f.State().Primary() { // a copy that begins the region has no term yet
		return err
	}
	roster := f.State().Roster
	logger.Info("took over", "region", c.Region, "term", roster.Term, "position", roster.Floor, "standbys", len(roster.Standbys))
	return c.markForRebuild(logger)
}

// markForRebuild makes a new primary read its graph from NebulaGraph, if it is there. The folder may be that of a former primary,
// whose graph is out of date.
func (c *RegionConfig) markForRebuild(logger *slog.Logger) error {
	if c.Store == "" {
		return nil
	}
	if err := pebble.MarkForRebuild(filepath.Join(c.Data, "graph"), pebble.Options{Log: logger}); err != nil {
		return fmt.Errorf("store: %w", err)
	}
	return nil
}

// checkOnlyPrimary returns an error if another listed copy is the primary of other data. Each could get a standby, and acknowledge
// events.
func (s *Region) checkOnlyPrimary(ctx context.Context) error {
	f, err := term.Open(s.config.Data, s.config.Region)
	if err != nil || f.State().Roster.Term > 0 { // it has been elected by the others
		return err
	}
	for _, a := range s.peers.AskAll(ctx, s.config.Failover, term.Request{Region: s.config.Region}) {
		if a.Err == nil && a.Primary() && a.Roster.Group != f.State().Roster.Group {
			return fmt.Errorf("failover: the primary %s has different data from %s. Start only one copy with "+
				"data, and the others with empty directories", a.Address, s.config.Data)
		}
	}
	return nil
}

// answerWhileOpening tells the other copies that this one is the primary, until the region runs. Opening a large graph can take
// longer than they wait for it.
func (s *Region) answerWhileOpening() error {
	c := &s.config
	if err := s.front.listen(c.Listen, s.tls, s.members, s.logger); err != nil {
		return err
	}
	r := newRouter(s.auth, s.members)
	r.handle(term.Path, access.Members, standby.Starting(c.Region, c.Data))
	r.handleFunc("/healthz", access.Public, s.healthz)
	r.handleFunc("/", access.Public, func(w http.ResponseWriter, req *http.Request) {
		refuseUnavailable(w, req, fmt.Errorf("the primary of region %q is starting", c.Region))
	})
	s.front.serve(r)
	return nil
}
