// The last runs or writes of a node, when it is due, and the deadlines that need it.
import {lazy, Suspense, useState} from 'react'
import {useApi} from '../api/client'
import {DeadlineListDocument, RunsDocument, type RunsQuery} from '../api/generated'
import {More, useLength} from '../catalog/more'
import {formatShortTime, t, term} from '../messages'
import {missingFrom} from '../missing'
import {shownName} from '../names'
import {Notes} from '../state'
import {showDeadlines, useView} from '../view'
import {formatDuration} from './format'
import {timeOf} from './problems'
import {RunLineage} from './runlineage'
import {None} from '../outage'
import {nameOf} from './urgency'

/** The chart stops growing here, since its runs would overlap. */
const mostRuns = 240
/** The default length of the query, whose answer other parts of the page share. */
const fewRuns = 7

const DeadlineForm = lazy(() => import('./deadlineform').then(m => ({default: m.DeadlineForm})))
const RunChart = lazy(() => import('./runchart').then(m => ({default: m.RunChart})))

/** Lists the last runs or writes. With chart, which needs a wide page, it shows more runs, and draws them. */
export function Runs({id, chart = false}: {id: string; chart?: boolean}) {
  const [first, grow] = useLength(`runs of ${id} ${chart}`, chart ? 30 : fewRuns)
  const result = useApi(
    RunsDocument,
    {of: {id}, at: timeOf(useView()), ...(first > fewRuns && {first})},
    {keep: first > fewRuns},
  )
  const history = result.data?.runs
  const notes = missingFrom(result)
  if (notes.length === 0 && (!history || history.runs.length + history.writes.length + history.tests.length === 0)) {
    return null
  }
  return (
    <section className="runs" aria-label={t('runs')}>
      <h2>{t('runs')}</h2>
      <Notes notes={notes} />
      {history && <History key={id} id={id} history={history} chart={chart} />}
      {history?.next && first < mostRuns && <More left={null} length={first} grow={grow} />}
    </section>
  )
}

function History({id, history, chart}: {id: string; history: RunsQuery['runs']; chart: boolean}) {
  const {due, runs, writes, tests} = history
  const [open, setOpen] = useState<string | null>(null)
  const rowsOf = (rows: number | null) => (rows === null ? '' : t('rowCount', rows))
  return (
    <>
      {due && (
        <p>
          {t('dueAt', formatShortTime(due.time))} <span className="quiet">{due.why}</span>
        </p>
      )}
      {chart && runs.length > 0 && (
        <Suspense>
          <RunChart id={id} runs={runs} />
        </Suspense>
      )}
      <ul>
        {!chart &&
          runs.map(r => (
            <li key={r.runId} title={r.error ?? ''}>
              <button
                className="link"
                title={t('runLineage')}
                aria-expanded={open === r.runId}
                onClick={() => setOpen(open === r.runId ? null : r.runId)}
              >
                <time dateTime={r.startedAt}>{formatShortTime(r.startedAt)}</time>
              </button>
              <span className={r.state === 'FAIL' || r.state === 'ABORT' ? 'bad' : ''}>
                {term(r.state)}
                {r.endedAt && ` · ${formatDuration(Date.parse(r.endedAt) - Date.parse(r.startedAt))}`}
              </span>
              <small>{rowsOf(r.rows)}</small>
              {open === r.runId && <RunLineage id={id} runId={r.runId} />}
            </li>
          ))}
        {writes.map((w, i) => (
          <li key={i} title={w.partitions.join('\n')}>
            <time dateTime={w.time}>{formatShortTime(w.time)}</time>
            <span>
              {w.partitions.at(-1)} {w.partitions.length > 1 && t('moreProblems', w.partitions.length - 1)}
            </span>
            <small>{rowsOf(w.rows)}</small>
          </li>
        ))}
      </ul>
      {tests.length > 0 && (
        <p className="quiet">{t('testsPassed', tests.length, tests.filter(x => x.passed).length)}</p>
      )}
    </>
  )
}

/** Lists the deadlines that need a node, and lets an editor give it one. */
export function Core({id, name}: {id: string; name: string}) {
  const [open, setOpen] = useState(false)
  const result = useApi(DeadlineListDocument, {through: {id}}, {enabled: open})
  const deadlines = result.data?.deadlines.deadlines
  return (
    <details className="settings" onToggle={e => setOpen(e.currentTarget.open)}>
      <summary>{t('deadlines')}</summary>
      <Notes notes={missingFrom(result)} busy={result.isLoading} />
      {deadlines?.length === 0 && <None className="quiet">{t('notNeeded')}</None>}
      <ul>
        {deadlines?.map(d => (
          <li key={d.name + d.node.id}>
            <button onClick={() => showDeadlines(d.name)}>
              {shownName({name: nameOf(d)})} <small>{`${d.priority} · ${term(d.state)}`}</small>
            </button>
          </li>
        ))}
      </ul>
      {open && (
        <Suspense>
          <DeadlineForm node={{id, name}} />
        </Suspense>
      )}
    </details>
  )
}
