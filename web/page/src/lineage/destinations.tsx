// The dashboards, pages and endpoints that show a data store or a column.
import {ExternalLink} from 'lucide-react'
import {useMemo, type ReactNode} from 'react'
import {useApi} from '../api/client'
import {DestinationsDocument} from '../api/generated'
import {t} from '../messages'
import {missingFrom} from '../missing'
import {ownersOf} from '../owners'
import {Notes, Paged} from '../state'
import {showLineage, useView} from '../view'
import {KindIcon} from './card'
import {destinationsOf, type Destination} from './certainty'
import {isColumn, splitName} from './graph'
import {isWebUrl} from './text'
import {Count} from '../outage'

const headings = {DASHBOARD: 'dashboards', PAGE: 'pages', ENDPOINT: 'endpoints'} as const
const kinds = Object.keys(headings) as (keyof typeof headings)[]

/** Lists them by kind. It shows nothing only if it is certain that there are none. */
export function Destinations({id}: {id: string}): ReactNode {
  const view = useView()
  const variables = {
    of: {id},
    granularity: isColumn(id) ? ('COLUMN' as const) : ('DATASTORE' as const),
    kinds,
    asOf: (!view.compare && view.at) || null,
    unimportant: view.unimportant,
  }
  // An edge through omitted nodes has no verdict, so only the difference between two answers tells what is unseen.
  const seen = useApi(DestinationsDocument, {...variables, skipUnseen: true})
  const hasUnseen = (seen.data?.lineage.hidden.unseen ?? 0) > 0
  const all = useApi(DestinationsDocument, {...variables, skipUnseen: false}, {enabled: hasUnseen})
  const found = useMemo(
    () => (seen.data ? destinationsOf(id, seen.data.lineage, (all.data ?? seen.data).lineage) : []),
    [id, seen.data, all.data],
  )
  const notes = missingFrom(seen, all)
  if (!found.some(d => d.store.kind in headings) && notes.length === 0) return null
  return (
    <div className="destinations">
      <Notes notes={notes} />
      {kinds.map(kind => (
        <Section key={kind} title={t(headings[kind])} list={found.filter(d => d.store.kind === kind)} />
      ))}
    </div>
  )
}

/** The heading counts what is traced. The rest is folded below it. */
function Section({title, list}: {title: string; list: Destination[]}): ReactNode {
  if (list.length === 0) return null
  const having = (certainty: Destination['certainty']) => list.filter(d => d.certainty === certainty)
  const [traced, possible, unseen] = [having('traced'), having('possible'), having('unseen')]
  return (
    <section className="dashboards" aria-label={title}>
      <h2>
        {title}{' '}
        {traced.length < list.length ? <small>{t('tracedCount', traced.length)}</small> : <Count of={list.length} />}
      </h2>
      <List list={traced} />
      {possible.length > 0 && (
        <details>
          <summary>{t('possibleCount', possible.length)}</summary>
          <List list={possible} />
        </details>
      )}
      {unseen.length > 0 && (
        <details>
          <summary title={t('unseenHint')}>{t('unseenCount', unseen.length)}</summary>
          <List list={unseen} />
        </details>
      )}
    </section>
  )
}

function List({list}: {list: Destination[]}): ReactNode {
  if (list.length === 0) return null
  return (
    <Paged list={list} size={25}>
      {shown => (
        <ul>
          {shown.map(d => (
            <Item key={d.store.id} destination={d} />
          ))}
        </ul>
      )}
    </Paged>
  )
}

function Item({destination: {store, probe}}: {destination: Destination}): ReactNode {
  const title = splitName(store.name)[1]
  const isDashboard = store.kind === 'DASHBOARD'
  const owners = ownersOf(store).names.join(', ') || (isDashboard ? t('noOwner') : '')
  return (
    <li>
      <button onClick={() => showLineage(store.id)} title={`${store.namespace} ${store.name}`}>
        <KindIcon kind={store.kind} size={13} />
        <span>{isDashboard ? title : store.name}</span>
        <small>{probe ? t(`probe ${probe}`) : owners}</small>
      </button>
      {store.url && isWebUrl(store.url) && (
        <a href={store.url} target="_blank" rel="noreferrer" title={store.url} aria-label={t('openDashboard', title)}>
          <ExternalLink size={13} aria-hidden="true" />
        </a>
      )}
    </li>
  )
}
