package probe

import (
	"encoding/json"
	"net/http/httptest"
	"runtime"
	"testing"
)

func TestMemoryCountsWhatIsKept(t *testing.T) {
	read := func() (r ProbeReading) {
		probeRoutes().ServeHTTP(httptest.NewRecorder(), httptest.NewRequest("GET", "/heap", nil))
		w := httptest.NewRecorder()
		probeRoutes().ServeHTTP(w, httptest.NewRequest("GET", "/memory", nil))
		if err := json.Unmarshal(w.Body.Bytes(), &r); err != nil {
			t.Fatal(err)
		}
		return r
	}
	const size = 32 << 20
	before := read()
	kept := make([]byte, size)
	during := read()
	runtime.KeepAlive(kept)
	after := read()
	if during.AllocatedBytes-before.AllocatedBytes < size || during.LiveBytes < size || after.LiveBytes >= size {
		t.Errorf("before %+v, during %+v, after %+v", before, during, after)
	}
}
