// How the rows of a report are shown, and where they lead.
import type {PathNodeFragment, ReportQuery, ReportValueFragment, ReportValueType} from '../api/generated'
import {formatDuration} from '../health/format'
import {columnName} from '../names'
import type {View} from '../view'

export type Report = ReportQuery['report']
export type Row = Report['rows'][number]

/** Returns the reason of a row, with the columns on its path written as everywhere else in the web UI. */
export const reasonOf = ({reason, path}: Pick<Row, 'reason' | 'path'>): string =>
  path.reduce(
    (text, n) => ('path' in n ? text.replaceAll(`${n.name}#${n.path}`, () => columnName(n.name, n.path)) : text),
    reason,
  )

/** Returns a value as text: a dash if it is unknown, and with a tilde if it is an estimate. */
export function formatValue(
  {text, number, estimated}: ReportValueFragment,
  type: ReportValueType,
  language: string,
): string {
  const value = number === null ? text : formatNumber(number, type, language)
  return value === null ? '–' : estimated ? `~${value}` : value
}

function formatNumber(n: number, type: ReportValueType, language: string): string {
  switch (type) {
    case 'PERCENT':
      return n.toLocaleString(language, {style: 'percent', maximumFractionDigits: 1})
    case 'SECONDS':
      return n < 10 ? `${n.toLocaleString(language, {maximumFractionDigits: 2})}s` : formatDuration(n * 1000)
    case 'TIME':
      return new Date(n * 1000).toLocaleString(language, {dateStyle: 'medium', timeStyle: 'short', hourCycle: 'h23'})
    default:
      return n.toLocaleString(language, Math.abs(n) < 1 ? {maximumSignificantDigits: 2} : {maximumFractionDigits: 2})
  }
}

/** Returns the columns that have a value in some row or that the rows are sorted by, each with the index of its cells. */
export function filledColumns(
  {columns, rows}: Pick<Report, 'columns' | 'rows'>,
  sort: string,
): (Report['columns'][number] & {index: number})[] {
  const isKnown = (cell?: ReportValueFragment) => (cell?.text ?? cell?.number ?? null) !== null
  return columns
    .map((column, index) => ({...column, index}))
    .filter(({key}) => key !== 'column_names') // too long for a cell, and the reason has the first of them
    .filter(({key, index}) => key === sort || rows.some(row => isKnown(row.cells[index])))
}

type Order = Pick<View, 'sort' | 'descending'>

/** Returns the order after a click on a column: the largest numbers or the first texts first, the reverse, and then the report's own. */
export function nextOrder(now: Order, key: string, type: ReportValueType): Order {
  const descending = type !== 'TEXT'
  if (now.sort !== key) return {sort: key, descending}
  return now.descending === descending ? {sort: key, descending: !descending} : {sort: '', descending: false}
}

const storeOf = (n: PathNodeFragment): string[] =>
  n.__typename === 'Column' ? [n.dataStore.id] : n.__typename === 'DataStore' ? [n.id] : []

/** Returns the picture of a row's node, reduced to the data stores of its path if that leads anywhere. */
export function pictureOf(node: PathNodeFragment, path: readonly PathNodeFragment[]): Partial<View> {
  const stores = [...new Set([...path, node].flatMap(storeOf))]
  const trail = stores.length > 1 ? stores : []
  if (node.__typename !== 'Column') return {of: node.id, trail}
  return {of: node.dataStore.id, selected: node.id, trail}
}

/** Returns the options in the address, which have the form name=value. */
export const parseOptions = (options: readonly string[]): {name: string; value: string}[] =>
  options.map(option => {
    const [name = '', ...value] = option.split('=')
    return {name, value: value.join('=')}
  })

/** Returns a report as the cells of a file, with numbers and times as programs read them. */
export function csvRows({columns, rows}: Pick<Report, 'columns' | 'rows'>): string[][] {
  const plain = ({text, number}: ReportValueFragment, i: number) =>
    number === null
      ? (text ?? '')
      : columns[i]?.type === 'TIME'
        ? new Date(number * 1000).toISOString()
        : String(number)
  const estimated = (row: Row) => columns.filter((_, i) => row.cells[i]?.estimated).map(c => c.key)
  return [
    ['kind', 'namespace', 'name', ...columns.map(c => c.key), 'estimated', 'reason', 'owners', 'path'],
    ...rows.map(r => [
      r.kind,
      r.namespace ?? '',
      r.name,
      ...r.cells.map(plain),
      estimated(r).join(' '),
      r.reason,
      r.node?.owners.join(', ') ?? '',
      r.path.map(n => n.name + ('path' in n ? '#' + n.path : '')).join(' → '),
    ]),
  ]
}
