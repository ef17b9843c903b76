package fault

import (
	"errors"
	"fmt"
	"io"
	"testing"
)

func TestMarkSurvivesWrapping(t *testing.T) {
	err := fmt.Errorf("plan: %w", OfDelta(io.EOF))
	if !IsOfDelta(err) || !errors.Is(err, io.EOF) || IsOfDelta(io.EOF) {
		t.Errorf("%v is not told apart from its cause", err)
	}
}
