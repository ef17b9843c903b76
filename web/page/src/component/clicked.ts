import type {ColumnLineageQuery, LineageQuery} from '../api/generated'

/** The detail of the event headwater-click. */
export interface ClickedNode {
  id: string
  kind: 'DATASTORE' | 'COLUMN' | 'PROCESS'
  region: string | null
  namespace: string
  name: string
  column: string | null
  restricted: boolean
}

type Answer = LineageQuery['lineage'] | ColumnLineageQuery['lineage']
type Named = Omit<ClickedNode, 'kind' | 'column'>

function detail(kind: ClickedNode['kind'], node: Named, column: string | null = null): ClickedNode {
  const {id, region, namespace, name, restricted} = node
  return {id, kind, region, namespace, name, column, restricted}
}

/** Finds a data store, a column or a job in the answers that a picture was made of. */
export function describeNode(id: string, answers: readonly Answer[]): ClickedNode | undefined {
  for (const {nodes, edges} of answers) {
    for (const {node} of nodes) {
      if (node.id === id && node.__typename === 'Column') return detail('COLUMN', node, node.path)
      if (node.id === id) return detail(node.__typename === 'Process' ? 'PROCESS' : 'DATASTORE', node)
      if ('dataStore' in node && node.dataStore.id === id) return detail('DATASTORE', node.dataStore)
      const column = 'columns' in node && node.columns.nodes.find(c => c.id === id)
      if (column) return detail('COLUMN', {...node, ...column}, column.path)
    }
    for (const {sources} of edges) {
      for (const {process} of sources) if (process?.id === id) return detail('PROCESS', process)
    }
  }
  return undefined
}
