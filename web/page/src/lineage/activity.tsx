// Whether a job still runs, which job has taken its place, and its variants.
import type {ReactNode} from 'react'
import {useApi} from '../api/client'
import {JobActivityDocument} from '../api/generated'
import {formatDuration} from '../health/format'
import {Link} from '../link'
import {formatShortTime, t} from '../messages'
import {missingFrom} from '../missing'
import {Notes, Paged} from '../state'
import './activity.css'
import {isActive} from './aside'
import {briefName} from './graph'

const hints = {DORMANT: 'dormantHint', ONE_OFF: 'oneOffHint', ENDED: 'endedHint'} as const
const day = 86_400

const describeInterval = (seconds: number) =>
  seconds > 1.9 * day ? t('everyDays', Math.round(seconds / day)) : t('every', formatDuration(seconds * 1000))

/** Shows nothing for an active job whose runs are alike. The static site has no runs, and so no answer. */
export function JobActivity({id}: {id: string}): ReactNode {
  const result = useApi(JobActivityDocument, {of: {id}})
  const job = result.data?.node?.__typename === 'Process' ? result.data.node : undefined
  return (
    <>
      <Notes notes={missingFrom(result)} />
      {job && job.activity !== 'ACTIVE' && (
        <p className="notice" role="note">
          {t(hints[job.activity])}{' '}
          {job.successor && (
            <>
              {t('successor')} <Link to={{about: job.successor.id}}>{job.successor.name}</Link>
            </>
          )}
        </p>
      )}
      {job && job.variants.length > 0 && (
        <section className="variants">
          <h2>
            {t('variants')} <small>{job.variants.length}</small>
          </h2>
          <Paged list={job.variants} size={5}>
            {shown =>
              shown.map((v, i) => (
                <p key={i}>
                  <Stores list={v.reads} /> → <Stores list={v.writes} />
                  <small className="quiet">
                    {[
                      !isActive(v) && t(v.activity),
                      v.intervalSeconds && describeInterval(v.intervalSeconds),
                      v.firstSeen && t('firstRunAt', formatShortTime(v.firstSeen)),
                      v.lastSeen && t('lastRunAt', formatShortTime(v.lastSeen)),
                    ]
                      .filter(Boolean)
                      .join(' · ')}
                  </small>
                </p>
              ))
            }
          </Paged>
        </section>
      )}
    </>
  )
}

function Stores({list}: {list: readonly {id: string; name: string}[]}) {
  if (list.length === 0) return t('runNone')
  return list.map((store, i) => (
    <span key={store.id} title={store.name}>
      {i > 0 && ', '}
      <Link to={{about: store.id}}>{briefName(store.name)}</Link>
    </span>
  ))
}
