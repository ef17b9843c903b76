// The steps by which a column is computed: one for each data store, from the column back to its sources.
import type {ComputationQuery, DependencyKind, NodeSummaryFragment} from '../api/generated'
import {isCopy} from './graph'

type Lineage = ComputationQuery['lineage']
type Edge = Lineage['edges'][number]

/** What a column reads of one data store. Without columns, that is the data store as a whole. */
export interface Input {
  store: string
  name: string
  columns: string[]
}

/** How one column of a step gets its values. */
export interface Formula {
  id: string
  /** The name of the column. It is empty for flows into the data store as a whole. */
  column: string
  /**
   * SOURCE means that nothing flows into it and no job writes its data store. NO_INPUT means that a job does, but from
   * no other column, as with count(*). COARSE means that its inputs are known only by data store.
   */
  how: 'SOURCE' | 'NO_INPUT' | 'COPY' | 'COARSE' | 'COMPUTED'
  kinds: DependencyKind[]
  expressions: string[]
  /** Whether some of its values are computed by an expression that is not among the expressions. */
  lacksExpression: boolean
  /** Whether the column is copied to itself. That keeps earlier rows, and is not among the inputs. */
  keepsRows: boolean
  inputs: Input[]
}

export interface Step {
  store: NodeSummaryFragment
  formulas: Formula[]
  processes: {id: string; name: string}[]
}

const distinct = <T>(list: T[]): T[] => [...new Set(list)]

/** Matches the name of a column, which may be qualified and quoted. */
const columnName = /^(?:(?:[\p{L}\p{N}_$]+|`[^`]+`|"[^"]+"|\[[^\]]+\])(?:\.(?!$)|$))+$/u

/** Returns the expressions of some flows. A mere name is none if the flow is no copy: it refers to a subquery. */
function expressionsOf(edges: Edge[]): Pick<Formula, 'expressions' | 'lacksExpression'> {
  const sources = edges.filter(e => !e.coarse).flatMap(e => e.sources)
  const lacking = sources
    .filter(
      ({kinds, expression}) =>
        expression
          ? columnName.test(expression.trim()) && !isCopy({kinds: kinds as DependencyKind[]})
          : kinds.includes('TRANSFORMATION') || kinds.includes('AGGREGATION'), // copies and conditions need none
    )
    .map(s => s.expression)
  const all = distinct(edges.flatMap(e => e.sources).flatMap(s => s.expression ?? []))
  return {expressions: all.filter(e => !lacking.includes(e)), lacksExpression: lacking.length > 0}
}

/** An expression in the SQL of a step, with its alias or an empty name. */
export interface InnerFormula {
  name: string
  expression: string
}

/** Returns the expressions on the way to a column that its flows do not have, such as those of subqueries. */
export function innerFormulas(expressions: string[], clips: {formulas: InnerFormula[]}[]): InnerFormula[] {
  const plain = (text: string): string => text.replace(/\s+/g, '').toLowerCase()
  const known = new Set(expressions.map(plain))
  const inner = clips.flatMap(clip => clip.formulas).filter(f => !known.has(plain(f.expression)))
  return [...new Map(inner.map(f => [`${f.name} ${plain(f.expression)}`, f])).values()]
}

function howOf(edges: Edge[], written: boolean): Formula['how'] {
  if (edges.length === 0) return written ? 'NO_INPUT' : 'SOURCE'
  return edges.every(e => e.coarse) ? 'COARSE' : edges.every(isCopy) ? 'COPY' : 'COMPUTED'
}

/** Joins the inputs of each data store. */
function byStore(inputs: Input[]): Input[] {
  const joined = new Map<string, Input>()
  for (const input of inputs) {
    const columns = [...(joined.get(input.store)?.columns ?? []), ...input.columns].sort()
    joined.set(input.store, {...input, columns})
  }
  return [...joined.values()].sort((a, b) => a.name.localeCompare(b.name) || a.store.localeCompare(b.store))
}

/** Orders data stores by their longest way to the root, so that each comes after all that read it. Cycles are cut. */
function fromRoot(root: string, inputsOf: (store: string) => string[]): string[] {
  const seen = new Set<string>()
  const finished: string[] = []
  const visit = (store: string) => {
    if (seen.has(store)) return
    seen.add(store)
    inputsOf(store).toReversed().forEach(visit)
    finished.push(store)
  }
  visit(root)
  const levels = new Map<string, number>()
  const placed = new Set<string>()
  for (const store of finished.reverse()) {
    const level = levels.get(store) ?? 0
    placed.add(store)
    for (const input of inputsOf(store)) {
      if (!placed.has(input)) levels.set(input, Math.max(levels.get(input) ?? 0, level + 1))
    }
  }
  return finished.sort((a, b) => (levels.get(a) ?? 0) - (levels.get(b) ?? 0))
}

/** Returns the steps of the upstream lineage of a column, that of the column first. */
export function stepsOf({nodes, edges}: Lineage, root: string): Step[] {
  const inputs = new Map<string, Input>()
  const steps = new Map<string, Step>()
  for (const {node} of nodes) {
    const store = node.__typename === 'Column' ? node.dataStore : node
    inputs.set(node.id, {store: store.id, name: store.name, columns: node.__typename === 'Column' ? [node.path] : []})
    steps.set(store.id, {store, formulas: [], processes: []})
  }
  for (const {node} of nodes) {
    const step = steps.get(inputs.get(node.id)!.store)!
    const all = edges.filter(e => e.to === node.id && inputs.has(e.from))
    const into = all.filter(e => e.from !== e.to || !isCopy(e))
    const keepsRows = into.length < all.length
    const producers = into.length === 0 && node.__typename === 'Column' ? node.dataStore.producers : []
    step.formulas.push({
      id: node.id,
      column: node.__typename === 'Column' ? node.path : '',
      how: howOf(into, keepsRows || producers.length > 0),
      kinds: distinct(into.flatMap(e => e.kinds)),
      ...expressionsOf(into),
      keepsRows,
      inputs: byStore(into.map(e => inputs.get(e.from)!)),
    })
    for (const process of [...all.flatMap(e => e.sources).map(s => s.process), ...producers]) {
      if (process && !step.processes.some(p => p.id === process.id)) step.processes.push(process)
    }
  }
  for (const step of steps.values()) {
    // A data store that is merely read as a whole has nothing to say beside its columns.
    const telling = step.formulas.filter(f => f.column || f.how !== 'SOURCE')
    step.formulas = (telling.length > 0 ? telling : step.formulas).sort((a, b) => a.column.localeCompare(b.column))
  }
  const first = inputs.get(root)?.store
  if (!first) return []
  const inputsOf = (store: string) => steps.get(store)!.formulas.flatMap(f => f.inputs.map(i => i.store))
  const ordered = fromRoot(first, inputsOf)
  return distinct([...ordered, ...steps.keys()]).map(store => steps.get(store)!)
}
