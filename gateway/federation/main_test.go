package federation

import (
	"testing"

	"headwater/internal/testkit/longtest"
)

func TestMain(m *testing.M) {
	longtest.Main(100, 20)
	m.Run()
}
