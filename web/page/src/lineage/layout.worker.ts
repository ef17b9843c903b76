import type {LayoutInput} from './arrange'
import {layout} from './layout'

export interface Request extends LayoutInput {number: number}

onmessage = (m: MessageEvent<Request>) => {
  const {number, nodes, edges, options} = m.data
  postMessage({number, layout: layout(nodes, edges, options)})
}
