package graph

// SeriesOrigin is that of the aliases from names with a date to the data store that has all dates. Unlike those of
// RuleOrigin, they pass on no drop.
const SeriesOrigin = RuleOrigin + "/dated"
