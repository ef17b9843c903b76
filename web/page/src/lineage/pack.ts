// A layout for maps whose layers do not fit the window.
import type {Layout, LayoutEdge, LayoutNode, Size} from './layout'

/** The least gaps have room for the lines that pass between the cards. */
const [leastGap, widestGap, rowGap] = [36, 120, 16]
/** The gap between two lanes has room for the name of the lower one. */
const laneGap = 48

/**
 * Fills columns with the nodes of a layered layout in their order, so that data still flows mostly to the right. It is
 * never wider than the room. Each lane is filled by itself.
 */
export function pack(nodes: LayoutNode[], edges: LayoutEdge[], layered: Layout, room: Size): Layout {
  const width = Math.max(...nodes.map(n => n.width))
  const mostColumns = Math.max(1, Math.floor((room.width + leastGap) / (width + leastGap)))
  const at = (n: LayoutNode) => layered.nodes[n.id]!
  const ordered = nodes.toSorted((a, b) => at(a).x - at(b).x || at(a).y - at(b).y)
  const lanes = layered.lanes
    .map(({name}) => {
      const members = ordered.filter(n => n.lane === name)
      return {name, members, rows: Math.ceil(members.length / mostColumns)}
    })
    .filter(lane => lane.rows > 0)

  // All lanes share one grid.
  const columns = Math.max(...lanes.map(lane => Math.ceil(lane.members.length / lane.rows)))
  const allRows = lanes.reduce((sum, lane) => sum + lane.rows, 0)
  const gap = Math.min(widestGap, Math.floor((room.width - columns * width) / Math.max(1, columns - 1)))
  const tallest = Math.max(...nodes.map(n => n.height))
  const pitch = Math.floor((room.height - (lanes.length - 1) * laneGap) / allRows)
  const below = Math.max(rowGap, Math.min(3 * rowGap, pitch - tallest))

  const packed: Layout = {
    nodes: {},
    waypoints: edges.map(() => []),
    lanes: [],
    width: columns * (width + gap) - gap,
    height: 0,
  }
  for (const {name, members, rows} of lanes) {
    const top = packed.lanes.length > 0 ? packed.height + laneGap : 0
    let y = top
    for (const [i, node] of members.entries()) {
      if (i % rows === 0) y = top
      packed.nodes[node.id] = {x: Math.floor(i / rows) * (width + gap), y, width}
      packed.height = Math.max(packed.height, y + node.height)
      y += node.height + below
    }
    packed.lanes.push({name, top, bottom: packed.height})
  }
  return packed
}
