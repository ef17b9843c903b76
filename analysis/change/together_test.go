package change

import (
	"slices"
	"testing"
	"time"

	"headwater/graph/view"
)

func TestAChangeAmongAdditionsSplitsNoGroup(t *testing.T) {
	now := int64(24 * time.Hour)
	added := func(n int, at int64) []view.Change {
		return slices.Repeat([]view.Change{{Kind: view.ChangeAdded, Time: at}}, n)
	}
	modified := []view.Change{{Kind: view.ChangeModified, Time: now}}
	kept, others := Together(slices.Concat(added(6, now), modified, added(6, now), added(2, now-int64(time.Hour))))
	if want := []int{11, 0, 0, 0}; !slices.Equal(others, want) || kept[1].Kind != view.ChangeModified {
		t.Errorf("kept %v with %v others, want %v and the modification second", kept, others, want)
	}
}
