// The picture of the whole platform.
import type {OverviewQuery} from '../api/generated'
import {language, t} from '../messages'
import {edgeKey, shortNamespace} from './graph'
import {blankCard, blankLine, type Card, type Line, type Picture} from './model'
import {cardOf, pictureOf} from './picture'
import {systemOf} from './systems'

type Overview = OverviewQuery['overview']

/** More groups than this are summed up in one card, those with the fewest flows. */
const manyGroups = 150

/** While a region is missing, any group may have tables that only its jobs use, so the count is a lower bound. */
function cardOfGroup(g: Overview['groups'][number], isPartial: boolean): Card {
  const count = g.count.toLocaleString(language) + (isPartial ? '+' : '')
  const system = systemOf(g.platform)
  const isSystem = g.platform !== null && g.namespace === null
  const path = g.path.slice(0, -1).join('.')
  return {
    ...blankCard,
    id: g.id,
    kind: 'GROUP',
    icon: system.icon,
    name: isSystem ? system.name : shortNamespace(g.name),
    path: path && path + '.',
    fullName: [g.region, g.namespace ?? system.name, ...g.path].filter(Boolean).join(' '),
    system: system.name,
    server: shortNamespace(g.namespace ?? ''),
    region: g.region ?? '',
    count: g.count,
    facts: isSystem ? [] : [system.name, ''],
    summary: g.path.length > 0 ? t('withFlows', count) : count,
  }
}

/** Draws the whole platform in groups. */
export function drawOverview(o: Overview): Picture {
  const flows = new Map<string, number>()
  for (const f of o.flows) for (const id of [f.from, f.to]) flows.set(id, (flows.get(id) ?? 0) + f.count)
  const groups = o.groups
    .filter(g => g.count > 0 || !g.open)
    .sort((a, b) => (flows.get(b.id) ?? 0) - (flows.get(a.id) ?? 0))
  const first = [
    ...groups.slice(0, manyGroups).map(g => cardOfGroup(g, o.gaps.length > 0)),
    ...o.dataStores.map(cardOf),
  ]
  const cards = new Map(first.map(c => [c.id, c]))
  const place = new Map(first.map(c => [c.id, c.id]))
  for (const g of groups.slice(manyGroups)) {
    const id = `rest:${g.region ?? ''}`
    const count = (cards.get(id)?.count ?? 0) + 1
    const name = t('moreGroups', count)
    cards.set(id, {...blankCard, id, kind: 'REST', icon: 'GROUP', region: g.region ?? '', count, name, summary: '…'})
    place.set(g.id, id)
  }
  const lines = new Map<string, Line>()
  for (const f of o.flows) {
    const [from, to] = [place.get(f.from), place.get(f.to)]
    if (!from || !to || from === to) continue
    const weight = (lines.get(edgeKey(from, to))?.weight ?? 0) + f.count
    lines.set(edgeKey(from, to), {...blankLine, from, to, weight})
  }
  return {...pictureOf([...cards.values()], [...lines.values()]), isMap: true}
}
