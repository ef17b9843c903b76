// The labels of the rows in the list of recent changes.
import {shortNamespace, splitName} from './lineage/graph'

/** What a label needs to know of a node. */
export interface Changed {
  name: string
  namespace: string
  region: string | null
  restricted: boolean
  processKind?: string
  writes?: readonly {name: string; storeKind: string; restricted: boolean}[]
}

export interface ChangeLabel {
  name: string
  /** Where the node is, preceded by whatever tells it from others with the same name. */
  place: string
  fullName: string
  /** The kind of the data store whose name the label shows, if that is not the node itself. */
  storeKind: string | undefined
}

/** Returns the dashboard, chart or metric that a process stands for. The name of such a process is only an ID. */
function reportOf({processKind, writes = []}: Changed): NonNullable<Changed['writes']>[number] | undefined {
  return processKind === 'REPORT' && writes.length === 1 && !writes[0]!.restricted ? writes[0] : undefined
}

/** The facts that may tell two rows apart, the most telling first. */
const distinctions: ((n: Changed) => string)[] = [
  n => n.region ?? '',
  n => shortNamespace(n.namespace),
  n => n.namespace,
  n => n.name,
]

/** Returns a label for each node. Labels that would read the same also show what differs. */
export function labelChanges(nodes: readonly Changed[]): ChangeLabel[] {
  const labels = nodes.map((n): ChangeLabel => {
    const report = reportOf(n)
    const fullName = report?.name ?? n.name
    const [path, name] = splitName(fullName)
    const namespace = n.restricted ? '' : n.namespace
    const place = path.replace(/[./]$/, '') || shortNamespace(namespace)
    return {name, place, fullName: `${namespace} ${fullName}`.trim(), storeKind: report?.storeKind}
  })
  for (const fact of distinctions) {
    const texts = labels.map(l => `${l.name}\n${l.place}`)
    const facts = nodes.map(n => (n.restricted ? '' : fact(n)))
    labels.forEach((label, i) => {
      const differs = texts.some((text, j) => text === texts[i] && facts[j] !== facts[i])
      if (differs) label.place = [facts[i], label.place].filter(Boolean).join(' · ')
    })
  }
  return labels
}
