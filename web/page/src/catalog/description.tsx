import {lazy, Suspense, useState, type ReactNode} from 'react'
import {isWithheld} from '../api/client'
import {t} from '../messages'
import {excerptOf} from '../names'
import {usePlaceState} from '../place'

const Markdown = lazy(() => import('./markdown'))

const markup = /[`*[|#\n]|__|https?:/
/** A longer text is shown as it is, since parsing some Markdown takes quadratic time. */
const maxMarkdown = 10_000
const [lineLength, foldedLength, foldedLines] = [60, 900, 14]

/** Shows the description of a node. A long one is folded. */
export function Description({text}: {text: string | null}): ReactNode {
  const [open, setOpen] = useState(false)
  if (!text) return null
  if (isWithheld(text)) return <p className="quiet">{text}</p>
  const isLong = text.length > foldedLength || text.split('\n').length > foldedLines
  const plain = <p className="plain">{text}</p>
  return (
    <div className="description">
      <div className={isLong && !open ? 'folded' : ''} onFocus={() => setOpen(true)}>
        {markup.test(text) && text.length <= maxMarkdown ? (
          <Suspense fallback={plain}>
            <Markdown text={text} />
          </Suspense>
        ) : (
          plain
        )}
      </div>
      {isLong && (
        <button className="link" aria-expanded={open} onClick={() => setOpen(!open)}>
          {t(open ? 'showLess' : 'showAll')}
        </button>
      )}
    </div>
  )
}

/** Shows the description of a column in one line, until it is clicked. */
export function BriefDescription({id, text}: {id: string; text: string | null}): ReactNode {
  const [open, setOpen] = usePlaceState(`description of ${id}`, false)
  if (open || !text || (text.length <= lineLength && !markup.test(text))) return <Description text={text} />
  return (
    <button className="one-line" aria-expanded={false} title={t('showAll')} onClick={() => setOpen(true)}>
      {excerptOf(text) || text}
    </button>
  )
}
