import {expect, test} from 'vitest'
import {byUrgency} from './urgency'

test('an endangered P0 comes before a missed P2, and both before the rest', () => {
  const [missed, atRisk, unknown, safe] = [
    {state: 'MISSED', priority: 'P2'},
    {state: 'AT_RISK', priority: 'P0'},
    {state: 'UNKNOWN', priority: 'P1'},
    {state: 'SAFE', priority: 'P0'},
  ] as const
  expect(byUrgency([safe, missed, unknown, atRisk])).toEqual([atRisk, missed, unknown, safe])
})
