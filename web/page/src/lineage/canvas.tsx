import {Background, ReactFlow, ReactFlowProvider, useReactFlow, useViewportStore, type Node, type NodeProps} from '@xyflow/react'
import {Maximize, Minus, Plus} from 'lucide-react'
import {memo, useEffect, useMemo, useRef, useState, type KeyboardEvent, type MouseEvent} from 'react'
import {isComponent} from '../component/mode'
import {t} from '../messages'
import {Loading} from '../state'
import {arrange, dashes, margins, opacity, readableZoom, roomIn, toLayout, type Route} from './arrange'
import {CardView, type CardActions} from './card'
import type {Layout, Point, Size} from './layout'
import type {Request} from './layout.worker'
import {newLayoutWorker, type LayoutWorker} from './layoutworker'
import {Outside} from './outside'
import type {Card, Line, Picture, Tone} from './model'
import {nextCard} from './arrows'
import {pack} from './pack'
import type {Box} from './route'
import {useMissingRegions} from '../outage'

/** A picture with its layout, its cards and their boxes by ID, and its lines. One with a new key is laid out and fitted afresh. */
interface Drawn {key: string; picture: Picture; layout: Layout; cards: Map<string, Card>; boxes: Map<string, Box>; routes: (Route & {shape: Path2D})[]}

