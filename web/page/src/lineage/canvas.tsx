import {Background, ReactFlow, ReactFlowProvider, useReactFlow, useStore, type Node, type NodeProps} from '@xyflow/react'
import '@xyflow/react/dist/base.css'
import {Maximize, Minus, Plus} from 'lucide-react'
import {memo, useEffect, useMemo, useRef, useState, type MouseEvent} from 'react'
import {t} from '../messages'
import {Loading} from '../state'
import {CardView, type CardActions} from './card'
import {laneGap, type Layout, type Point} from './layout'
import type {Request} from './layout.worker'
import {cardHeight, port, toLayout, type Card, type Line, type Picture} from './picture'

/** A picture with its layout, its cards by ID, and the path of each line. */
interface Drawn {picture: Picture; layout: Layout; cards: Map<string, Card>; paths: Path2D[]}

/** Lays a picture out in a worker. It returns the latest one that is ready. */
function useLayout(picture: Picture): Drawn | undefined {
  const [drawn, setDrawn] = useState<Drawn>()
  const worker = useRef<Worker>(null)
  const number = useRef(0)
  const latest = useRef<Drawn>(undefined)
  useEffect(() => {
    const w = new Worker(new URL('./layout.worker.ts', import.meta.url), {type: 'module'})
    worker.current = w
    return () => w.terminate()
  }, [])
  useEffect(() => {
    const w = worker.current!
    const request: Request = {number: ++number.current, ...toLayout(picture, latest.current?.layout.nodes)}
    w.onmessage = (m: MessageEvent<{number: number; layout: Layout}>) => {
      if (m.data.number !== number.current) return
      const {layout} = m.data, cards = new Map(picture.cards.map(c => [c.id, c]))
      latest.current = {picture, layout, cards, paths: picture.lines.map((l, i) => new Path2D(svgPath(linePoints(l, layout, cards, i))))}
      setDrawn(latest.current)
    }
    w.postMessage(request)
  }, [picture])
  return drawn
}

/** How many cards are added to the page at once. Hundreds would freeze it. */
const cardsPerFrame = 30

/** Returns the nodes that are in the page. New ones are added frame by frame, from the height of the anchor outwards. */
function useGradually(nodes: CardNode[], anchor: string): CardNode[] {
  const [added, setAdded] = useState(new Set<string>())
  const shown = useMemo(() => {
    const y = nodes.find(n => n.id === anchor)?.position.y ?? 0
    const pending = nodes.filter(n => !added.has(n.id)).sort((a, b) => Math.abs(a.position.y - y) - Math.abs(b.position.y - y))
    const later = new Set(pending.slice(cardsPerFrame))
    return nodes.filter(n => !later.has(n))
  }, [nodes, added, anchor])
  useEffect(() => {
    if (shown.every(n => added.has(n.id))) return
    const frame = requestAnimationFrame(() => setAdded(new Set(shown.map(n => n.id))))
    return () => cancelAnimationFrame(frame)
  }, [shown, added])
  return shown
}

const hitTest = document.createElement('canvas').getContext('2d')!

type CardNode = Node<{card: Card; actions: CardActions}, 'card'>

const CardNodeView = memo(({data}: NodeProps<CardNode>) => <CardView card={data.card} actions={data.actions} />)
const nodeTypes = {card: CardNodeView}

interface Props {
  picture: Picture
  actions: CardActions
  /** The card that stays where it is when the picture changes. */
  anchor: string
  /** The picture is fitted into the window whenever this changes. */
  fitKey: string
  /** The zoom at which the cards can still be read. */
  readableZoom: number
  label: string
}

export function Canvas(props: Props) {
  return <ReactFlowProvider><Flow {...props} /></ReactFlowProvider>
}

