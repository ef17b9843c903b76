import {ArrowLeftToLine, ArrowRightToLine, Clock, Minus, Plus, Workflow, X} from 'lucide-react'
import {Popover, ToggleGroup} from 'radix-ui'
import {useState} from 'react'
import {useApi} from '../api/client'
import {FindDocument} from '../api/generated'
import {formatShortTime, t} from '../messages'
import {isSite} from '../site/mode'
import type {Note} from '../state'
import {useTitle} from '../title'
import {show, useView} from '../view'
import type {Depth, PathDepth, Picture} from './model'
import {allHops, splitName} from './graph'
import {Share} from './share'
import {toDepth} from './usepicture'
import {withIndirect} from './indirect'
import type {Drawn} from './question'

/** Shows the path of the selected column to a depth. */
const showDepth = (depth: Depth): void => show(toDepth(depth))

/** The controls above the picture: hops on each side, time, table, sharing. */
export function Toolbar({picture, notes, path, drawn, indirect}: {picture?: Picture; notes: Note[]; drawn?: Partial<Drawn>; indirect?: Depth | undefined; path?: PathDepth | undefined}) {
  const view = useView()
  const name = useApi(FindDocument, {of: {id: view.of}}).data?.node?.name
  useTitle(name && splitName(name)[1], t(view.table === 'down' ? 'impact' : view.table ? 'sources' : 'lineage'))
  return (
    <div className="toolbar" role="toolbar" aria-label={t('picture')}>
      {!isSite && <Tabs />}
      {!view.table && view.trail.length === 0 && (path || !view.path) && (['up', 'down'] as const).map(side => path
        ? <Hops key={side} side={side} hops={path.shown[side]} most={path.whole[side]} indirect={indirect?.[side] ?? 0} change={hops => showDepth({...path.shown, [side]: hops})} />
        : <Hops key={side} side={side} hops={view[side]} most={allHops} change={hops => show({[side]: hops})} />)}
      {view.at && <button className="chip" title={t('now')} onClick={() => show({at: '', compare: false})}>{formatShortTime(view.at)} <X size={13} aria-hidden="true" /></button>}
      {(view.path || view.trail.length > 0) && <><span className="quiet">{t('onlyPath')}</span><button className="action" onClick={() => show({path: '', trail: []})}>{t('wholePicture')}</button></>}
      <span className="space" />
      {!isSite && <Time />}
      <Share picture={picture} drawn={drawn} notes={notes} />
    </div>
  )
}

/** Chooses between the picture and the lists. It stands first, so that it stays in place when the details close. */
function Tabs() {
  const view = useView()
  return (
    <ToggleGroup.Root type="single" value={view.table || 'picture'} onValueChange={v => v && show(v === 'down' ? {table: v, change: 'DROP'} : {table: v === 'up' ? v : ''})} className="toggle">
      <ToggleGroup.Item value="picture" aria-label={t('picture')}><Workflow size={14} aria-hidden="true" /><span>{t('picture')}</span></ToggleGroup.Item>
      <ToggleGroup.Item value="up" aria-label={t('sources')}><ArrowLeftToLine size={14} aria-hidden="true" /><span>{t('sources')}</span></ToggleGroup.Item>
      <ToggleGroup.Item value="down" aria-label={t('impact')}><ArrowRightToLine size={14} aria-hidden="true" /><span>{t('impact')}</span></ToggleGroup.Item>
    </ToggleGroup.Root>
  )
}

function Hops({side, hops, most, indirect = 0, change}: {side: 'up' | 'down'; indirect?: number; hops: number; most: number; change: (hops: number) => void}) {
  return (
    <span className={`hops ${side}`} role="group" aria-label={t(side)}>
      <span>{t(side)}</span>
      <button onClick={() => change(hops >= allHops ? 1 : hops - 1)} aria-label={t('oneLess')} title={t('oneLess')} disabled={hops === 0}><Minus size={13} /></button>
      <b>{hops >= allHops ? t('all') : hops < most && most < allHops ? t('hopsOf', hops, most) : hops}</b>
      <button onClick={() => change(hops + 1)} aria-label={t('oneMore')} title={t('oneMore')} disabled={hops >= most}><Plus size={13} /></button>
      <button className="all" onClick={() => change(most)} disabled={hops >= most}>{t('all')}</button>
      {indirect > 0 && <button className="indirect" title={t(side === 'up' ? 'indirectUp' : 'indirectDown', indirect)} onClick={() => show(withIndirect)}>{t('indirect', indirect)}</button>}
    </span>
  )
}

const day = 86_400_000
const days = 90

/** Chooses the time that is shown, up to 90 days ago, and whether to compare it with now. */
function Time() {
  const view = useView()
  const ago = view.at ? Math.min(days, Math.round((Date.now() - Date.parse(view.at)) / day)) : 0
  const [at, setAt] = useState(ago)
  const choose = (n: number) => show({at: n === 0 ? '' : new Date(Date.now() - n * day).toISOString().slice(0, 19) + 'Z', compare: n > 0 && view.compare})
  const local = (time: string) => {
    const d = time ? new Date(time) : new Date()
    return new Date(d.getTime() - d.getTimezoneOffset() * 60_000).toISOString().slice(0, 16)
  }
  return (
    <Popover.Root>
      <Popover.Trigger className={view.at ? 'on' : ''} title={t('asOf')} aria-label={t('asOf')}><Clock size={15} aria-hidden="true" /></Popover.Trigger>
      <Popover.Portal>
        <Popover.Content className="popover" sideOffset={6} align="end">
          <label>{t('asOf')}
            <input type="datetime-local" value={local(view.at)} max={local('')} onChange={e => e.target.value && show({at: new Date(e.target.value).toISOString().slice(0, 19) + 'Z'})} />
          </label>
          <input
            type="range" min={0} max={days} value={days - at} aria-label={t('asOf')} onChange={e => setAt(days - Number(e.target.value))}
            onPointerUp={() => choose(at)} onKeyUp={() => choose(at)}
          />
          <label className="check"><input type="checkbox" checked={view.compare} disabled={!view.at} onChange={e => show({compare: e.target.checked})} />{t('compare')}</label>
          <button disabled={!view.at} onClick={() => { setAt(0); show({at: '', compare: false}) }}>{t('now')}</button>
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  )
}
