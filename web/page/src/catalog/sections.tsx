// The sections of the page of a data store or job, but for its columns.
import {lazy, Suspense, useState, type ReactNode} from 'react'
import {useApi} from '../api/client'
import {DetailsDocument, HistoryDocument, NeighboursDocument, type DetailsQuery} from '../api/generated'
import {Destinations} from '../lineage/destinations'
import {Task} from '../lineage/task'
import {verdictsAround} from '../lineage/unseen'
import {Usage} from '../lineage/usage'
import {FindingLink, Link} from '../link'
import {formatTime, t} from '../messages'
import {missingFrom} from '../missing'
import {Loading, Notes, Paged} from '../state'
import {NodeTable} from './nodetable'
import {shownName} from '../names'
import {useView} from '../view'
import {Count, None} from '../outage'

const Code = lazy(() => import('./code'))

export type Details = NonNullable<DetailsQuery['node']>

/** Shows the definition of a job. Beside its table, it has its name. */
export function Definition({id, named}: {id: string; named: boolean}): ReactNode {
  const result = useApi(DetailsDocument, {of: {id}})
  const {line} = useView()
  const job = result.data?.node
  if (job?.__typename !== 'Process') return <Notes notes={missingFrom(result)} busy={result.isLoading} />
  return (
    <section className="definition">
      {named && (
        <h2>
          {t('producers')} <Link to={{about: id}}>{job.name}</Link> <small>{job.dialect}</small>
        </h2>
      )}
      <Task node={job} past={false} />
      {job.unresolved.length > 0 && <p className="warning">{`${t('unresolved')}: ${job.unresolved.join(', ')}`}</p>}
      {job.sql || job.source ? (
        <Suspense fallback={<Loading />}>
          <div className="codes">
            {job.source && <Code title={t('sourceCode')} {...job.source} />}
            {job.sql && (
              <Code
                title={t(job.source ? 'compiledSql' : 'sql')}
                text={job.sql}
                language="sql"
                job={id}
                line={Number(line)}
              />
            )}
          </div>
        </Suspense>
      ) : (
        <None className="quiet">{t('noSql')}</None>
      )}
    </section>
  )
}

/** Lists what directly flows into a data store and out of it, and who reads it. */
export function Neighbours({store}: {store: Extract<Details, {__typename: 'DataStore'}>}): ReactNode {
  const result = useApi(NeighboursDocument, {of: {id: store.id}})
  const nodes = result.data?.lineage.nodes.toSorted((a, b) => a.node.name.localeCompare(b.node.name))
  return (
    <>
      <Notes notes={missingFrom(result)} busy={result.isLoading} />
      {nodes &&
        (['upstream', 'downstream'] as const).map(side => {
          const near = nodes.filter(n => n[side]).map(n => n.node)
          const verdicts = verdictsAround(store.id, side, result.data?.lineage.edges ?? [])
          return (
            <section key={side}>
              <h2>
                {t(side === 'upstream' ? 'madeOf' : 'feeds')} <Count of={near.length} />
              </h2>
              <Paged list={near}>{shown => <NodeTable nodes={shown} verdicts={verdicts} />}</Paged>
            </section>
          )
        })}
      <Links title={t('consumers')} list={store.consumers} />
      {store.storeKind !== 'DASHBOARD' && <Destinations id={store.id} />}
      <Usage id={store.id} kind={store.storeKind} />
    </>
  )
}

/** Lists nodes with links to their pages. */
export function Links({title, list}: {title: string; list: readonly {id: string; name: string}[]}): ReactNode {
  if (list.length === 0) return null
  return (
    <section>
      <h2>
        {title} <Count of={list.length} />
      </h2>
      <Paged list={list.toSorted((a, b) => a.name.localeCompare(b.name))}>
        {shown => (
          <ul>
            {shown.map(n => (
              <li key={n.id}>
                <Link to={{about: n.id}} title={n.name}>
                  {shownName(n)}
                </Link>
              </li>
            ))}
          </ul>
        )}
      </Paged>
    </section>
  )
}

const historyDays = 30
const day = 86_400_000

/** Lists the changes of SQL and schemas that can have altered the data of a node. */
export function History({node}: {node: Details}): ReactNode {
  const [now] = useState(Date.now)
  const ago = (days: number) => new Date(now - days * day).toISOString().slice(0, 19) + 'Z'
  const result = useApi(HistoryDocument, {of: {id: node.id}, since: ago(historyDays)})
  const found = result.data?.rootCause
  const changes = found?.suspects
    .flatMap(s => [s.cause, ...s.consequences])
    .filter(f => f.kind.startsWith('CHANGED_'))
    .toSorted((a, b) => Date.parse(b.since) - Date.parse(a.since))
  const notes = missingFrom(result)
  if (
    found &&
    (found.suspectCount > found.suspects.length || found.suspects.some(s => s.consequenceCount > s.consequences.length))
  ) {
    notes.push({kind: 'cut', text: t('moreChanges')})
  }
  return (
    <>
      <p className="links">
        {[1, 7, historyDays].map(days => (
          <Link key={days} to={{of: node.id, at: ago(days), compare: true}}>
            {t('compareDays', days)}
          </Link>
        ))}
      </p>
      <section>
        <h2>{t('changesUpstream', historyDays)}</h2>
        <Notes notes={notes} busy={result.isLoading} />
        {changes?.length === 0 && <None className="quiet">{t('noneKnown')}</None>}
        <ul className="history-list">
          {changes?.map((f, i) => (
            <li key={i}>
              <time dateTime={f.since}>{formatTime(f.since)}</time>
              <span>
                <Link to={{about: f.node.id}}>{shownName(f.node)}</Link> {f.evidence} <FindingLink finding={f} />
              </span>
            </li>
          ))}
        </ul>
      </section>
    </>
  )
}
