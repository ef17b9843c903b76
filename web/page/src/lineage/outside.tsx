// Buttons at the edges of the canvas that count the cards beyond each, and scroll there.
import {useReactFlow, useViewportStore} from '@xyflow/react'
import {ArrowDown, ArrowLeft, ArrowRight, ArrowUp} from 'lucide-react'
import type {ReactNode} from 'react'
import {t} from '../messages'
import {margins} from './arrange'
import type {Box} from './route'

const sides = [
  {side: 'left', Icon: ArrowLeft, dx: 1, dy: 0},
  {side: 'right', Icon: ArrowRight, dx: -1, dy: 0},
  {side: 'top', Icon: ArrowUp, dx: 0, dy: 1},
  {side: 'bottom', Icon: ArrowDown, dx: 0, dy: -1},
] as const

/** One click scrolls by at most this part of the canvas. */
const longestStep = 0.7

export function Outside({boxes}: {boxes: Map<string, Box>}): ReactNode {
  const flow = useReactFlow()
  const [x, y, zoom] = useViewportStore(s => s.transform)
  const [width, height] = [useViewportStore(s => s.width), useViewportStore(s => s.height)]
  const overhangs = [...boxes.values()].map(b => ({
    left: -(x + b.x * zoom),
    right: x + (b.x + b.width) * zoom - width,
    top: -(y + b.y * zoom),
    bottom: y + (b.y + b.height) * zoom - height,
  }))
  return sides.map(({side, Icon, dx, dy}) => {
    const beyond = overhangs.map(o => o[side]).filter(pixels => pixels > 1)
    if (beyond.length === 0) return null
    const step = Math.min(Math.max(...beyond) + margins[side], longestStep * (dx ? width : height))
    const scroll = () => void flow.setViewport({x: x + dx * step, y: y + dy * step, zoom})
    return (
      <button key={side} className={`outside ${side}`} onClick={scroll} title={t('outside')}>
        <Icon size={13} aria-hidden="true" /> {t('more', beyond.length)}
      </button>
    )
  })
}
