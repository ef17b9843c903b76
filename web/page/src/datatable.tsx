// The parts of the tables about operations, runs and reads.
import type {ReactNode} from 'react'
import './datatable.css'
import {formatTime} from './messages'

interface Props {
  label: string
  headings: string[]
  /** The indexes of the columns with numbers, whose cells have the class "number". */
  numbers?: number[]
  children: ReactNode
}

export function DataTable({label, headings, numbers = [], children}: Props): ReactNode {
  return (
    <div className="data-table" role="group" aria-label={label} tabIndex={0}>
      <table>
        <thead>
          <tr>
            {headings.map((text, i) => (
              <th key={i} className={numbers.includes(i) ? 'number' : undefined}>
                {text}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  )
}

export type Tone = 'good' | 'wrong' | 'unsure' | 'neutral'

export function Status({tone, children}: {tone: Tone; children: ReactNode}): ReactNode {
  return <span className={`status-badge ${tone}`}>{children}</span>
}

export function Time({at, otherwise = ''}: {at: string | null; otherwise?: string}): ReactNode {
  return at ? <time dateTime={at}>{formatTime(at)}</time> : <span className="quiet">{otherwise}</span>
}

/** Returns a time in milliseconds as the value of a datetime-local field. */
export const localInput = (time: number): string =>
  new Date(time - new Date(time).getTimezoneOffset() * 60_000).toISOString().slice(0, 16)
