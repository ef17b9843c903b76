package forward

import (
	"os/exec"
	"strings"
	"testing"
)

func TestFormerPathRunsTheTool(t *testing.T) {
	out, _ := exec.Command("go", "run", "headwater/internal/dist", "-no-such-flag").CombinedOutput()
	for _, want := range []string{"not defined: -no-such-flag", "-version", "exit status 2"} {
		if !strings.Contains(string(out), want) {
			t.Errorf("the output lacks %q:\n%s", want, out)
		}
	}
}
