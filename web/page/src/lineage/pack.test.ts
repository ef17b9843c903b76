import {expect, test} from 'vitest'
import {layout} from './layout'
import {pack} from './pack'

test('a packed map keeps each node in the lane of its region, and within the room', () => {
  const nodes = Array.from({length: 20}, (_, i) => ({id: `n${i}`, width: 120, height: 40, lane: i % 3 ? 'eu' : 'us'}))
  const room = {width: 700, height: 500}
  const packed = pack(nodes, [], layout(nodes, []), room)
  expect(packed.lanes.map(lane => lane.name)).toEqual(['eu', 'us'])
  expect(packed.lanes[0]!.bottom).toBeLessThan(packed.lanes[1]!.top)
  for (const {id, lane, width, height} of nodes) {
    const [{x, y}, {top, bottom}] = [packed.nodes[id]!, packed.lanes.find(l => l.name === lane)!]
    expect([x + width <= room.width, y >= top, y + height <= bottom]).toEqual([true, true, true])
  }
})
