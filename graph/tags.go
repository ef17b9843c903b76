package graph

// SeedTag marks a table whose rows are kept with the code of a project, as a seed of dbt is.
const SeedTag = "seed"

// DroppedOrigin begins the origins under which a region keeps the tags of dropped columns and data stores. Such a contribution is no
// report: views show only its tags, and only until a newer report describes what was dropped.
const DroppedOrigin = "dropped/"

// LeftOrigin begins those of these origins that keep the tags of a data store which a job no longer reports. Nothing was dropped, so
// a newer description does not end them.
const LeftOrigin = DroppedOrigin + "left-"
