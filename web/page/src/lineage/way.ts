// The way of a column through the plan of a task.
import type {PlanOperatorFragment} from '../api/generated'

/** A flow into the column: the name of the data store that it leaves, and the operators that the server names. */
export interface Flow {
  table: string
  operators: readonly {kind: string; snippet: string | null}[]
}

/** Reports whether a scan such as `sales.orders o` reads a data store. Either name may be qualified further. */
function scans({operator, snippet}: PlanOperatorFragment, table: string): boolean {
  const parts = (name: string) =>
    name
      .toLowerCase()
      .replace(/["`[\]]/g, '')
      .split('.')
      .reverse()
  const [written, known] = [parts(snippet?.split(/\s/)[0] ?? ''), parts(table)]
  return operator === 'SCAN' && written.slice(0, known.length).every((part, i) => part === known[i])
}

/**
 * Returns the numbers of the operators that some flows pass. For a flow that was derived from SQL, the server names them.
 * For one that a producer has reported, it is all that follows a scan of its table, and the way is not exact.
 */
export function wayThrough(plan: readonly PlanOperatorFragment[], flows: Flow[]): {way: Set<number>; exact: boolean} {
  const way = new Set<number>()
  let exact = true
  for (const {table, operators} of flows) {
    const named = operators.some(o => o.snippet !== null)
    const passed = new Set<number>()
    for (const p of plan) {
      const follows = p.inputs.some(input => passed.has(input))
      const isNamed = operators.some(o => o.kind === p.operator && o.snippet === p.snippet)
      const passes = named
        ? (isNamed && (follows || p.inputs.length === 0)) || (follows && p.operator === 'WRITE')
        : follows || scans(p, table)
      if (passes) passed.add(p.number)
    }
    for (const number of passed) way.add(number)
    exact &&= named
  }
  return {way, exact}
}
