package graph

// SeedTag marks a table whose rows are kept with the code of a project, as a seed of dbt is.
const SeedTag = "seed"
