// What the search field does after Enter was pressed ahead of the results.

interface State<Result> {
  /** Whether the reader is still in the field. */
  open: boolean
  /** Whether the results are those of an earlier text. */
  outdated: boolean
  /** Whether nothing matches, and the results are only similar names. */
  guessed: boolean
  results: Result[]
}

/** Returns the result to open, if any. A similar name is not opened, since the reader has not seen that it is a guess. */
export function afterEnter<Result>({open, outdated, guessed, results}: State<Result>): Result | 'wait' | undefined {
  if (!open) return undefined
  if (outdated) return 'wait'
  return guessed ? undefined : results[0]
}
