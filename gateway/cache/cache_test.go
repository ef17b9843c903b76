package cache

import (
	"testing"

	"headwater/graph/view"
)

// A fakeValidator accepts what was read at the version of the last change or later.
type fakeValidator struct{ changed uint32 }

func (v fakeValidator) StillValid(reads *view.ReadSet) bool { return reads.Version >= v.changed }

func TestGet(t *testing.T) {
	c, err := New(1 << 20)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	put := &Response{Request: []byte("{a}"), Body: []byte("1"), MediaType: "application/json", Reads: view.ReadSet{Version: 5}}
	c.Put(put)
	c.Wait()
	for _, x := range []struct {
		name, request, mediaType string
		changed                  uint32
		want                     bool
	}{
		{"hit", "{a}", "application/json", 5, true},
		{"stale", "{a}", "application/json", 6, false},
		{"other request", "{b}", "application/json", 5, false},
		{"other media type", "{a}", "application/graphql-response+json", 5, false},
	} {
		t.Run(x.name, func(t *testing.T) {
			if got := c.Get([]byte(x.request), x.mediaType, fakeValidator{x.changed}); (got == put) != x.want {
				t.Errorf("got %v", got)
			}
		})
	}
	t.Run("hash collision", func(t *testing.T) {
		c.responses.Set(c.key([]byte("{a}"), "application/json"), &Response{Request: []byte("{other}"), MediaType: "application/json"}, 1)
		c.Wait()
		if got := c.Get([]byte("{a}"), "application/json", fakeValidator{}); got != nil {
			t.Errorf("got the response to another request: %v", got)
		}
	})
	if h, s, m := c.Hits.Load(), c.Stale.Load(), c.Misses.Load(); h != 1 || s != 1 || m != 3 {
		t.Errorf("%d hits, %d stale, %d misses", h, s, m)
	}
}

func TestNewWithoutSpaceReturnsNil(t *testing.T) {
	c, err := New(0)
	if c != nil || err != nil {
		t.Errorf("%v, %v", c, err)
	}
	c.Close()
}

func TestReplacedResponsesStayWithinTheSize(t *testing.T) {
	const size, requests = 1 << 20, 20
	c, err := New(size)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	for _, length := range []int{1, size / 4} {
		for i := range byte(requests) {
			c.Put(&Response{Request: []byte{i}, Body: make([]byte, length)})
			c.Wait()
		}
	}
	held := 0
	for i := range byte(requests) {
		if r := c.Get([]byte{i}, "", fakeValidator{}); r != nil {
			held += len(r.Body)
		}
	}
	if held < size/4 || held > size {
		t.Errorf("a cache of %d bytes holds %d", size, held)
	}
}
