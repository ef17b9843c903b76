// A layout for maps whose layers do not fit the window.
import type {Layout, LayoutEdge, LayoutNode, Size} from './layout'

/** The least gaps have room for the lines that pass between the cards. */
const [leastGap, widestGap, rowGap] = [36, 120, 16]

/**
 * Fills columns with the nodes of a layered layout in their order, so that data still flows mostly to the right. It is
 * never wider than the room.
 */
export function pack(nodes: LayoutNode[], edges: LayoutEdge[], layered: Layout, room: Size): Layout {
  const width = Math.max(...nodes.map(n => n.width))
  const rows = Math.ceil(nodes.length / Math.max(1, Math.floor((room.width + leastGap) / (width + leastGap))))
  const columns = Math.ceil(nodes.length / rows)
  const gap = Math.min(widestGap, Math.floor((room.width - columns * width) / Math.max(1, columns - 1)))
  const tallest = Math.max(...nodes.map(n => n.height))
  const below = Math.max(rowGap, Math.min(3 * rowGap, Math.floor(room.height / rows) - tallest))

  const at = (n: LayoutNode) => layered.nodes[n.id]!
  const placed: Layout['nodes'] = {}
  let [y, height] = [0, 0]
  for (const [i, node] of nodes.toSorted((a, b) => at(a).x - at(b).x || at(a).y - at(b).y).entries()) {
    if (i % rows === 0) y = 0
    placed[node.id] = {x: Math.floor(i / rows) * (width + gap), y, width}
    height = Math.max(height, y + node.height)
    y += node.height + below
  }
  return {
    nodes: placed,
    waypoints: edges.map(() => []),
    lanes: [],
    width: columns * (width + gap) - gap,
    height,
  }
}
