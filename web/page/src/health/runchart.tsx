// The runs of a job as a chart of their durations over time, and as a table.
import {useState, type KeyboardEvent, type ReactNode} from 'react'
import type {RunsQuery} from '../api/generated'
import {DataTable, Time} from '../datatable'
import {formatShortTime, language, t, term} from '../messages'
import {formatDuration, ticksOf} from './format'
import './runchart.css'
import {RunLineage} from './runlineage'
import {word} from './words'

type Run = RunsQuery['runs']['runs'][number]

const durationOf = (r: Run): number | null => (r.endedAt ? Date.parse(r.endedAt) - Date.parse(r.startedAt) : null)

function durationText(run: Run): string {
  const duration = durationOf(run)
  return duration === null ? word('notEnded') : formatDuration(duration)
}

const shapes: Record<string, string> = {
  COMPLETE: 'M2 7a5 5 0 1 0 10 0a5 5 0 1 0-10 0',
  FAIL: 'M3 1l4 4 4-4 2 2-4 4 4 4-2 2-4-4-4 4-2-2 4-4-4-4z',
  ABORT: 'M2 2h10v10H2z',
}
const runningShape = 'M7 1l6 11H1z'

const Mark = ({state}: {state: string}): ReactNode => (
  <svg className={`run-mark ${state.toLowerCase()}`} width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
    <path d={shapes[state] ?? runningShape} />
  </svg>
)

/** Shows runs, which are sorted newest first. Selecting one, in the chart or in the table, shows its lineage. */
export function RunChart({id, runs}: {id: string; runs: Run[]}): ReactNode {
  const [open, setOpen] = useState<string | null>(null)
  const toggle = (runId: string) => setOpen(open === runId ? null : runId)
  const headings = (['started', 'state', 'duration', 'rows', 'error'] as const).map(key => word(key))
  return (
    <>
      <Plot runs={runs.toReversed()} open={open} toggle={toggle} />
      <DataTable label={t('runs')} headings={headings} numbers={[2, 3]}>
        {runs.flatMap(r => [
          <tr key={r.runId}>
            <td>
              <button
                className="link"
                title={t('runLineage')}
                aria-expanded={open === r.runId}
                onClick={() => toggle(r.runId)}
              >
                <Time at={r.startedAt} />
              </button>
            </td>
            <td>
              <Mark state={r.state} /> {term(r.state)}
            </td>
            <td className="number">{durationText(r)}</td>
            <td className="number">{r.rows?.toLocaleString(language)}</td>
            <td>{r.error}</td>
          </tr>,
          open === r.runId && (
            <tr key={`lineage of ${r.runId}`}>
              <td colSpan={headings.length}>
                <RunLineage id={id} runId={r.runId} />
              </td>
            </tr>
          ),
        ])}
      </DataTable>
    </>
  )
}

const percent = (share: number): string => `${100 * share}%`

/** Draws runs, which are sorted oldest first. It is one tab stop, and the arrow keys move between the runs. */
function Plot({runs, open, toggle}: {runs: Run[]; open: string | null; toggle: (runId: string) => void}): ReactNode {
  const [pointed, setPointed] = useState<string | null>(null)
  const current = runs.find(r => r.runId === pointed) ?? runs.at(-1)!
  const describe = (r: Run) => `${formatShortTime(r.startedAt)} · ${term(r.state)} · ${durationText(r)}`
  const [from, to] = [Date.parse(runs[0]!.startedAt), Date.parse(runs.at(-1)!.startedAt)]
  const top = 1.1 * Math.max(1000, ...runs.map(r => durationOf(r) ?? 0))
  // The round steps begin at a minute, so shorter runs get the longest duration as their only tick.
  const ticks = top < 60_000 ? [0, top / 1.1] : ticksOf(0, top, 0)
  const move = (e: KeyboardEvent<HTMLElement>) => {
    const i = runs.indexOf(current)
    const next = {ArrowLeft: i - 1, ArrowRight: i + 1, Home: 0, End: runs.length - 1}[e.key]
    if (next === undefined) return
    e.preventDefault()
    e.currentTarget.querySelectorAll('button')[next]?.focus()
  }
  return (
    <figure className="run-chart">
      <figcaption>
        {word('runChart')} <span className="quiet">{describe(current)}</span>
      </figcaption>
      <div className="plot" role="group" aria-label={word('runChart')} onKeyDown={move}>
        {ticks.map(tick => (
          <div key={tick} className="tick" style={{bottom: percent(tick / top)}} aria-hidden="true">
            <span>{formatDuration(tick)}</span>
          </div>
        ))}
        <div className="points">
          {runs.map(r => (
            <button
              key={r.runId}
              style={{
                left: percent(to > from ? (Date.parse(r.startedAt) - from) / (to - from) : 0.5),
                height: percent((durationOf(r) ?? 0) / top),
              }}
              tabIndex={r === current ? 0 : -1}
              aria-label={describe(r)}
              aria-pressed={open === r.runId}
              onFocus={() => setPointed(r.runId)}
              onMouseEnter={() => setPointed(r.runId)}
              onClick={() => toggle(r.runId)}
            >
              <Mark state={r.state} />
            </button>
          ))}
        </div>
      </div>
      <div className="span" aria-hidden="true">
        <Time at={runs[0]!.startedAt} />
        {to > from && <Time at={runs.at(-1)!.startedAt} />}
      </div>
    </figure>
  )
}
