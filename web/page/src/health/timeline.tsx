// The critical path of a deadline, with a bar for each task.
import type {DeadlineQuery} from '../api/generated'
import {formatClock, t, term} from '../messages'
import {showLineage} from '../view'
import {ticksOf} from './format'

interface Props {
  tasks: DeadlineQuery['deadlines']['deadlines'][number]['criticalPath']
  due: number
  now: number
}

/** Only the times of a job that is done, and the start of a running one, are facts. */
const spans = {
  DONE: 'timeSpan',
  RUNNING: 'runningSpan',
  WAITING: 'expectedSpan',
  FAILED: 'runAgain',
  STALE: 'runAgain',
} as const

export function Timeline({tasks, due, now}: Props) {
  const times = [due, ...tasks.flatMap(task => [task.start, task.finish, task.latestFinish].map(Date.parse))]
  const margin = Math.max((Math.max(...times) - Math.min(...times)) / 40, 1000)
  const from = Math.min(...times) - margin
  const to = Math.max(...times) + margin
  const share = (duration: number) => `${(100 * duration) / (to - from)}%`
  const left = (time: number) => ({left: share(time - from)})
  return (
    <div className="timeline">
      <div className="axis" aria-hidden="true">
        {ticksOf(from, to, due).map(time => (
          <span key={time} className={time === due ? 'due' : ''} style={left(time)}>
            {formatClock(time)}
          </span>
        ))}
      </div>
      <ol aria-label={t('criticalPath')}>
        {tasks.map(({process, state, error, start, finish, latestFinish}) => (
          <li key={process.id}>
            <div>
              <button onClick={() => showLineage(process.id)}>{process.name}</button>
              <small className={state === 'FAILED' || state === 'STALE' ? 'bad' : ''} title={error ?? ''}>
                {`${term(state)} · ${t(spans[state], formatClock(start), formatClock(finish))} · ${t('latestBy', formatClock(latestFinish))}`}
              </small>
            </div>
            <div className="track" aria-hidden="true">
              <i
                className={`bar ${state.toLowerCase()}`}
                style={{...left(Date.parse(start)), width: share(Date.parse(finish) - Date.parse(start))}}
              />
              <i className="latest" style={left(Date.parse(latestFinish))} />
              <i className="due" style={left(due)} />
              {now > from && now < to && <i className="now" style={left(now)} />}
            </div>
          </li>
        ))}
      </ol>
      <p className="quiet">{t('timelineHint')}</p>
    </div>
  )
}
