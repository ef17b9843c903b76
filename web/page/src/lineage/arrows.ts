// The arrow keys move from card to card.
import type {Box} from './route'

const directions: Record<string, [number, number]> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
}

/** Returns the card that a key leads to: the next of the same layer, or the nearest of the next layer. */
export function nextCard(boxes: Map<string, Box>, from: string, key: string): string | undefined {
  const [dx, dy] = directions[key] ?? [0, 0]
  const here = boxes.get(from)
  if (!here) return undefined
  return [...boxes]
    .map(([id, box]) => ({id, x: box.x - here.x, y: box.y - here.y}))
    .filter(({x, y}) => x * dx > 0 || (x === 0 && y * dy > 0))
    .sort((a, b) => Math.abs(a.x) - Math.abs(b.x) || Math.abs(a.y) - Math.abs(b.y))[0]?.id
}
