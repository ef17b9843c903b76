package graphtest

import (
	"testing"

	"headwater/internal/testkit/longtest"
)

func TestMain(m *testing.M) {
	longtest.CollectLessOften()
	m.Run()
}
