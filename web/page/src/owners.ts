interface Owned {
  owners: readonly string[]
  producers?: readonly {owners: readonly string[]}[]
}

/** Returns the owners of a node, or else those of the jobs that write it, whom an impact analysis would notify. */
export function ownersOf({owners, producers = []}: Owned): {names: readonly string[]; ofJobs: boolean} {
  const names = owners.length > 0 ? owners : [...new Set(producers.flatMap(job => job.owners))].sort()
  return {names, ofJobs: names.length > owners.length}
}
