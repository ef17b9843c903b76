// Two ways to make a long picture narrower: copies are left out, and chains of cards are stacked.
import type {Card, Line, Picture} from './model'

const keyOf = (l: Line) => [l.from, l.fromRow, l.to, l.toRow].join(' ')
const distinct = <T>(list: T[]): T[] => [...new Set(list)]

/** Reports whether a card only passes on what it has received unchanged, and has nothing of its own to show. */
function isPlainCopy(card: Card, into: Line[], out: Line[]): boolean {
  if (card.tone === 'selected' || card.pinned || card.status || card.problems || card.notices?.length) return false
  if (card.before + card.after > 0 || into.length === 0 || !into.every(l => l.copy)) return false
  if ([...into, ...out].some(l => l.status || l.faded || l.unseen)) return false
  const [sources, targets] = [distinct(into.map(l => l.from)), distinct(out.map(l => l.to))]
  // Without a hub, each of its sources would need a line to each of its targets.
  if ((sources.length > 1 && targets.length > 1) || sources.some(id => targets.includes(id))) return false
  const [written, read] = [new Set(into.map(l => l.toRow)), new Set(out.map(l => l.fromRow))]
  return [...card.rows.map(r => r.id), ...written, ...read].every(row => written.has(row) && read.has(row))
}

/** Leaves out the plain copies, except those to keep. Lines bypass them, and the card that they copy lists them. */
export function foldCopies(picture: Picture, keep: readonly string[]): Picture {
  const lines = new Map(picture.lines.map(l => [keyOf(l), l]))
  const folded = new Map<string, Card>()
  for (const card of picture.cards) {
    const all = [...lines.values()]
    const [into, out] = [all.filter(l => l.to === card.id), all.filter(l => l.from === card.id)]
    if (keep.includes(card.id) || !isPlainCopy(card, into, out)) continue
    folded.set(card.id, card)
    for (const l of [...into, ...out]) lines.delete(keyOf(l))
    for (const first of into) {
      for (const second of out.filter(l => l.fromRow === first.toRow)) {
        const line = {...second, from: first.from, fromRow: first.fromRow}
        const parallel = lines.get(keyOf(line))
        lines.set(keyOf(line), {
          ...line,
          copy: line.copy && (parallel?.copy ?? true),
          coarse: (first.coarse || second.coarse) && (parallel?.coarse ?? true),
          provisional: first.provisional || second.provisional,
          declared: first.declared || second.declared,
          via: distinct([...(parallel?.via ?? []), ...first.via, card.id, ...second.via]),
        })
      }
    }
  }
  const left = [...lines.values()]
  const copiesOf = (card: Card) =>
    distinct(left.flatMap(l => (l.from === card.id ? l.via : []))).map(id => ({id, name: folded.get(id)!.fullName}))
  const cards = picture.cards.filter(c => !folded.has(c.id)).map(c => ({...c, copies: copiesOf(c)}))
  return {...picture, cards, lines: left}
}

/**
 * Finds the chains of cards, each of which feeds only the next, and stands them on top of each other. A chain may cross
 * regions, so the picture then has no lanes. The height of a card includes the gap below it.
 */
export function stackChains(picture: Picture, room: number, heightOf: (card: Card) => number): Picture {
  const cards = new Map(picture.cards.map(c => [c.id, c]))
  const next = new Map<string, string>()
  for (const line of picture.lines) {
    const rivals = picture.lines.filter(l => l.from === line.from || l.to === line.to)
    // An arrow between two cards cannot tell which of several columns it means.
    const rows = [line.fromRow && cards.get(line.from)!.rows.length, line.toRow && cards.get(line.to)!.rows.length]
    if (rivals.length === 1 && rows.every(n => Number(n) <= 1)) next.set(line.from, line.to)
  }
  const fed = new Set(next.values())
  const stacks: string[][] = []
  for (const first of [...next.keys()].filter(id => !fed.has(id))) {
    let height = Infinity
    for (let id: string | undefined = first; id; id = next.get(id)) {
      const own = heightOf(cards.get(id)!)
      if (height + own > room) {
        stacks.push([])
        height = 0
      }
      stacks.at(-1)!.push(id)
      height += own
    }
  }
  return {...picture, lanes: false, stacks: stacks.filter(stack => stack.length > 1)}
}
