// The question that a view answers, as GraphQL and as commands.
import type {NodeSummaryFragment} from '../api/generated'
import {shellWord} from '../copy'
import type {View} from '../view'
import {allHops, isColumn, nameOf, valueKinds} from './graph'
import type {Depth} from './model'
import {parseScope} from './scope'

export const changes = ['DROP', 'RENAME', 'RETYPE', 'DATA'] as const
export type Change = (typeof changes)[number]

/** Returns the changes that a node can undergo. */
export const changesOf = (id: string): Change[] => changes.filter(c => c !== 'RETYPE' || isColumn(id))

export const changeOf = (view: View): Change =>
  changesOf(view.selected || view.of).find(c => c === view.change) ?? 'DATA'

/** An argument of the query, and the flags that mean the same. */
type Option = [argument: string, ...flags: string[]] | false | ''

/** One field of the query, and one command. */
export interface Question {
  field: 'lineage' | 'impact' | 'paths'
  of: string
  /** The other end of paths. */
  to?: string
  /** Whether the expressions and the SQL of a column are asked for too. */
  explains?: boolean
  options: Option[]
}

/** What a picture has decided for itself. */
export interface Drawn {
  /** The depth of the path of a column. */
  depth: Depth | undefined
  /** Whether what only dormant and one-off flows lead to is folded. */
  activeOnly: boolean
  /** Whether nodes are left out because a probe has not seen the values in them. */
  skipUnseen: boolean
  /** The environments that are shown, if others are left out. */
  environments: string[] | undefined
}

const quote = JSON.stringify
const valuesOnly: Option = [`dependencies: [${valueKinds.join(', ')}]`, '--values-only']
const limit: Option = ['limit: 10000', '--max=10000']
const asOf = (at: string): Option => at && [`asOf: ${quote(at)}`, `--at=${at}`]

function impactOf(view: View): Question {
  const change = changeOf(view)
  const flags = {DATA: [], DROP: ['--drop'], RENAME: ['--rename='], RETYPE: [`--retype=${view.newType}`]}[change]
  const scope = (change === 'DATA' && parseScope(view.rows)) || []
  const objects = scope.map(c => `{${Object.entries(c).map(([key, value]) => `${key}: ${quote(value)}`)}}`)
  const wheres = scope.map(c => `--where=${c.column}=${c.values?.join() ?? `${c.from}..${c.to}`}`)
  const options: Option[] = [
    [`change: ${change}`, ...flags],
    change === 'RETYPE' && view.newType && [`to: ${quote(view.newType)}`],
    scope.length > 0 && [`scope: [${objects.join(', ')}]`, ...wheres],
    view.selectOnly && valuesOnly,
  ]
  return {field: 'impact', of: view.selected || view.of, options: [...options, asOf(view.at), limit]}
}

function filterOf(unimportant: boolean, {activeOnly, skipUnseen, environments}: Partial<Drawn>): Option {
  const parts = [
    ...(unimportant ? [['showUnimportant: true', '--show-hidden']] : []),
    ...(activeOnly ? [['activeOnly: true', '--active-only']] : []),
    ...(skipUnseen ? [['skipUnseen: true', '--skip-unseen']] : []),
    ...(environments ? [[`environments: ${quote(environments)}`, `--environment=${environments.join()}`]] : []),
  ]
  return parts.length > 0 && [`filter: {${parts.map(p => p[0]).join(', ')}}`, ...parts.map(p => p[1]!)]
}

/** Asks for the hops around a node, once for each side if they differ. */
function around(of: string, {up, down}: Depth, ...options: Option[]): Question[] {
  const ask = (depth: number, direction: Option): Question => ({
    field: 'lineage',
    of,
    options: [direction, [`depth: ${depth}`, `--depth=${depth}`], isColumn(of) && ['granularity: COLUMN'], ...options],
  })
  if (up === down) return [ask(up, false)]
  return [
    ...(up > 0 ? [ask(up, ['direction: UPSTREAM', '--up'])] : []),
    ...(down > 0 ? [ask(down, ['direction: DOWNSTREAM', '--down'])] : []),
  ]
}

