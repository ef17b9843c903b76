// Package crashtest kills a server, or takes its store away, and checks that no acknowledged event is lost.
package crashtest

import (
	"testing"

	"headwater/internal/testkit/servertest"
)

func TestMain(m *testing.M) { servertest.Main(m) }

// Short names for the shared helpers.
var (
	ask          = servertest.Ask
	atlasProcess = servertest.AtlasProcess
	atlasSources = servertest.AtlasSources
	eventually   = servertest.Eventually
	get          = servertest.Get
	metric       = servertest.Metric
	post         = servertest.Post
	serveForTest = servertest.Serve
	startNebula  = servertest.StartNebula
	started      = servertest.Started
)