/** Lays a picture out in a worker. It returns the latest one that is ready. */
function useLayout(picture: Picture, fitKey: string, {width, height}: Size): Drawn | undefined {
  const [drawn, setDrawn] = useState<Drawn>()
  const worker = useRef<LayoutWorker>(null)
  const number = useRef(0)
  const latest = useRef<Drawn>(undefined)
  useEffect(() => {
    const w = newLayoutWorker()
    worker.current = w
    return () => w.terminate()
  }, [])
  useEffect(() => {
    if (width === 0) return
    const w = worker.current!, key = `${fitKey} ${width}`, previous = latest.current?.key === key ? latest.current.layout.nodes : undefined
    const request: Request = {number: ++number.current, ...toLayout(picture, roomIn({width, height}), previous)}
    w.onmessage = (m: MessageEvent<{number: number; layout: Layout}>) => {
      if (m.data.number !== number.current) return
      const layered = m.data.layout, inPixels = roomIn({width, height}), room = {width: inPixels.width / readableZoom, height: inPixels.height / readableZoom}
      const isPacked = picture.isMap && (layered.width > room.width || layered.height > room.height)
      const layout = isPacked ? pack(request.nodes, request.edges, layered, room) : layered, {boxes, routes} = arrange(picture, layout)
      latest.current = {key, picture, layout, boxes, cards: new Map(picture.cards.map(c => [c.id, c])), routes: routes.map(r => ({...r, shape: new Path2D(r.path)}))}
      setDrawn(latest.current)
    }
    w.postMessage(request)
  }, [picture, fitKey, width, height])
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

/** A small picture is enlarged by at most this factor. */
const largestFit = 1.15

const cardAt = (target: EventTarget) => (target as Element).closest<HTMLElement>('.card')?.dataset.card ?? ''

const hitTest = document.createElement('canvas').getContext('2d')!

type CardNode = Node<{card: Card; tabIndex: number; actions: CardActions}, 'card'>

const CardNodeView = memo(({data, width}: NodeProps<CardNode>) => <CardView {...data} width={width!} />)
const nodeTypes = {card: CardNodeView}

/** On another site's page, the wheel and the keys belong to that page. Dragging and pinching still move the picture. */
const asGuest = {
  panOnScroll: false, zoomOnScroll: false, preventScrolling: false,
  panActivationKeyCode: null, zoomActivationKeyCode: null, deleteKeyCode: null, selectionKeyCode: null, multiSelectionKeyCode: null,
}

interface Props {
  picture: Picture
  actions: CardActions
  /** The card that stays where it is when the picture changes. */
  anchor: string
  /** The side of the anchor that gets the room if not all fits: -1 for upstream, 1 for downstream, or 0 for both. */
  lean?: number
  /** The picture is fitted into the window whenever this changes. */
  fitKey: string
  label: string
}

export function Canvas(props: Props) {
  return <ReactFlowProvider><Flow {...props} /></ReactFlowProvider>
}

function Flow({picture, actions, anchor, lean = 0, fitKey, label}: Props) {
  const flow = useReactFlow()
  const fitted = useRef('')
  const last = useRef<{anchor: string; at: Point}>(undefined)
  const width = useViewportStore(s => s.width), height = useViewportStore(s => s.height), far = useViewportStore(s => s.transform[2] < 0.6)
  const drawn = useLayout(picture, fitKey, {width, height})

  const [focused, setFocused] = useState(''), [pointed, setPointed] = useState('')
  const tabStop = [focused, anchor].find(id => drawn?.cards.has(id)) ?? drawn?.picture.cards[0]?.id
  const lit = picture.isMap && drawn?.cards.has(pointed) ? pointed : ''

  const nodes = useMemo((): CardNode[] => {
    const tones = new Map(drawn?.picture.lines.flatMap((l): [string, Tone][] => l.to === lit ? [[l.from, 'up']] : l.from === lit ? [[l.to, 'down']] : [])).set(lit, 'selected')
    return (drawn?.picture.cards ?? []).map(card => {
      const {x, y, width, height} = drawn!.boxes.get(card.id)!
      const data = {card: lit ? {...card, tone: tones.get(card.id) ?? 'dim'} : card, tabIndex: card.id === tabStop ? 0 : -1, actions}
      return {id: card.id, type: 'card', position: {x, y}, data, width, height, draggable: false, selectable: false, focusable: false}
    })
  }, [drawn, actions, tabStop, lit])
  const shown = useGradually(nodes, anchor)

  useEffect(() => {
    if (!drawn || drawn.picture.cards.length === 0 || width === 0) return
    const at = drawn.boxes.get(anchor)
    if (fitted.current !== drawn.key) {
      fitted.current = drawn.key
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
    const {layout} = drawn, room = roomIn({width, height}), box = drawn.boxes.get(anchor) ?? {x: 0, y: 0, width: 0}
    const all = Math.min(largestFit, room.width / layout.width, room.height / layout.height)
    const zoom = Math.max(whole ? 0.05 : readableZoom, all)
    // The picture is centred if there is room. Otherwise it fills the window, with the anchor as near to the middle as possible.
    const place = (size: number, length: number, middle: number) => Math.round(length * zoom <= size ? (size - length * zoom) / 2
      : Math.min(0, Math.max(size - length * zoom, size / 2 - middle * zoom)))
    const aside = lean * Math.max(0, room.width / zoom - box.width) / 2
    const x = margins.left + place(room.width, layout.width, box.x + box.width / 2 + aside), y = margins.top + place(room.height, layout.height, picture.isMap && drawn.cards.get(anchor)?.kind === 'GROUP' ? 0 : box.y + 40)
    void flow.setViewport({zoom, x, y}, {duration: whole ? 150 : 0})
  }

  /** Returns the line below the pointer. */
  function lineAt(e: MouseEvent): Line | undefined {
    const {x, y} = flow.screenToFlowPosition({x: e.clientX, y: e.clientY})
    hitTest.lineWidth = 8 / flow.getZoom()
    return drawn?.routes.find(r => hitTest.isPointInStroke(r.shape, x, y))?.line
  }

  function selectLine(e: MouseEvent) {
    const line = lineAt(e)
    if (line) actions.selectLine(line, [drawn!.cards.get(line.from)!, drawn!.cards.get(line.to)!])
  }

  /** Moves the focus to the next card, and that into the window. */
  function moveByArrow(e: KeyboardEvent) {
    const next = drawn && !e.altKey && !e.metaKey && e.target instanceof HTMLButtonElement && nextCard(drawn.boxes, cardAt(e.target), e.key)
    if (!next) return
    e.preventDefault()
    const box = drawn.boxes.get(next)!, {x, y, zoom} = flow.getViewport()
    const inSight = (at: number, start: number, length: number, size: number) => Math.max(margins.left - start * zoom, Math.min(at, size - margins.bottom - (start + length) * zoom))
    void flow.setViewport({x: inSight(x, box.x, box.width, width), y: inSight(y, box.y, box.height, height), zoom})
    e.currentTarget.querySelector<HTMLElement>(`[data-card="${CSS.escape(next)}"] .head`)?.focus({preventScroll: true})
  }

  return (
    <div
      onKeyDown={moveByArrow} onFocus={e => { setFocused(cardAt(e.target)); setPointed(cardAt(e.target)) }}
      {...picture.isMap && {onMouseOver: e => setPointed(cardAt(e.target)), onMouseLeave: () => setPointed('')}}
      className={far ? 'canvas far' : 'canvas'} role="region" aria-label={label} data-ready={drawn?.picture === picture && shown.length === nodes.length}>
      <ReactFlow
        nodes={shown} edges={[]} nodeTypes={nodeTypes} minZoom={0.05} maxZoom={1.6} onlyRenderVisibleElements={nodes.length > 500}
        nodesConnectable={false} nodesDraggable={false} elementsSelectable={false} nodesFocusable={false} edgesFocusable={false}
        onPaneClick={selectLine} onPaneMouseMove={e => { if (e.buttons === 0) (e.currentTarget as HTMLElement).style.cursor = lineAt(e) ? 'pointer' : '' }}
        panOnScroll zoomOnDoubleClick={false} proOptions={{hideAttribution: true}} {...(isComponent && asGuest)}
      >
        {drawn && <Lines drawn={drawn} lit={lit} />}
        <Background gap={1e6} />
      </ReactFlow>
      {!drawn && <div className="waiting"><Loading /></div>}
      {drawn && <Outside boxes={drawn.boxes} />}
      <div className="zoom">
        <button onClick={() => void flow.zoomIn({duration: 150})} aria-label={t('zoomIn')} title={t('zoomIn')}><Plus size={16} /></button>
        <button onClick={() => void flow.zoomOut({duration: 150})} aria-label={t('zoomOut')} title={t('zoomOut')}><Minus size={16} /></button>
        <button onClick={() => fit(true)} aria-label={t('fit')} title={t('fit')}><Maximize size={15} /></button>
      </div>
    </div>
  )
}

/** Draws the lines and the lanes of regions, on one canvas below the cards. If a card is lit, only its lines have a colour. */
function Lines({drawn, lit}: {drawn: Drawn; lit: string}) {
  const [x, y, zoom] = useViewportStore(s => s.transform)
  const width = useViewportStore(s => s.width), height = useViewportStore(s => s.height)
  const canvas = useRef<HTMLCanvasElement>(null)
  const [theme, setTheme] = useState(0)
  const missing = useMissingRegions()

  useEffect(() => { // colours change with the theme
    const observer = new MutationObserver(() => setTheme(n => n + 1))
    observer.observe(canvas.current!.closest('[data-theme]')!, {attributes: true, attributeFilter: ['data-theme']})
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
    const {lanes} = drawn.layout, margin = lanes.length > 1 ? (lanes[1]!.top - lanes[0]!.bottom) / 2 : 0
    lanes.forEach((lane, i) => {
      if (lanes.length < 2) return
      const top = i === 0 ? 0 : y + (lane.top - margin) * zoom, bottom = i === lanes.length - 1 ? height : y + (lane.bottom + margin) * zoom
      g.fillStyle = colour(i % 2 === 0 ? 'lane-a' : 'lane-b')
      g.fillRect(0, top, width, bottom - top)
      const isSilent = missing.includes(lane.name)
      g.fillStyle = colour(isSilent ? 'amber' : 'quiet')
      g.font = `600 12px ${style.fontFamily}`
      g.fillText(isSilent ? t('silentLane', lane.name) : lane.name || t('global'), 8, Math.min(bottom - 8, Math.max(18, top + 18)))
    })
    g.setTransform(ratio * zoom, 0, 0, ratio * zoom, ratio * x, ratio * y)
    g.lineCap = 'round'
    const strongest = Math.log(Math.max(...drawn.picture.lines.map(l => l.weight))), weakest = Math.log(Math.min(...drawn.picture.lines.map(l => l.weight)))
    const lineWidth = (l: Line) => 1.4 + 1.6 * (Math.log(l.weight) - weakest) / Math.max(1, strongest - weakest)
    const crowded = drawn.picture.lines.length > (drawn.picture.isMap ? 40 : 300)
    const order = {dim: 0, plain: 1, up: 2, down: 2, selected: 3}
    const toneOf = (l: Line): Tone => l.to === lit ? 'up' : l.from === lit ? 'down' : 'dim'
    const routes = lit ? drawn.routes.map(r => ({...r, line: {...r.line, tone: toneOf(r.line)}})) : drawn.routes
    for (const {line, shape, arrow} of routes.toSorted((a, b) => order[a.line.tone] - order[b.line.tone])) {
      g.fillStyle = g.strokeStyle = line.status === 'added' ? colour('added') : line.status === 'gone' ? colour('gone') : line.status === 'changed' ? colour('changed')
        : colour(`line-${line.tone}`)
      g.lineWidth = (line.via.length > 0 ? 4.2 : lineWidth(line)) / Math.max(0.7, Math.min(1, zoom * 1.4))
      g.globalAlpha = crowded && line.tone === 'plain' ? 0.3 : opacity(line)
      g.setLineDash(dashes(line))
      g.stroke(shape)
      if (line.via.length > 0) { // a double line
        g.strokeStyle = colour('ground')
        g.lineWidth /= 2.5
        g.stroke(shape)
      }
      g.fill(new Path2D(arrow))
    }
  }, [drawn, lit, x, y, zoom, width, height, theme, missing])

  return <canvas ref={canvas} className="lines" aria-hidden="true" />
}
