package derivation_test

import (
	"testing"

	"headwater/internal/testkit/regiontest"
)

func TestCases(t *testing.T) { regiontest.Run(t, "testdata/cases") }

func TestOrder(t *testing.T) { regiontest.Run(t, "testdata/order") }

func TestColumns(t *testing.T) { regiontest.Run(t, "testdata/columns") }

func TestSchemas(t *testing.T) { regiontest.Run(t, "testdata/schemas") }

func TestSwaps(t *testing.T) { regiontest.Run(t, "testdata/swaps") }

func TestDates(t *testing.T) { regiontest.Run(t, "testdata/dates") }

func TestStars(t *testing.T) { regiontest.Run(t, "testdata/stars") }
