package mcp

import (
	"context"
	"errors"
	"fmt"

	"headwater/internal/apiclient"
)

// maxLinkedRuns is how many runs before a run are read, and how many after it.
const maxLinkedRuns = 1000

// runLineage answers the tool lineage for one run of a job.
func runLineage(ctx context.Context, c *call, in lineageArguments) error {
	if in.Direction+in.By+in.To+in.Since+in.AsOf != "" || in.Depth != 0 || len(in.Only) > 0 || in.ValuesOnly {
		return errors.New("run: takes only the name of the job; leave out the other arguments")
	}
	_, of, err := c.resolve(ctx, in.Named)
	if err != nil {
		return err
	}
	if in.Run == "latest" {
		in.Run = ""
	}
	data, err := apiclient.RunLineage(ctx, c.api, of, in.Run, maxLinkedRuns)
	if err != nil {
		return err
	}
	found := &data.Answer
	c.cover(found.Complete, found.Gaps, found.Truncated)
	c.doubt(found.Doubts)
	c.result = fmt.Sprintf("%s. Consumed by %s.", found.Title(), plural(len(found.Consumers), "run"))
	for _, e := range found.Entries() {
		c.add(e.Section, e.Text, e.Details...)
	}
	return nil
}
