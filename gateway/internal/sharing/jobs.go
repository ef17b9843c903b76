package sharing

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"time"

	"headwater/gateway/border"
	"headwater/gateway/internal/crossjobs"
	"headwater/gateway/internal/fanout"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/shared"
)

const (
	// jobInterval is how often regions are asked for their changed jobs while nobody waits. Most runs are not in the
	// change stream, although their times are evidence.
	jobInterval = 500 * time.Millisecond
	// jobListTimeout limits the first answer of a region, for which it scans its names.
	jobListTimeout = 2 * time.Minute
	// jobChunk is how many jobs or data stores are examined at a time.
	jobChunk = 100
)

// askJoinsJobs is known to the gateways that can read a job from several regions.
const askJoinsJobs call.Method[bool, bool] = "joins-jobs"

// jobSharing is the sharer's state for joining jobs across regions; see package crossjobs. Only its loop uses it.
type jobSharing struct {
	// enabled is set once the catalog is whole and no gateway of an older release answers.
	enabled bool
	// awaitsUpgrade is set if an older gateway was running at the last attempt.
	awaitsUpgrade bool
	asked         time.Time
	// regions are those that have answered, and cursor is the one of that call.
	regions []string
	cursor  string
	// changed has the jobs that have yet to be examined, by region.
	changed map[string][]shared.Job
}

// answeringRegions divides the regions into those that are followed and those that are missing. One whose
// heartbeat is only late is not missing, or a wait would end without its jobs.
func (s *Sharer) answeringRegions() (answering, missing []string) {
	for _, name := range s.RegionNames() {
		if f := s.Region(name); f == nil || f.IsFailing() || f.Silence() > s.RegionTimeout {
			missing = append(missing, name)
		} else {
			answering = append(answering, name)
		}
	}
	return answering, missing
}

// hasOlderGateway reports whether a gateway runs that would see only a part of a job that several regions have.
func (s *Sharer) hasOlderGateway(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, s.Lease)
	defer cancel()
	for _, p := range s.Catalog.Members() {
		if p.Name == s.Self || p.URL == "" {
			continue
		}
		if _, err := askGateway(ctx, s, p, askJoinsJobs, true); errors.Is(err, call.ErrUnknown) {
			return true
		}
	}
	return false
}

// shareJobs examines the jobs that have changed in any region, if that is due or awaited.
func (s *Sharer) shareJobs(ctx context.Context, index *border.Index, isAwaited bool) error {
	j := &s.jobs
	if !isAwaited && time.Since(j.asked) < jobInterval {
		return nil
	}
	defer func() { j.asked = time.Now() }()
	if !j.enabled {
		// hasWholeCatalog writes to the log of raft, which must not happen twice a second throughout an upgrade.
		if j.awaitsUpgrade && s.hasOlderGateway(ctx) {
			return nil
		}
		isWhole := s.hasWholeCatalog(ctx, index, isAwaited)
		if !isWhole && isAwaited {
			return errors.New("the latest catalog has not been applied yet")
		}
		j.awaitsUpgrade = isWhole && s.hasOlderGateway(ctx)
		if !isWhole || j.awaitsUpgrade {
			return nil
		}
		j.enabled = true
		s.postpone(index.IDs())
	}
	if err := s.askChangedJobs(ctx); err != nil {
		return err
	}
	for region, list := range j.changed {
		for chunk := range slices.Chunk(list, jobChunk) {
			if err := s.joinJobs(ctx, index, nil, map[string][]shared.Job{region: chunk}); err != nil {
				return err
			}
			j.changed[region] = j.changed[region][len(chunk):]
		}
	}
	return nil
}

// askChangedJobs adds to the changed jobs. If a change in one region may have been missed, it begins again with all:
// its namesake in another may be all that shows it.
func (s *Sharer) askChangedJobs(ctx context.Context) error {
	j := &s.jobs
	regions, _ := s.answeringRegions()
	c, timeout := shared.JobCursor{Last: j.cursor, Next: rand.Text()}, s.RegionTimeout
	if c.Last == "" || !slices.Equal(regions, j.regions) {
		c.Last, timeout, j.changed = "", jobListTimeout, map[string][]shared.Job{}
	}
	ask := func(ctx context.Context, f Region) (shared.JobChanges, error) {
		ctx, cancel := f.WhileAlive(ctx)
		defer cancel()
		a, err := shared.ChangedJobs.Call(ctx, f.Calls(), c)
		return a, ignoreOlder(err)
	}
	answers, gaps := fanout.Ask(ctx, s.Region, regions, timeout, ask)
	j.regions, j.cursor = regions, ""
	for _, a := range answers {
		if a.Value.Lost {
			return s.askChangedJobs(ctx)
		}
		j.changed[a.Region] = append(j.changed[a.Region], a.Value.Jobs...)
	}
	if len(gaps) == 0 {
		j.cursor = c.Next
	}
	return gapError(gaps)
}

// joinWriters examines the writers of some nodes on the border.
func (s *Sharer) joinWriters(ctx context.Context, index *border.Index, nodes []graph.ID) (err error) {
	for chunk := range slices.Chunk(nodes, jobChunk) {
		if s.jobs.enabled && err == nil {
			err = s.joinJobs(ctx, index, chunk, nil)
		}
	}
	return err
}

// joinJobs sends regions what follows from changes of data stores and jobs.
func (s *Sharer) joinJobs(
	ctx context.Context, index *border.Index, stores []graph.ID, changed map[string][]shared.Job,
) (err error) {
	c := crossjobs.Cluster{Index: index, Read: s.readJobs}
	c.Regions, c.Missing = s.answeringRegions()
	if c.View, err = s.Graph.View(ctx, view.At{}); err != nil {
		return err
	}
	result, err := c.Examine(ctx, stores, changed)
	if err = errors.Join(err, c.View.Close()); err != nil || len(result.Conclusions) == 0 {
		return err
	}
	_, err = CallEach(ctx, s, shared.ConcludeJobs, result.Conclusions)
	return cmp.Or(err, s.noteLessons(ctx, index, result.Stores))
}

// readJobs implements crossjobs.Cluster.Read.
func (s *Sharer) readJobs(ctx context.Context, q map[string]shared.JobQuery) (map[string]shared.JobAnswer, error) {
	answers, err := CallEach(ctx, s, shared.ReadJobs, q)
	byRegion := map[string]shared.JobAnswer{}
	for _, a := range answers {
		byRegion[a.Region] = a.Value
	}
	return byRegion, err
}
