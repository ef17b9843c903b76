// The order and the names of deadlines.
import type {DeadlineListQuery, DeadlineState} from '../api/generated'

const ranks: Record<DeadlineState, number> = {MISSED: 0, AT_RISK: 0, UNKNOWN: 1, SAFE: 2}

/** Sorts what is missed or at risk first, by priority. An endangered P0 can still be saved, and matters more than a missed P2. */
export const byUrgency = <D extends {state: DeadlineState; priority: string}>(deadlines: readonly D[]): D[] =>
  deadlines.toSorted((a, b) => ranks[a.state] - ranks[b.state] || a.priority.localeCompare(b.priority))

type Answer = DeadlineListQuery['deadlines']

/** Returns the deadlines that are missed or at risk, and those that could not be checked. The most urgent is first. */
export const alarming = ({deadlines, complete}: Answer): Answer['deadlines'] =>
  byUrgency(deadlines).filter(d => (d.state === 'UNKNOWN' ? !complete : d.state !== 'SAFE'))

/** Names a deadline after its node. Of a node that is gone or whose region is missing, only the ID is known. */
export const nameOf = ({name, node}: {name: string; node: {id: string; name: string}}): string =>
  node.name === node.id ? name : node.name
