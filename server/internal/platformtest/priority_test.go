package platformtest

import "testing"

// A priority is a facet, so it changes without a new revision of the graph.
func TestCachedImpactFollowsThePriorityOfATask(t *testing.T) {
	g, eu, _, east, _ := twoRegions(t)
	task := east.sqlTask("fares.sql", loadFares)
	for _, priority := range []string{"P3", "P0", "P1"} {
		task["task"].(object)["priority"] = priority
		eu.send(batch(task))
		for _, server := range []string{g.url, eu.url, g.url, eu.url} {
			g.expectAt(server, "priority:"+priority, `{ impact(of: %s) { affected { priority } } }`,
				refTo(east.namespace, "ferry.app.trips"))
		}
	}
}
