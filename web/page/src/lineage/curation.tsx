// What the catalog adds to lineage: notices, and filters that hide nodes.
import {Megaphone} from 'lucide-react'
import type {DetailsQuery} from '../api/generated'
import {formatTime, t} from '../messages'
import type {Note} from '../state'
import type {Show, View} from '../view'

/** Returns the note that counts the hidden nodes and shows them, or the one that hides them again. */
export function unimportantNotes(view: View, count: number, show: Show): Note[] {
  if (count === 0 && !view.unimportant) return []
  const text = view.unimportant ? t('unimportantShown') : t('unimportant', count)
  return [{kind: 'info', text, action: () => show({unimportant: !view.unimportant})}]
}

/** Marks a card or a row whose node has notices. */
export function NoticeMark({notices = []}: {notices?: readonly {text: string}[]}) {
  if (notices.length === 0) return null
  const text = notices.map(notice => notice.text).join('\n')
  return (
    <span className="notice-mark" role="img" title={text} aria-label={text}>
      <Megaphone size={14} aria-hidden="true" />
    </span>
  )
}

/** Shows the notices of a node, and why it is hidden. */
export function Curation({node}: {node: NonNullable<DetailsQuery['node']>}) {
  return (
    <>
      {node.notices.map(({name, text, owner, until}) => (
        <p key={name} className="notice" role="note">
          {text}
          <small>{until ? `${owner} · ${t('noticeUntil', formatTime(until))}` : owner}</small>
        </p>
      ))}
      {node.hiddenBy && <p className="quiet">{t('hiddenBy', node.hiddenBy.reason, node.hiddenBy.owner)}</p>}
    </>
  )
}