function Flow({picture, actions, anchor, fitKey, readableZoom, label}: Props) {
  const drawn = useLayout(picture)
  const flow = useReactFlow()
  const fitted = useRef('')
  const last = useRef<{anchor: string; at: Point}>(undefined)
  const width = useStore(s => s.width), height = useStore(s => s.height), far = useStore(s => s.transform[2] < 0.6)

  const nodes = useMemo((): CardNode[] => (drawn?.picture.cards ?? []).map(card => ({
    id: card.id, type: 'card', position: drawn!.layout.nodes[card.id]!, data: {card, actions}, width: card.width, height: cardHeight(card),
    draggable: false, selectable: false, focusable: false,
  })), [drawn, actions])
  const shown = useGradually(nodes, anchor)

  useEffect(() => {
    if (!drawn || drawn.picture.cards.length === 0 || width === 0) return
    const at = drawn.layout.nodes[anchor]
    if (fitted.current !== fitKey) {
      fitted.current = fitKey
      fit(false)
    } else if (at && last.current?.anchor === anchor) {
      const v = flow.getViewport()
      const before = last.current.at
      void flow.setViewport({...v, x: v.x + (before.x - at.x) * v.zoom, y: v.y + (before.y - at.y) * v.zoom})
    }
    last.current = at && {anchor, at}
  }, [drawn, width > 0])

  /** Shows the whole picture, or if that would be too small to read, the part around the anchor. */
  function fit(whole: boolean) {
    if (!drawn) return
    const {layout} = drawn, margin = 24, label = layout.lanes.length > 1 ? 16 : 0, {x, y} = layout.nodes[anchor] ?? {x: 0, y: 0}
    const all = Math.min(1, (width - label - 2 * margin) / layout.width, (height - 2 * margin) / layout.height)
    const zoom = whole ? Math.max(0.05, all) : Math.max(readableZoom, all)
    // The picture is centred if there is room. Otherwise it fills the window, with the anchor as near to the middle as possible.
    const place = (size: number, length: number, middle: number) => length * zoom <= size - 2 * margin ? (size - length * zoom) / 2
      : Math.min(margin, Math.max(size - margin - length * zoom, size / 2 - middle * zoom))
    void flow.setViewport({zoom, x: label + place(width - label, layout.width, x + drawn.picture.cards[0]!.width / 2), y: place(height, layout.height, y + 40)}, {duration: whole ? 150 : 0})
  }

  /** Returns the line below the pointer. */
  function lineAt(e: MouseEvent): Line | undefined {
    const {x, y} = flow.screenToFlowPosition({x: e.clientX, y: e.clientY})
    hitTest.lineWidth = 8 / flow.getZoom()
    return drawn?.picture.lines.find((_, i) => hitTest.isPointInStroke(drawn.paths[i]!, x, y))
  }

  function selectLine(e: MouseEvent) {
    const line = lineAt(e)
    if (line) actions.selectLine(line, [drawn!.cards.get(line.from)!, drawn!.cards.get(line.to)!])
  }

  return (
    <div className={far ? 'canvas far' : 'canvas'} role="region" aria-label={label} data-ready={drawn?.picture === picture && shown.length === nodes.length}>
      <ReactFlow
        nodes={shown} edges={[]} nodeTypes={nodeTypes} minZoom={0.05} maxZoom={1.6} onlyRenderVisibleElements={nodes.length > 500}
        nodesConnectable={false} nodesDraggable={false} elementsSelectable={false} nodesFocusable={false} edgesFocusable={false}
        onPaneClick={selectLine} onPaneMouseMove={e => { if (e.buttons === 0) (e.currentTarget as HTMLElement).style.cursor = lineAt(e) ? 'pointer' : '' }}
        panOnScroll zoomOnDoubleClick={false} proOptions={{hideAttribution: true}}
      >
        {drawn && <Lines drawn={drawn} />}
        <Background gap={1e6} />
      </ReactFlow>
      {!drawn && <div className="waiting"><Loading /></div>}
      <div className="zoom">
        <button onClick={() => void flow.zoomIn({duration: 150})} aria-label={t('zoomIn')} title={t('zoomIn')}><Plus size={16} /></button>
        <button onClick={() => void flow.zoomOut({duration: 150})} aria-label={t('zoomOut')} title={t('zoomOut')}><Minus size={16} /></button>
        <button onClick={() => fit(true)} aria-label={t('fit')} title={t('fit')}><Maximize size={15} /></button>
      </div>
    </div>
  )
}

