package sqlmesh

import (
	"testing"

	"headwater/internal/longtest"
)

func TestMain(m *testing.M) {
	longtest.CollectLessOften()
	m.Run()
}
