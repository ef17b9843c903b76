// How often a data store was read, according to the query logs and to traces.
import {useApi} from '../api/client'
import {UsageDocument, type UsageQuery} from '../api/generated'
import {formatTime, language, t} from '../messages'
import {missingFrom} from '../missing'
import {Notes} from '../state'
import {fillDays} from './days'
import {NeededTables, NeedList} from './needs'
import {Link} from '../link'
import {readsView} from '../view'

/** The kinds of data stores that a query log could cover. Of others, it is not worth saying that none does. */
const queried = ['TABLE', 'VIEW', 'MATERIALIZED_VIEW']
const shownColumns = 5

export function Usage({id, kind}: {id: string; kind: string}) {
  return ['ENDPOINT', 'API'].includes(kind) ? <NeededTables id={id} /> : <StoreUsage id={id} kind={kind} />
}

function StoreUsage({id, kind}: {id: string; kind: string}) {
  const result = useApi(UsageDocument, {of: {id}})
  const usage = result.data?.usage
  const notes = missingFrom(result)
  if (!usage?.logged && (!queried.includes(kind) || (!usage && notes.length === 0))) return null
  return (
    <section className="usage" aria-label={t('usage')}>
      <h2>{t('usage')}</h2>
      <Notes notes={notes} />
      {usage?.logged && <Reads usage={usage} now={result.dataUpdatedAt} />}
      {usage?.logged && (
        <p>
          <Link className="text-link" to={readsView(id)}>
            {t('whoRead')}
          </Link>
        </p>
      )}
      {usage?.complete && !usage.logged && <p className="quiet">{t('notLogged')}</p>}
      {usage && usage.traced.length > 0 && (
        <>
          <h2>{t('tracedUse')}</h2>
          <NeedList list={usage.traced} />
        </>
      )}
    </section>
  )
}

function Reads({usage, now}: {usage: UsageQuery['usage']; now: number}) {
  const days = fillDays(usage.from, now, usage.days)
  const most = Math.max(1, ...usage.days.map(d => d.reads))
  const coverage = t('loggedDays', usage.days.length, days.length)
  const columns = usage.columns.slice(0, shownColumns).map(c => `${c.path} (${c.reads.toLocaleString(language)})`)
  return (
    <>
      <div className="days" role="img" aria-label={coverage}>
        {days.map(({day, reads}) => (
          <i
            key={day}
            className={reads === undefined ? 'unknown' : ''}
            style={{height: `${(100 * (reads ?? 0)) / most}%`}}
            title={`${day}: ${reads === undefined ? t('noLog') : reads.toLocaleString(language)}`}
          />
        ))}
      </div>
      <p className="quiet">{coverage}</p>
      <dl>
        <dt>{t('queries')}</dt>
        <dd>{usage.reads.toLocaleString(language)}</dd>
        <dt>{t('users')}</dt>
        <dd>{usage.users.toLocaleString(language)}</dd>
        {usage.lastRead && (
          <>
            <dt>{t('lastRead')}</dt>
            <dd>{formatTime(usage.lastRead)}</dd>
          </>
        )}
        {columns.length > 0 && (
          <>
            <dt>{t('mostRead')}</dt>
            <dd>
              {columns.join(', ') +
                (usage.columns.length > shownColumns
                  ? ` ${t('moreProblems', usage.columns.length - shownColumns)}`
                  : '')}
            </dd>
          </>
        )}
      </dl>
      {usage.readsOfUnknownColumns > 0 && <p className="warning">{t('unknownColumns', usage.readsOfUnknownColumns)}</p>}
    </>
  )
}
