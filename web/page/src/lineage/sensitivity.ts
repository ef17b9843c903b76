import type {TagMarkFragment} from '../api/generated'

/** Whether data is sensitive: certainly, only by way of a flow that is not known by column, or not. */
export type Sensitivity = 'certain' | 'possible' | ''

const sensitiveNames = /^(pii|sensitive|confidential|personal|secret|gdpr|phi|pci)/i

/** The values with which producers report that a tag does not apply. */
const denials = /^(false|no|none|0)$/i

/** A tag is sensitive by its name, or by a level in the upper half of the scale. The levels begin with the lowest. */
export function sensitivityOf(tags: readonly TagMarkFragment[], levels: readonly string[]): Sensitivity {
  const isHigh = (level: string | null) => level !== null && levels.indexOf(level) >= Math.floor(levels.length / 2)
  const sensitive = tags.filter(
    tag => !denials.test(tag.value ?? '') && (sensitiveNames.test(tag.name) || isHigh(tag.level)),
  )
  return sensitive.length === 0 ? '' : sensitive.every(tag => tag.possible) ? 'possible' : 'certain'
}
