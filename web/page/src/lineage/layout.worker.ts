import {layout, type LayoutEdge, type LayoutNode} from './layout'

export interface Request {number: number; nodes: LayoutNode[]; edges: LayoutEdge[]; spacing: number}

onmessage = (m: MessageEvent<Request>) => {
  const {number, nodes, edges, spacing} = m.data
  postMessage({number, layout: layout(nodes, edges, spacing)})
}
