import {useQueryClient} from '@tanstack/react-query'
import {CircleAlert, LoaderCircle, TriangleAlert} from 'lucide-react'
import {useEffect, useState, type ReactNode} from 'react'
import {ApiError, isForbidden, restartQueries} from './api/client'
import {isComponent} from './component/mode'
import type {Cause} from './doubts/causes'
import {DoubtNote} from './doubts/note'
import {t} from './messages'
import {Forbidden, Unauthenticated} from './signin'
import {usePlaceState} from './place'

/** A spinner that offers to try again once it has been there for five seconds. */
function Spinner({size}: {size: number}) {
  const [slow, setSlow] = useState(false)
  const queries = useQueryClient()
  useEffect(() => {
    const timer = setTimeout(() => setSlow(true), 5000)
    return () => clearTimeout(timer)
  }, [slow])
  return (
    <>
      <LoaderCircle className="spin" size={size} aria-hidden="true" /> {t(slow ? 'slow' : 'loading')}
      {slow && <button onClick={() => { setSlow(false); restartQueries(queries) }}>{t('retry')}</button>}
    </>
  )
}

export const Loading = () => <p className="empty" role="status"><Spinner size={18} /></p>

/** Shows the first elements of a long list, and a button for more. */
export function Paged<T>({list, size: pageSize = 100, children}: {list: readonly T[]; size?: number; children: (shown: T[]) => ReactNode}) {
  const [length, setLength] = usePlaceState(`list of ${list.length}`, pageSize)
  return (
    <>
      {children(list.slice(0, length))}
      {list.length > length && <button className="action" onClick={() => setLength(length + pageSize)}>{t('more', list.length - length)}</button>}
    </>
  )
}

/** Shows why there is nothing to see, and what can be done. */
export function Failure({error, retry}: {error: Error; retry?: () => void}) {
  // The site around a web component signs its readers in.
  if (!isComponent && error instanceof ApiError && error.code === 'UNAUTHENTICATED') return <Unauthenticated />
  if (!isComponent && retry && isForbidden(error)) return <Forbidden reason={error.message} retry={retry} />
  return (
    <div className="empty" role="alert">
      <CircleAlert size={22} aria-hidden="true" />
      <p>{error.message}</p>
      {retry && <button onClick={retry}>{t('retry')}</button>}
    </div>
  )
}

export interface Note {
  /** The kinds legend and line explain the dot and a style of line. */
  kind: 'gap' | 'cut' | 'info' | 'added' | 'gone' | 'changed' | 'legend' | 'line'
  text: string
  title?: string
  action?: () => void
  /** The doubts that the note expands to. */
  causes?: Cause[]
}

/** Lists what is missing from a picture, and what its lines mean. */
export function Notes({notes, busy}: {notes: Note[]; busy?: boolean}) {
  if (notes.length === 0 && !busy) return null
  const legend = notes.filter(n => n.kind === 'legend' || n.kind === 'line')
  return (
    <ul className="notes" aria-live="polite">
      {busy && <li><Spinner size={13} /></li>}
      {notes.filter(n => !legend.includes(n)).map(n => <NoteItem key={n.text} note={n} />)}
      {legend.length > 0 && <li className="key"><details><summary>{t('legend')}</summary>{legend.map(n => <p key={n.text} className={n.kind}>{n.text}</p>)}</details></li>}
    </ul>
  )
}

function NoteItem({note: {kind, text, title, action, causes}}: {note: Note}) {
  return (
    <li className={kind} title={title}>
      {(kind === 'gap' || kind === 'cut') && <TriangleAlert size={13} aria-hidden="true" />}
      {action ? <button onClick={action}>{text}</button> : causes ? <DoubtNote text={text} causes={causes} /> : text}
    </li>
  )
}
