// The dashboards that show a data store or a column.
import {ExternalLink} from 'lucide-react'
import {useApi} from '../api/client'
import {DashboardsDocument, type DashboardSummaryFragment} from '../api/generated'
import {t} from '../messages'
import {missingFrom} from '../missing'
import {Notes, Paged} from '../state'
import {showLineage, useView} from '../view'
import {KindIcon} from './card'
import {isColumn, splitName} from './graph'
import {isWebUrl} from './text'

/** Lists the dashboards downstream of a node. It shows nothing only if it is certain that there are none. */
export function Dashboards({id}: {id: string}) {
  const view = useView()
  const result = useApi(DashboardsDocument, {
    of: {id},
    granularity: isColumn(id) ? 'COLUMN' : 'DATASTORE',
    asOf: (!view.compare && view.at) || null,
    unimportant: view.unimportant,
  })
  const found = new Map<string, DashboardSummaryFragment>()
  for (const {node} of result.data?.lineage.nodes ?? []) {
    const store = node.__typename === 'Column' ? node.dataStore : node.__typename === 'DataStore' ? node : undefined
    if (store?.kind === 'DASHBOARD') found.set(store.id, store)
  }
  const own = result.data?.lineage.nodes.find(({node}) => node.__typename === 'Column' && node.id === id)?.node
  if (own?.__typename === 'Column') found.delete(own.dataStore.id) // a dashboard does not show its own column
  const notes = missingFrom(result)
  if (found.size === 0 && notes.length === 0) return null
  return (
    <section className="dashboards" aria-label={t('dashboards')}>
      <h2>
        {t('dashboards')} <small>{found.size}</small>
      </h2>
      <Notes notes={notes} />
      <Paged list={[...found.values()].toSorted((a, b) => a.name.localeCompare(b.name))}>
        {shown => (
          <ul>
            {shown.map(d => (
              <Dashboard key={d.id} dashboard={d} />
            ))}
          </ul>
        )}
      </Paged>
    </section>
  )
}

function Dashboard({dashboard: d}: {dashboard: DashboardSummaryFragment}) {
  const title = splitName(d.name)[1]
  return (
    <li>
      <button onClick={() => showLineage(d.id)} title={d.name}>
        <KindIcon kind={d.kind} size={13} />
        <span>{title}</span>
        <small>{d.owners.join(', ') || t('noOwner')}</small>
      </button>
      {d.url && isWebUrl(d.url) && (
        <a href={d.url} target="_blank" rel="noreferrer" title={d.url} aria-label={t('openDashboard', title)}>
          <ExternalLink size={13} aria-hidden="true" />
        </a>
      )}
    </li>
  )
}
