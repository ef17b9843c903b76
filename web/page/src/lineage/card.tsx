import {
  AppWindow, Boxes, Braces, ChartColumn, Columns2, Copy, Database, File, Layers, LayoutDashboard, Lock, Pin, RadioTower, Settings, Sigma, Table2,
  View as ViewIcon, Warehouse, Zap, type LucideIcon,
} from 'lucide-react'
import {memo, useMemo, useState} from 'react'
import {ProblemMark} from '../health/problems'
import {t} from '../messages'
import {useLevels} from '../tagsettings'
import {hasFilter, headHeight, rowHeight, rowsInSight} from './arrange'
import {NoticeMark} from './curation'
import {fitText, textWidth} from './fittext'
import {briefName} from './graph'
import {distinctElisions, smallSize} from './label'
import {LockMark, SensitiveDot} from './marks'
import type {Card, Line, Row} from './model'
import {sensitivityOf} from './sensitivity'
import {isComponent} from '../component/mode'
import {takeFocus} from '../place'
import {useMissingRegions} from '../outage'

const icons: Record<string, LucideIcon> = {
  TABLE: Table2, VIEW: ViewIcon, MATERIALIZED_VIEW: ViewIcon, TOPIC: RadioTower, STREAM: RadioTower, KEY_VALUE: Zap, FILE: File, API: Braces,
  ENDPOINT: Braces, PAGE: AppWindow, DASHBOARD: LayoutDashboard, CHART: ChartColumn, METRIC: Sigma, MODEL: Sigma,
  GROUP: Layers, DATABASE: Database, WAREHOUSE: Warehouse, COLUMN: Columns2, EVENT: Zap, RESTRICTED: Lock,
}

export function KindIcon({kind, size = 15}: {kind: string; size?: number}) {
  const Icon = icons[kind] ?? Settings
  return <Icon size={size} strokeWidth={1.75} aria-hidden="true" />
}

export const ShortName = ({name}: {name: string}) => <span className="short" title={name}>{briefName(name)}</span>

export interface CardActions {
  select: (card: Card, row?: string) => void
  selectLine: (line: Line, ends: [Card, Card]) => void
  grow: (card: Card, side: '<' | '>') => void
  showProcess: (id: string) => void
  showRows: (card: Card) => void
  unfold: (card: Card) => void
}

/** Shows the label of a card, and its summary without what the label has said already. */
function Label({card: {label, summary, count, kind}}: {card: Card}) {
  const counted = useMissingRegions().length > 0 ? t('atLeast', t('dataStores', count)) : t('dataStores', count)
  const said = label.qualifier.join('').split(' · ')
  const rest = summary.split(' · ').filter(part => !said.includes(part)).join(' · ')
  return (
    <>
      <span className="name"><small>{label.prefix}</small><span className="near">{label.lines.map((line, i) => <span key={i}>{line}</span>)}</span></span>
      <span className="quiet" title={kind === 'GROUP' ? counted : undefined}>
        <span className="qualifier">{label.qualifier.join('\n')}</span>{said[0] && rest && ' · '}{rest}
      </span>
      {label.distant && <span className="distant">{label.distant}</span>}
    </>
  )
}

function RowView({row: r, text, width, tabIndex, select}: {row: Row; text: string; width: number; tabIndex: number; select: () => void}) {
  const sensitivity = sensitivityOf(r.tags, useLevels())
  const room = width - 22 - (sensitivity ? 13 : 0) - (r.restricted ? 18 : 0), weight = r.lit ? 600 : 400
  const typeFits = textWidth(r.name, smallSize, weight) + 8 + textWidth(r.shortType, smallSize) <= room
  return (
    <button tabIndex={tabIndex} data-row={r.id} className={r.lit ? 'lit' : r.status} onClick={select} title={`${r.name} ${r.type}`}>
      {r.restricted && <LockMark />}
      <span>{fitText(textWidth(r.name, smallSize, weight) <= room ? r.name : text, room, smallSize, weight)}</span>
      <SensitiveDot sensitivity={sensitivity} />
      {typeFits && <small>{r.shortType}</small>}
    </button>
  )
}

/** Only one card has the tabIndex 0, so that Tab passes a picture quickly. */
interface Props {card: Card; width: number; tabIndex: number; actions: CardActions}

/** The width that the padding, a dot and a scrollbar take from a row. */
const rowFrame = 45
const spareRows = 20

