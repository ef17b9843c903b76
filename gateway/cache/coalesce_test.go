package cache

import (
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
)

func TestWaiterFindsWhatWasPut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, err := New(1 << 20)
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()

		// Put is asynchronous, so a single round could pass by chance.
		const rounds = 100
		for i := range rounds {
			request := []byte(strconv.Itoa(i))
			_, done := c.Coalesce(t.Context(), request, "")
			var waiter sync.WaitGroup
			waiter.Go(func() {
				if waited, _ := c.Coalesce(t.Context(), request, ""); waited {
					c.Get(request, "", fakeValidator{})
				}
			})
			synctest.Wait()
			c.Put(&Response{Request: request})
			done()
			waiter.Wait()
		}
		if hits := c.Hits.Load(); hits != rounds {
			t.Errorf("%d of %d waiters found the response", hits, rounds)
		}
	})
}
