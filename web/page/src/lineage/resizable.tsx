// Side panes, whose width is changed by dragging their edge or with the arrow keys.
import {useState, type CSSProperties, type KeyboardEvent, type ReactNode} from 'react'
import {t} from '../messages'
import {takeFocus} from '../place'

/** A pane at one side of the window. Its width is stored under a key. */
export interface Side {
  side: 'left' | 'right'
  storageKey: string
  standard: number
  narrowest: number
}

const step = 40

/** What is beside a pane keeps at least this width. */
const leftOver = 360

function storedWidth({storageKey, standard}: Side): number {
  try {
    return Number(localStorage.getItem(storageKey)) || standard
  } catch {
    return standard // storage is off
  }
}

/** Returns the width of a pane, which begins with at least `least`, and the handle that changes it. */
export function useResizable(pane: Side, label: string, least = 0): [number, ReactNode] {
  const {side, storageKey, standard, narrowest} = pane
  const widest = () => Math.max(narrowest, innerWidth - leftOver)
  const clamp = (width: number) => Math.round(Math.max(narrowest, Math.min(widest(), width)))
  const [chosen, setWidth] = useState<number>()
  const width = chosen ?? clamp(Math.max(storedWidth(pane), least))
  const resize = (wanted: number) => {
    setWidth(clamp(wanted))
    try {
      localStorage.setItem(storageKey, String(clamp(wanted)))
    } catch {
      // Storage is off, so the width lasts until the page is left.
    }
  }
  const resizeByKey = (e: KeyboardEvent) => {
    const toRight = side === 'left' ? step : -step
    const wanted = {ArrowLeft: width - toRight, ArrowRight: width + toRight, Home: narrowest, End: widest()}[e.key]
    if (wanted === undefined) return
    e.preventDefault()
    resize(wanted)
  }
  const widthAt = (x: number) => (side === 'left' ? x : innerWidth - x)
  return [
    width,
    <div
      role="separator"
      aria-orientation="vertical"
      aria-label={label}
      aria-valuenow={width}
      aria-valuemin={narrowest}
      aria-valuemax={widest()}
      tabIndex={0}
      onKeyDown={resizeByKey}
      onDoubleClick={() => resize(standard)}
      onPointerDown={e => e.currentTarget.setPointerCapture(e.pointerId)}
      onPointerMove={e => e.currentTarget.hasPointerCapture(e.pointerId) && resize(widthAt(e.clientX))}
    />,
  ]
}

const details: Side = {side: 'right', storageKey: 'paneWidth', standard: 360, narrowest: 280}

/** A pane that is wide begins with half of the window. */
export function ResizablePane({label, wide, children}: {label: string; wide: boolean; children: ReactNode}): ReactNode {
  const [width, handle] = useResizable(details, t('paneWidth'), wide ? innerWidth / 2 : 0)
  return (
    <aside className="side" aria-label={label} style={{'--width': `${width}px`} as CSSProperties}>
      {handle}
      <div className="pane" tabIndex={-1} ref={takeFocus}>
        {children}
      </div>
    </aside>
  )
}
