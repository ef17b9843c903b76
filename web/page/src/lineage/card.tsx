import {
  AppWindow, Boxes, Braces, ChartColumn, Columns2, File, Layers, LayoutDashboard, Lock, Pin, RadioTower, Settings, Sigma, Table2,
  View as ViewIcon, Zap, type LucideIcon,
} from 'lucide-react'
import {memo} from 'react'
import {ProblemMark} from '../health/problems'
import {language, t} from '../messages'
import {useLevels} from '../tagsettings'
import {NoticeMark} from './curation'
import {fitText, textWidth} from './fittext'
import {shortNamespace, splitName} from './graph'
import {LockMark, SensitiveDot} from './marks'
import {farCountSize, farGroupSize, type Card, type Line, type Row} from './picture'
import {sensitivityOf} from './sensitivity'

const icons: Record<string, LucideIcon> = {
  TABLE: Table2, VIEW: ViewIcon, MATERIALIZED_VIEW: ViewIcon, TOPIC: RadioTower, STREAM: RadioTower, KEY_VALUE: Zap, FILE: File, API: Braces,
  ENDPOINT: Braces, PAGE: AppWindow, DASHBOARD: LayoutDashboard, CHART: ChartColumn, METRIC: Sigma, MODEL: Sigma,
  GROUP: Layers, REST: Layers, COLUMN: Columns2, EVENT: Zap, RESTRICTED: Lock,
}

export function KindIcon({kind, size = 15}: {kind: string; size?: number}) {
  const Icon = icons[kind] ?? Settings
  return <Icon size={size} strokeWidth={1.75} aria-hidden="true" />
}

/** The last part of a name, and if there is room, what comes before it, or else the namespace. */
export function ShortName({name, namespace = ''}: {name: string; namespace?: string}) {
  const [path, last] = splitName(name)
  return <span className="short" title={`${namespace} ${name}`.trim()}>{last}<small>{path.replace(/[./]$/, '') || shortNamespace(namespace)}</small></span>
}

export interface CardActions {
  select: (card: Card, row?: string) => void
  selectLine: (line: Line, ends: [Card, Card]) => void
  grow: (card: Card, side: '<' | '>') => void
  showProcess: (id: string) => void
  showRows: (card: Card) => void
}

/** The type of a column without its parameters. */
const type = (r: Row) => fitText(r.type.toLowerCase().replace(/[(<].*/, ''), 70, 11)

/** Shows a name, with what comes before it if there is room. From afar it is larger. */
function Name({text, before, width, farWidth, farSize}: {text: string; before: string; width: number; farWidth: number; farSize: number}) {
  const fits = textWidth(before, 11) + textWidth(text, 13, 650) <= width
  return (
    <span className="name">
      {fits && <small>{before}</small>}
      <span className="near">{fitText(text, width, 13, 650)}</span>
      <span className="distant">{fitText(text, farWidth, farSize, 650)}</span>
    </span>
  )
}

function RowView({row: r, width, select}: {row: Row; width: number; select: () => void}) {
  const sensitivity = sensitivityOf(r.tags, useLevels())
  const room = width - 40 - textWidth(type(r), 11) - (sensitivity ? 12 : 0)
  return (
    <button className={r.lit ? 'lit' : r.status} onClick={select} title={`${r.name} ${r.type}`}>
      {r.restricted && <LockMark />}
      <span>{fitText(r.name, room, 12, r.lit ? 600 : 400)}</span>
      <SensitiveDot sensitivity={sensitivity} />
      <small>{type(r)}</small>
    </button>
  )
}

export const CardView = memo(function CardView({card: c, actions}: {card: Card; actions: CardActions}) {
  const quiet = [c.system, c.owners[0]].filter(Boolean).join(' · ')
  const parent = c.path.split(/(?<=[./])/).at(-1) ?? ''
  const count = c.kind === 'GROUP' ? c.count.toLocaleString(language) : ''
  const sensitivity = sensitivityOf(c.tags, useLevels())
  const marks = (sensitivity ? 14 : 0) + (c.pinned ? 20 : 0) + (c.global ? 20 : 0) + (c.notices?.length ? 22 : 0)
  return (
    <div className={`card ${c.tone} ${c.status} ${c.restricted ? 'restricted' : ''}`} data-card={c.id} data-kind={c.kind} title={c.fullName}>
      {c.producers.length > 0 && (
        <button
          className="gear" onClick={() => actions.showProcess(c.producers[0]!.id)}
          aria-label={`${t('producers')} ${c.producers.map(p => p.name).join(', ')}`} title={c.producers.map(p => p.name).join('\n')}
        >
          <Settings size={12} aria-hidden="true" />
        </button>
      )}
      <button className="head" onClick={() => actions.select(c)} aria-pressed={c.tone === 'selected'}>
        <KindIcon kind={c.restricted ? 'RESTRICTED' : c.kind} />
        <Name
          text={c.name} before={parent} width={c.width - 58 - marks - (c.problems ? 23 : 0) - textWidth(count, 12)}
          farWidth={c.width - 26 - marks - textWidth(count, farCountSize)} farSize={count ? farGroupSize : 21}
        />
        <span className="marks">
          <SensitiveDot sensitivity={sensitivity} />
          <ProblemMark {...(c.problems && {problems: c.problems})} />
          <NoticeMark notices={c.notices} />
          {c.pinned && <Pin size={12} aria-label={t('pinned')} />}
          {c.global && <Boxes size={12} aria-label={t('global')} />}
          {count && <span className="count" aria-label={t('dataStores', c.count)}>{count}</span>}
        </span>
        <span className="quiet">{c.deleted ? t('deleted') : quiet}</span>
      </button>
      {c.before > 0 && (
        <button className="grow before" onClick={() => actions.grow(c, '<')} aria-label={`${t('up')}: ${t('more', c.before)}`}>+{c.before}</button>
      )}
      {c.after > 0 && (
        <button className="grow after" onClick={() => actions.grow(c, '>')} aria-label={`${t('down')}: ${t('more', c.after)}`}>+{c.after}</button>
      )}
      {c.rows.length > 0 && (
        <ul>
          {c.rows.map(r => <li key={r.id}><RowView row={r} width={c.width} select={() => actions.select(c, r.id)} /></li>)}
          {c.moreRows > 0 && <li><button className="more" onClick={() => actions.showRows(c)}>{t('moreColumns', c.moreRows)}</button></li>}
        </ul>
      )}
    </div>
  )
})
