package main

import (
	"fmt"
	"os"
	"regexp"
	"strings"
)

// added has the fields of Query and Mutation that QueryResolver and MutationResolver must not have: a release has exported these
// interfaces, and another method would break their implementations.
var added = map[string][]string{
	"Query": {"Report", "Reports", "Tagged", "TagSettings", "TagRuleDryRun", "FlowFlags",
		"Impact", "Backfill", "Usage", "Reads", "MaterializedViewUsage", "LineageCheck", "Runs", "Health", "RootCause", "Deadlines",
		"NotificationRules", "NotificationReceivers", "Notifications", "NotificationDryRun", "Announcements"},
	"Mutation": {"SetLayers", "SetSecurityLevels", "DefineTag", "RemoveTagDefinition", "SetTagRules", "RemoveTagRule",
		"FlagFlow", "ResolveFlag", "TrackQuality",
		"Declare", "SetDeadline", "RemoveDeadline", "SignDeadline",
		"SetNotificationRule", "RemoveNotificationRule", "AnnounceChange", "SetPolicy", "RemovePolicy"},
}

// bindAdded changes the executor in a file to call these methods on the package's own resolvers.
func bindAdded(file string) error {
	code, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	for root, names := range added {
		for _, name := range names {
			method := regexp.MustCompile(`(?s)(type ` + root + `Resolver interface \{[^}]*?\n)\t` + name + `\(ctx context\.Context[^\n]*\n`)
			call := regexp.MustCompile(`\.` + root + `\(\)\.` + name + `\(`)
			if len(method.FindAll(code, -1)) != 1 || len(call.FindAll(code, -1)) != 1 {
				return fmt.Errorf("%s: cannot find the method %s of %sResolver and its call", file, name, root)
			}
			own := "." + root + "().(*" + strings.ToLower(root) + ")." + name + "("
			code = call.ReplaceAllLiteral(method.ReplaceAll(code, []byte("$1")), []byte(own))
		}
	}
	return os.WriteFile(file, code, 0o644)
}
