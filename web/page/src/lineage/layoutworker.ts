import {isComponent} from '../component/mode'
import {isSite} from '../site/mode'
import {layout} from './layout'
import type {Request} from './layout.worker'
import InlineWorker from './layout.worker?worker&inline'
import FileWorker from './layout.worker?worker'

export interface LayoutWorker {
  onmessage: ((message: MessageEvent) => void) | null
  postMessage: (request: Request) => void
  terminate: () => void
}

/** Starts an inline worker. If the policy of the page forbids that, pictures are laid out in the page itself. */
function workerWithFallback(): LayoutWorker {
  let worker: Worker | undefined
  let latest: Request | undefined
  const self: LayoutWorker = {
    onmessage: null,
    terminate: () => worker?.terminate(),
    postMessage: request => {
      latest = request
      if (worker) return worker.postMessage(request)
      const data = {number: request.number, layout: layout(request.nodes, request.edges, request.options)}
      self.onmessage?.(new MessageEvent('message', {data}))
    },
  }
  try {
    worker = new InlineWorker()
    worker.onmessage = message => self.onmessage?.(message)
    worker.onerror = () => {
      self.terminate()
      worker = undefined
      if (latest) self.postMessage(latest)
    }
  } catch {
    // Some policies refuse at once.
  }
  return self
}

/** Starts the worker that lays pictures out. Only a page from the server itself may start one from a file. */
export const newLayoutWorker = (): LayoutWorker =>
  isComponent ? workerWithFallback() : isSite ? new InlineWorker() : new FileWorker()
