// How lists name nodes: as schema.table or schema.table.column, with only those other facts in which the rows differ.
import {briefName, shortNamespace} from './lineage/graph'

interface Named {
  name: string
  path?: string
  restricted?: boolean
}

/** After a file name or a title, a dot would not set a column apart. */
const separatorAfter = (store: string): string => (/[/ ]/.test(store) ? ' › ' : '.')

/** Joins the name of a data store and a column, if there is one. */
export const columnName = (store: string, column: string | null | undefined): string =>
  column ? store + separatorAfter(store) + column : store

/** Returns the name of a node as it is shown. */
export const shownName = ({name, path, restricted}: Named): string =>
  briefName(name) + (!path || (restricted && name === path) ? '' : separatorAfter(name) + path)

export interface Placed {
  name: string
  namespace: string
  region: string | null
}

/** Returns what the shown name leaves out: the database or the folders, the server, and the region if there are several. */
export function whereabouts({name, namespace, region}: Placed, hasRegions: boolean): string[] {
  const brief = briefName(name)
  const before = name.endsWith(brief) ? name.slice(0, -brief.length).replace(/[./]$/, '') : ''
  return [before, shortNamespace(namespace), (hasRegions && region) || '']
}

/** Separates the facts that all rows share from those of each row. factsOf returns the same kinds of facts for each. */
export function splitFacts<Row>(
  rows: readonly Row[],
  factsOf: (row: Row) => string[],
): {shared: string; own: (row: Row) => string} {
  const [first = [], ...others] = rows.map(factsOf)
  const isShared = first.map((fact, i) => others.every(facts => facts[i] === fact))
  const join = (facts: string[], shared: boolean) =>
    facts.filter((fact, i) => fact && isShared[i] === shared).join(' · ')
  return {shared: join(first, true), own: row => join(factsOf(row), false)}
}

/** Returns the beginning of a description in one line, without its Markdown. */
export const excerptOf = (description: string | null): string =>
  (description ?? '')
    .slice(0, 400)
    .replace(/^ {0,3}(#{1,6}|>|[-*+]) +/gm, '')
    .replace(/!?\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/(?<![\w*])(\*{1,2}|__)(\S(?:.*?\S)??)\1(?![\w*])/g, '$2')
    .replaceAll('`', '')
    .replace(/\s+/g, ' ')
    .trim()
