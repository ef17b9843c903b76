package api

import (
	"context"

	"headwater/internal/cluster/operator"
	"headwater/internal/cluster/undo"
)

// maxDeadLetters is how many dead letters an answer can list for each region.
const maxDeadLetters = 1000

// RegionCopies implements the GraphQL field Query.regionCopies.
func (q *query) RegionCopies(ctx context.Context) (*RegionCopies, error) {
	s := sessionOf(ctx)
	regions := s.untracked().Operator
	if regions == nil {
		return &RegionCopies{}, nil
	}
	ctx, cancel := s.readContext(ctx)
	defer cancel()
	copies, gaps, err := regions.Copies(ctx)
	if err != nil {
		return nil, err
	}
	answer := &RegionCopies{Gaps: s.gapPointers(gaps)}
	for _, c := range copies {
		listed := &RegionCopy{Region: c.Region, Address: c.Address, Primary: c.Primary, Connected: c.Connected}
		if listed.LastContact = timeText(c.LastContact); listed.LastContact != nil {
			listed.EntriesBehind = new(float64(c.Behind))
		}
		answer.Copies = append(answer.Copies, listed)
	}
	return answer, nil
}

// DeadLetters implements the GraphQL field Query.deadLetters.
func (q *query) DeadLetters(ctx context.Context, first int) (*DeadLetters, error) {
	if first < 1 || first > maxDeadLetters {
		return nil, badInput("first: must be from 1 to %d", maxDeadLetters)
	}
	s := sessionOf(ctx)
	regions := s.untracked().Operator
	if regions == nil {
		return &DeadLetters{}, nil
	}
	ctx, cancel := s.readContext(ctx)
	defer cancel()
	letters, gaps, err := regions.DeadLetters(ctx, first+1) // one more shows whether others follow
	if err != nil {
		return nil, err
	}
	answer, counts := &DeadLetters{Gaps: s.gapPointers(gaps)}, map[string]int{}
	for _, d := range letters {
		counts[d.Region]++
		if counts[d.Region] > first {
			answer.HasMore = true
			continue
		}
		answer.Letters = append(answer.Letters, &DeadLetter{
			Region: d.Region, Key: d.ID, At: formatTime(d.At), Subject: d.Subject, Reason: d.Reason,
		})
	}
	return answer, nil
}

// ReplayDeadLetter implements the GraphQL field Mutation.replayDeadLetter.
func (m *mutation) ReplayDeadLetter(ctx context.Context, region, key string) (bool, error) {
	return m.resolveDeadLetter(ctx, operator.Action{Region: region, ID: key, Replay: true})
}

// DropDeadLetter implements the GraphQL field Mutation.dropDeadLetter.
func (m *mutation) DropDeadLetter(ctx context.Context, region, key string) (bool, error) {
	return m.resolveDeadLetter(ctx, operator.Action{Region: region, ID: key})
}

func (m *mutation) resolveDeadLetter(ctx context.Context, a operator.Action) (bool, error) {
	if m.options.Operator == nil {
		return false, &clientError{code: codeUnavailable, message: "this server does not accept changes"}
	}
	author, err := m.options.Who(ctx)
	if err != nil {
		return false, err
	}
	a.Who, a.Author = undo.SenderOf(ctx).Client, author
	ctx, cancel := context.WithTimeout(ctx, m.options.Timeout)
	defer cancel()
	_, err = m.options.Operator.ResolveDeadLetter(ctx, a)
	return err == nil, catalogError(err, "")
}
