import {expect, test} from 'vitest'
import {formatDuration, nameOfDeadline, ticksOf} from './format'

test('durations are short', () => {
  expect([400, 59_000, 61_000, 3_599_000, 11_100_000].map(formatDuration)).toEqual(['0s', '59s', '1m', '1h', '3h5m'])
})

test('any node has a name for its deadline', () => {
  for (const name of ['db.Orders', '/revenue', '订单', '_x'.repeat(100)]) {
    expect(nameOfDeadline(name, 'Qo2D_Q-YuDS8k8RZDLaQPQ')).toMatch(/^[a-z0-9][a-z0-9._-]{0,63}$/)
  }
})

test('ticks include the deadline', () => {
  const hour = 3_600_000
  expect(ticksOf(1.9 * hour, 8.2 * hour, 6 * hour).map(t => t / hour)).toEqual([2, 3, 4, 5, 6, 7, 8])
  expect(ticksOf(0, 1000 * hour, 0).length).toBeLessThanOrEqual(8)
})