/** Draws the lines and the lanes of regions, on one canvas below the cards. */
function Lines({drawn}: {drawn: Drawn}) {
  const [x, y, zoom] = useStore(s => s.transform)
  const width = useStore(s => s.width), height = useStore(s => s.height)
  const canvas = useRef<HTMLCanvasElement>(null)
  const {cards, paths} = drawn
  const [theme, setTheme] = useState(0)

  useEffect(() => { // colours change with the theme
    const observer = new MutationObserver(() => setTheme(n => n + 1))
    observer.observe(document.documentElement, {attributes: true, attributeFilter: ['data-theme']})
    return () => observer.disconnect()
  }, [])

  useEffect(() => {
    const c = canvas.current!, ratio = devicePixelRatio
    c.width = width * ratio
    c.height = height * ratio
    const g = c.getContext('2d')!
    const style = getComputedStyle(c)
    const colour = (name: string) => style.getPropertyValue(`--${name}`)
    g.setTransform(ratio, 0, 0, ratio, 0, 0)
    const margin = laneGap * drawn.picture.spacing / 2
    drawn.layout.lanes.forEach((lane, i) => {
      if (drawn.layout.lanes.length < 2) return
      const top = y + (lane.top - margin) * zoom, bottom = y + (lane.bottom + margin) * zoom
      g.fillStyle = colour(i % 2 === 0 ? 'lane-a' : 'lane-b')
      g.fillRect(0, top, width, bottom - top)
      g.fillStyle = colour('quiet')
      g.font = `600 12px ${style.fontFamily}`
      g.fillText(lane.name || t('global'), 12, Math.min(bottom - 8, Math.max(18, top + 18)))
    })
    g.setTransform(ratio * zoom, 0, 0, ratio * zoom, ratio * x, ratio * y)
    g.lineCap = 'round'
    const strongest = Math.log(Math.max(...drawn.picture.lines.map(l => l.weight))), weakest = Math.log(Math.min(...drawn.picture.lines.map(l => l.weight)))
    const lineWidth = (l: Line) => 1.4 + 2.2 * (Math.log(l.weight) - weakest) / Math.max(1, strongest - weakest)
    const crowded = drawn.picture.lines.length > 300
    const order = {dim: 0, plain: 1, up: 2, down: 2, selected: 3}
    const lines = drawn.picture.lines.map((line, i) => ({line, path: paths[i]!, back: drawn.layout.back[i]!, end: linePoints(line, drawn.layout, cards, i).at(-1)!})).sort((a, b) => order[a.line.tone] - order[b.line.tone])
    for (const {line, path, back, end} of lines) {
      g.strokeStyle = line.status === 'added' ? colour('added') : line.status === 'gone' ? colour('gone') : line.status === 'changed' ? colour('changed')
        : colour(`line-${line.tone}`)
      g.lineWidth = lineWidth(line) / Math.max(0.7, Math.min(1, zoom * 1.4))
      g.globalAlpha = crowded && line.tone === 'plain' ? 0.3 : 1
      g.setLineDash(dashes(line))
      g.stroke(path)
      if (back) drawArrow(g, end)
    }
  }, [drawn, paths, x, y, zoom, width, height, theme])

  return <canvas ref={canvas} className="lines" aria-hidden="true" />
}

export const dashes = (l: Line) => l.coarse || l.status === 'gone' ? [6, 5] : l.provisional ? [1, 4] : []

/** Marks the end of a line that leads to the left, where nobody expects it. */
function drawArrow(g: CanvasRenderingContext2D, {x, y}: Point) {
  g.setLineDash([])
  g.beginPath()
  g.moveTo(x + 8, y - 4)
  g.lineTo(x + 1, y)
  g.lineTo(x + 8, y + 4)
  g.stroke()
}

export function linePoints(l: Line, layout: Layout, cards: Map<string, Card>, i: number): Point[] {
  const from = layout.nodes[l.from]!, to = layout.nodes[l.to]!, back = layout.back[i]!
  return [
    {x: from.x + (back ? 0 : cards.get(l.from)!.width), y: from.y + port(cards.get(l.from)!, l.fromRow)}, ...layout.waypoints[i]!,
    {x: to.x + (back ? cards.get(l.to)!.width : 0), y: to.y + port(cards.get(l.to)!, l.toRow)},
  ]
}

/** Returns the path of a line in the syntax of SVG: curves between layers, and straight through each. */
export function svgPath(points: Point[]): string {
  let d = `M${points[0]!.x} ${points[0]!.y}`
  for (let i = 1; i < points.length; i++) {
    const a = points[i - 1]!, b = points[i]!
    if (a.y === b.y || i % 2 === 0) d += `L${b.x} ${b.y}`
    else {
      const bend = (b.x - a.x) / 2
      d += `C${a.x + bend} ${a.y} ${b.x - bend} ${b.y} ${b.x} ${b.y}`
    }
  }
  return d
}