/** Lists the rows of a card. Many of them scroll, below a filter. */
function Rows({card: c, width, tabIndex, actions}: Props) {
  const [filter, setFilter] = useState('')
  const [scrolled, setScrolled] = useState(false) // until then, only the first rows are in the page
  const texts = useMemo(() => distinctElisions(c.rows.map(r => r.name), text => textWidth(text, smallSize) <= width - rowFrame), [c.rows, width])
  const list = (rows: Row[], room: number) => rows.map(r => <li key={r.id}><RowView row={r} text={texts.get(r.name) ?? r.name} width={room} tabIndex={tabIndex} select={() => actions.select(c, r.id)} /></li>)
  if (!hasFilter(c)) return list(c.rows, width)
  const rows = c.rows.filter(r => r.name.toLowerCase().includes(filter.trim().toLowerCase()))
  const label = t(c.kind === 'GROUP' ? 'filterTables' : 'filterColumns')
  return (
    <>
      <li className="filter nopan">
        <input type="search" ref={c.kind === 'GROUP' || isComponent ? null : takeFocus} tabIndex={tabIndex} value={filter} placeholder={label} aria-label={label} onChange={e => setFilter(e.target.value)} />
        <small>{filter ? t('hopsOf', rows.length, c.rows.length) : `↕ ${c.rows.length}`}</small>
      </li>
      <li><ul className="scrolling nowheel nopan" tabIndex={0} aria-label={c.name} style={{height: rowsInSight(c) * rowHeight}} onScroll={() => setScrolled(true)}>{list(scrolled ? rows : rows.slice(0, rowsInSight(c) + spareRows), width - 10)}</ul></li>
    </>
  )
}

export const CardView = memo(function CardView({card: c, width, tabIndex, actions}: Props) {
  const sensitivity = sensitivityOf(c.tags, useLevels())
  return (
    <div className={`card ${c.tone} ${c.status} ${c.restricted ? 'restricted' : ''} ${c.faded ? 'faded' : ''} ${c.possible ? 'possible' : ''}`} data-card={c.id} data-kind={c.kind} title={c.fullName}>
      {c.producers.length > 0 && (
        <button tabIndex={tabIndex}
          className="gear" onClick={() => actions.showProcess(c.producers[0]!.id)}
          aria-label={`${t('producers')} ${c.producers.map(p => p.name).join(', ')}`} title={c.producers.map(p => p.name).join('\n')}
        >
          <Settings size={12} aria-hidden="true" />
        </button>
      )}
      <button tabIndex={tabIndex} className="head" style={{height: headHeight(c) - 2}} onClick={() => actions.select(c)} aria-pressed={c.tone === 'selected'}>
        <KindIcon kind={c.icon} />
        <Label card={c} />
        <span className="marks">
          <SensitiveDot sensitivity={sensitivity} />
          <NoticeMark notices={c.notices} />
          {c.pinned && <Pin size={12} aria-label={t('pinned')} />}
          {c.global && <Boxes size={12} aria-label={t('global')} />}
        </span>
      </button>
      <ProblemMark {...(c.problems && {problems: c.problems})} />
      {c.before > 0 && (
        <button tabIndex={tabIndex} className="grow before" onClick={() => actions.grow(c, '<')} aria-label={`${t('up')}: ${t('more', c.before)}`}>+{c.before}</button>
      )}
      {c.after > 0 && (
        <button tabIndex={tabIndex} className="grow after" onClick={() => actions.grow(c, '>')} aria-label={`${t('down')}: ${t('more', c.after)}`}>+{c.after}</button>
      )}
      {c.rows.length + c.copies.length > 0 && (
        <ul>
          <Rows card={c} width={width} tabIndex={tabIndex} actions={actions} />
          {c.moreRows > 0 && <li><button tabIndex={tabIndex} className="more" onClick={() => actions.showRows(c)}>{t('moreColumns', c.moreRows)}</button></li>}
          {c.copies.length > 0 && (
            <li>
              <button tabIndex={tabIndex} className="more copies" data-copies={c.copies.map(copy => copy.id).join(' ')} onClick={() => actions.unfold(c)} title={[t('unfold'), ...c.copies.map(copy => copy.name)].join('\n')}>
                <Copy size={12} aria-hidden="true" />{t('copies', c.copies.length)}
              </button>
            </li>
          )}
        </ul>
      )}
    </div>
  )
})
