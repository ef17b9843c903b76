package parser

import (
	"strings"
	"testing"
)

func TestSeaTunnelIsRecognizedAfterLongComments(t *testing.T) {
	for _, line := range []string{"// licence\n", "# licence\r\n"} {
		comments := strings.Repeat(line, 2000)
		if !isSeaTunnel("", comments+"env {}\nsource {\n}\nsink {\n}\n") || isSeaTunnel("", comments) {
			t.Errorf("%q: a job is not told from comments", line)
		}
	}
}
