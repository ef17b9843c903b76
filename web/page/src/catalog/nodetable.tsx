// A list of nodes, each with its short name first.
import type {ReactNode} from 'react'
import {useApi} from '../api/client'
import {ProblemsOfDocument, type ListedFragment, type ProbeVerdict} from '../api/generated'
import {ProblemMark, refresh, sentenceOf} from '../health/problems'
import {KindIcon} from '../lineage/card'
import {iconOf, kindOf, splitName} from '../lineage/graph'
import {SensitiveDot} from '../lineage/marks'
import {sensitivityOf} from '../lineage/sensitivity'
import {Link} from '../link'
import {t, term} from '../messages'
import type {Result} from '../missing'
import {useHasRegions} from '../regions'
import {useLevels} from '../tagsettings'
import {Breakable} from '../breakable'
import {excerptOf, shownName, splitFacts, whereabouts} from '../names'
import {useView} from '../view'

export type Problems = ReadonlyMap<string, string[]>

/** Returns the problems of some nodes by their IDs, and the query that has found them. Its doubts matter if their absence does. */
export function useProblemsOf(
  nodes: readonly {id: string}[],
  withDoubts = false,
): [Problems, Result & {isLoading: boolean}] {
  const result = useApi(
    ProblemsOfDocument,
    {of: nodes.map(n => n.id), withDoubts},
    {enabled: nodes.length > 0, refresh},
  )
  return [new Map(result.data?.health.unhealthy.map(n => [n.id, n.problems.map(sentenceOf)])), result]
}

interface Props {
  /** What probes have found out about the edge to each node, by its ID. */
  verdicts?: ReadonlyMap<string, ProbeVerdict>
  nodes: readonly ListedFragment[]
  problems?: Problems
  /** Whether all nodes are in one folder, which then need not be named. */
  inFolder?: boolean
  /** For the columns that a search has found, how many more tables have each. */
  namesakes?: ReadonlyMap<string, number>
}

/** What all nodes share is written once, below them. */
export function NodeTable({nodes, problems, inFolder = false, namesakes, verdicts}: Props): ReactNode {
  const [hasRegions, levels, view] = [useHasRegions(), useLevels(), useView()]
  if (nodes.length === 0) return null
  const places = splitFacts(nodes, node => whereabouts(node, hasRegions))
  const owners = splitFacts(nodes, node => [node.owners.join(', ')])
  const hasOwners = nodes.some(owners.own)
  const hasDescriptions = nodes.some(node => node.description)
  const shared = [!inFolder && places.shared, owners.shared].filter(Boolean).join(' · ')

  const row = (node: ListedFragment) => {
    const column = node.__typename === 'Column' ? node : undefined
    const tags = node.__typename === 'DataStore' ? [...node.tags, ...node.columnTags] : node.tags
    const columns = node.__typename === 'DataStore' ? node.columns.totalCount : 0
    const others = namesakes?.get(node.id) ?? 0
    const verdict = verdicts?.get(node.id)
    const to = !column
      ? {about: node.id}
      : others > 0
        ? {...view, kind: 'COLUMN', filter: column.path}
        : {of: column.dataStore.id, selected: column.id}
    const name = column && others > 0 ? column.path : inFolder ? splitName(node.name)[1] : shownName(node)
    return (
      <tr key={node.id}>
        <td>
          <span className="node">
            <KindIcon kind={iconOf(node)} />
            <Link to={to} title={node.name}>
              <Breakable text={name} />
            </Link>
            <SensitiveDot sensitivity={sensitivityOf(tags, levels)} />
            <ProblemMark problems={problems?.get(node.id) ?? []} />
          </span>
          <small>{others > 0 ? t('inTables', others + 1) : places.own(node)}</small>
        </td>
        <td className="quiet">
          {[
            node.__typename === 'Process' ? t('job') : term(kindOf(node)),
            columns > 0 ? t('columnCount', columns) : column?.type,
            verdict && t(`probe ${verdict}`),
          ]
            .filter(Boolean)
            .join(' · ')}
        </td>
        {hasDescriptions && (
          <td>
            <span className="excerpt">{excerptOf(node.description)}</span>
          </td>
        )}
        {hasOwners && <td>{owners.own(node)}</td>}
      </tr>
    )
  }
  return (
    <>
      <table className="nodes stacking">
        <thead>
          <tr>
            <th>{t('name')}</th>
            <th>{t('kind')}</th>
            {hasDescriptions && <th>{t('description')}</th>}
            {hasOwners && <th>{t('owner')}</th>}
          </tr>
        </thead>
        <tbody>{nodes.map(row)}</tbody>
      </table>
      {shared && <small>{t('allRows', shared)}</small>}
    </>
  )
}
