// The plan of a task as a tree in which data flow upwards, with the way of the selected column through it.
import {useQueries} from '@tanstack/react-query'
import type {ReactNode} from 'react'
import {request} from '../api/client'
import {InputsOfColumnDocument, type PlanOperatorFragment} from '../api/generated'
import {timeOf} from '../health/problems'
import {t, term} from '../messages'
import {missingFrom} from '../missing'
import {Notes} from '../state'
import {useView} from '../view'
import {useColumnLineage} from './columnlineage'
import {isColumn, valueKinds} from './graph'
import {wayThrough} from './way'

/** The ways of at most this many columns are looked up. The legend names them. */
const mostColumns = 8

/** An operator on the trunk of a tree. Its first input follows it, and its other inputs branch off. */
interface Item {
  operator: PlanOperatorFragment
  branches: Item[][]
  /** Whether the operator feeds another one too, below which its own inputs are drawn. */
  repeated: boolean
}

function treesOf(plan: readonly PlanOperatorFragment[]): Item[][] {
  const operators = new Map(plan.map(p => [p.number, p]))
  const drawn = new Set<number>()
  const trunk = (number: number): Item[] => {
    const items: Item[] = []
    for (let p = operators.get(number); p; p = operators.get(p.inputs[0] ?? -1)) {
      const repeated = drawn.has(p.number) && p.inputs.length > 0
      drawn.add(p.number)
      items.push({operator: p, repeated, branches: repeated ? [] : p.inputs.slice(1).map(trunk)})
      if (repeated) break
    }
    return items
  }
  const inputs = new Set(plan.flatMap(p => p.inputs))
  return plan.filter(p => !inputs.has(p.number)).map(p => trunk(p.number))
}

export function Plan({process, plan}: {process: string; plan: readonly PlanOperatorFragment[]}): ReactNode {
  const view = useView()
  const column = isColumn(view.selected) ? view.selected : ''
  const lineage = useColumnLineage(column, timeOf(view) ?? '', view).data?.lineage
  // The task may write the selected column itself, or another one on its path.
  const written = lineage?.edges.filter(e => e.sources.some(s => s.process?.id === process)).map(e => e.to) ?? []
  const targets = written.includes(column) ? [column] : [...new Set(written)].slice(0, mostColumns)
  const results = useQueries({
    queries: targets.map(id => {
      const variables = {of: {id}, asOf: timeOf(view), dependencies: valueKinds}
      return {queryKey: ['InputsOfColumn', variables], queryFn: () => request(InputsOfColumnDocument, variables)}
    }),
  })
  const answers = results.flatMap(r => r.data?.lineage ?? [])
  const nodes = new Map(answers.flatMap(a => a.nodes.map(({node}) => [node.id, node] as const)))
  const flows = answers
    .flatMap(a => a.edges)
    .flatMap(e =>
      e.sources.filter(s => s.process?.id === process).map(s => ({...s, table: nodes.get(e.from)?.name ?? ''})),
    )
  const {way, exact} = wayThrough(plan, flows)
  const names = targets.flatMap(id => nodes.get(id) ?? []).map(n => ('path' in n ? n.path : n.name))
  return (
    <section className="plan" aria-label={t('operators')}>
      <h2>{t('operators')}</h2>
      <Notes notes={missingFrom(...results)} />
      {way.size > 0 && <p className="legend">{t(exact ? 'wayOf' : 'wayOfTables', names.join(', '))}</p>}
      {treesOf(plan).map(items => (
        <Trunk key={items[0]!.operator.number} items={items} way={way} />
      ))}
    </section>
  )
}

/** The snippet of a join begins with that of its first input, which is drawn below it. */
function snippetOf({operator, snippet}: PlanOperatorFragment, next: PlanOperatorFragment | undefined): string {
  const before = operator === 'JOIN' && next?.snippet
  return (before && snippet?.startsWith(before) ? snippet.slice(before.length).trim() : snippet) ?? ''
}

function Trunk({items, way}: {items: Item[]; way: Set<number>}) {
  return (
    <ol>
      {items.map(({operator, branches, repeated}, i) => {
        const next = items[i + 1]?.operator
        const passed = way.has(operator.number)
        const fed = passed && next && way.has(next.number)
        return (
          <li key={operator.number} className={`${passed ? 'passed' : ''} ${fed ? 'fed' : ''}`}>
            <div className="operator" title={operator.snippet ?? ''} aria-current={passed}>
              <b>{term(operator.operator)}</b> {repeated && <small>{t('drawnAbove')} </small>}
              <code>{snippetOf(operator, next)}</code>
            </div>
            <div className="tip" />
            {branches.map((branch, n) => (
              <Trunk key={n} items={branch} way={way} />
            ))}
          </li>
        )
      })}
    </ol>
  )
}
