// Orders the nodes that a search by tag has found.
import type {TagMarkFragment} from '../api/generated'
import {isUnseen} from '../lineage/aside'
import {certaintyOf} from '../lineage/sensitivity'

interface Tagged {
  tags: readonly TagMarkFragment[]
  columnTags?: readonly TagMarkFragment[]
}

/**
 * Sets apart the nodes in which a probe has not seen the values of a tag, given as name or name=value. Of the others,
 * those that certainly have the values come first. Otherwise the order is kept.
 */
export function byExposure<N extends Tagged>(nodes: N[], tag: string | null): {first: N[]; unseen: N[]} {
  const name = tag?.split('=')[0]!.toLowerCase()
  const [certain, uncertain, unseen]: [N[], N[], N[]] = [[], [], []]
  for (const node of nodes) {
    const marks = [...node.tags, ...(node.columnTags ?? [])].filter(mark => mark.name.toLowerCase() === name)
    if (marks.length === 0 || marks.some(mark => certaintyOf(mark) === 'certain')) certain.push(node)
    else if (marks.every(isUnseen)) unseen.push(node)
    else uncertain.push(node)
  }
  return {first: [...certain, ...uncertain], unseen}
}
