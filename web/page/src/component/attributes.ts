import type {NodeRef} from '../api/generated'
import {allHops} from '../lineage/graph'
import {t} from '../messages'
import {isId} from '../nodeid'

export const attributeNames = [
  'node',
  'namespace',
  'region',
  'column',
  'direction',
  'depth',
  'theme',
  'server',
] as const

export type Attributes = Record<(typeof attributeNames)[number], string>

/** What a component shows: a node, and how many hops on each side. */
export interface Subject {
  of: NodeRef
  up: number
  down: number
}

const choices = {direction: ['upstream', 'downstream', 'both'], theme: ['light', 'dark', 'auto']}

/** Returns what some attributes ask for, or what is wrong with them. Empty ones have their defaults. */
export function subjectOf(attributes: Attributes): Subject | Error {
  const {node, namespace, region, column} = attributes
  if (!node) return new Error(t('noNode'))
  for (const name of ['direction', 'theme'] as const) {
    const value = attributes[name]
    if (value && !choices[name].includes(value.toLowerCase())) {
      return new Error(t('badAttribute', name, value, choices[name].join(', ')))
    }
  }
  const depth = Number(attributes.depth || 1)
  if (!Number.isInteger(depth) || depth < 1 || depth > allHops) {
    return new Error(t('badAttribute', 'depth', attributes.depth, `1–${allHops}`))
  }

  const direction = attributes.direction.toLowerCase()
  const qualifiers = {...(namespace && {namespace}), ...(region && {region}), ...(column && {column})}
  return {
    of: {...(isId(node) && !namespace ? {id: node} : {name: node}), ...qualifiers},
    up: direction === 'downstream' ? 0 : depth,
    down: direction === 'upstream' ? 0 : depth,
  }
}