function pictureAt(view: View, drawn: Partial<Drawn>, at: string): Question[] {
  const options = [filterOf(view.unimportant, drawn), asOf(at), limit]
  const alone = (ids: string[]) => ids.flatMap(id => around(id, {up: 0, down: 0}, asOf(at)))
  if (view.trail.length > 0) return alone(view.trail)
  if (drawn.depth) {
    return [...around(view.selected, drawn.depth, view.direct && valuesOnly, ...options), ...alone(view.pinned)]
  }
  if (view.path) {
    return [{field: 'paths', of: view.of, to: view.path, options: [[`maxDepth: ${allHops}, first: 20`], asOf(at)]}]
  }
  const grown = view.grown.flatMap(g =>
    around(g.slice(0, -1), {up: Number(g.endsWith('<')), down: Number(g.endsWith('>'))}, ...options),
  )
  return [...around(view.of, view, ...options), ...grown, ...alone(view.pinned)]
}

/** Returns the questions whose answers together have the nodes of a view. */
export function questionsOf(view: View, drawn: Partial<Drawn> = {}): Question[] {
  if (view.table === 'down') return [impactOf(view)]
  if (!view.table)
    return (view.compare && view.at ? [view.at, ''] : [view.at]).flatMap(at => pictureAt(view, drawn, at))

  // The steps of a column follow its values, also through what filters of the catalog hide.
  const of = view.selected || view.of
  const filter = filterOf(view.unimportant || isColumn(of), isColumn(of) ? {} : drawn)
  return around(of, {up: allHops, down: 0}, isColumn(of) && valuesOnly, filter, asOf(view.at), limit).map(question => ({
    ...question,
    explains: isColumn(of) && !view.at,
  }))
}

const node = 'id namespace name ... on Column { path }'
const steps = 'steps { dataStore { name } column formulas { expression } conditions { kind query text } sql } complete'
const selections = {
  lineage: `nodes { distance node { ${node} } } edges { from to coarse }`,
  impact: `affected { effect reason doubt owners node { ${node} } } tests { name reason }`,
  paths: `paths nodes { ${node} }`,
}

export function asQuery(questions: Question[]): string {
  const ref = (id: string) => `{id: ${quote(id)}}`
  const fields = questions.flatMap(({field, of, to, options}) => {
    // Paths have a direction, and the view has both.
    const subjects = to ? [`from: ${ref(of)}, to: ${ref(to)}`, `from: ${ref(to)}, to: ${ref(of)}`] : [`of: ${ref(of)}`]
    const rest = options.flatMap(option => (option ? option[0] : []))
    return subjects.map(
      s => `${field}(${[s, ...rest].join(', ')}) { ${selections[field]} complete doubts { message } }`,
    )
  })
  for (const {of} of questions.filter(q => q.explains))
    fields.push(`sqlChain(of: ${ref(of)}, depth: ${allHops}) { ${steps} }`)
  return `{ ${fields.map((field, i) => (i > 0 ? `part${i + 1}: ${field}` : field)).join('\n  ')} }`
}

/** Returns a line for each question. Names come from producers and the view from a link, so each word is quoted. */
export function asCommands(questions: Question[], server: string, nodes: Map<string, NodeSummaryFragment>): string {
  const lines = questions.map(({field, of, to, options, explains}) => {
    const [subject, other] = [nodes.get(of)!, nodes.get(to ?? '')]
    const words = [
      ...['headwater', explains ? 'explain' : field === 'impact' ? 'affected' : 'lineage', `--server=${server}`],
      ...options.flatMap(option => (option && !explains ? option.slice(1) : [])),
      ...(other ? [`--to=${other.namespace} ${nameOf(other)}`] : []),
      ...(subject.region ? [`--region=${subject.region}`] : []),
      ...['--', subject.namespace, nameOf(subject)],
    ]
    return words.map(shellWord).join(' ')
  })
  return lines.join('\n')
}
