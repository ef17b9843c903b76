package freeport

import (
	"net"
	"slices"
	"testing"
)

func TestAddressesDifferAndTheirBlocksAreClaimed(t *testing.T) {
	list := Addresses(t, 2*blockSize)
	if distinct := slices.Compact(slices.Sorted(slices.Values(list))); len(distinct) != len(list) {
		t.Errorf("%d of %d addresses differ", len(distinct), len(list))
	}
	if l, err := net.Listen("tcp", address(end-blockSize)); err == nil {
		t.Errorf("another process can claim the block at %s", l.Addr())
	}
}
