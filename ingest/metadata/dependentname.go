package metadata

import (
	"strings"

	"headwater/graph"
	"headwater/ingest/naming"
)

// DependentName returns what a scan of the database calls an object that is a part of a table.
func DependentName(kind, name string, owner graph.Name) string {
	parts := naming.Parts(owner.Name)
	last := len(parts) - 1
	switch {
	case kind == "GENERATED_COLUMN", kind == "PARTITION_KEY":
		return name
	case kind != "TRIGGER":
		return name + " on table " + parts[last]
	case naming.PlatformOf(owner.Namespace).Scheme == "postgres":
		return owner.Name + "." + name
	}
	return strings.Join(append(parts[:last:last], name), ".") + " (trigger)"
}
