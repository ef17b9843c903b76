package call

import (
	"context"
	"errors"
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestCall(t *testing.T) {
	const double, missing = Method[int, int]("double"), Method[int, int]("missing")
	s := &Server{Region: "eu"}
	double.Handle(s, func(_ context.Context, n int) (int, error) {
		if n < 0 {
			return 0, errors.New("negative")
		}
		return 2 * n, nil
	})
	running, down := httptest.NewServer(s), httptest.NewServer(nil)
	defer running.Close()
	down.Close()
	for want, c := range map[string]struct {
		method Method[int, int]
		region string
		n      int
	}{
		"6 <nil>": {double, "eu", 3}, "0 <nil>": {double, "eu", 0}, "0 negative": {double, "eu", -1},
		"older release": {missing, "eu", 1}, `is region "eu" and not "us"`: {double, "us", 1},
	} {
		n, err := c.method.Call(t.Context(), &Client{c.region, running.Client(), []string{down.URL, running.URL}}, c.n)
		if got := fmt.Sprint(n, " ", err); !strings.Contains(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
