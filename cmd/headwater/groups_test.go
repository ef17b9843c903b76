package main

import (
	"os/exec"
	"slices"
	"strings"
	"testing"
)

func isUnder(pkg string, folders ...string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool { return strings.HasPrefix(pkg+"/", folder+"/") })
}

// isTool reports whether a package is a development tool. A generator may be beside the code that it writes.
func isTool(pkg string) bool {
	isLocal := !isUnder(pkg, "internal") && strings.HasSuffix(pkg, "gen")
	return isLocal || isUnder(pkg, "internal/dev") || slices.Contains(layout[pkg], "internal/dev/forward")
}

// isTestHelper reports whether only tests and tools may use a package.
func isTestHelper(pkg string) bool {
	return isUnder(pkg, "internal/testkit") || !isUnder(pkg, "internal") && strings.HasSuffix(pkg, "test")
}

// crossesGroups returns the rule that an import breaks, whatever the layout lists, or "".
func crossesGroups(pkg, imported string) string {
	isShared := isUnder(pkg, "internal") && !isUnder(pkg, "internal/service")
	switch {
	case isTool(pkg):
	case isTool(imported):
		return "only development tools may import each other"
	case isTestHelper(pkg):
	case isTestHelper(imported):
		return "the product may not import test helpers"
	case isShared && isUnder(imported, "region", "gateway", "server", "internal/service"):
		return "shared code that builds on regions or gateways belongs in internal/service"
	}
	return ""
}

func TestOtherInternalPackagesAreProductCode(t *testing.T) {
	out, err := exec.Command("go", "list", "-deps", ".").Output()
	if err != nil {
		t.Fatal(err)
	}
	// Pebble imports purezstd under the name of the module that it replaces.
	linked := append(strings.Fields(string(out)), module+"internal/purezstd")
	for pkg := range layout {
		isProduct := isUnder(pkg, "internal") && !isTool(pkg) && !isTestHelper(pkg)
		if isProduct && !slices.Contains(linked, module+pkg) {
			t.Errorf("the command does not use %s: move it to internal/dev or internal/testkit", pkg)
		}
	}
}
