import {expect, test} from 'vitest'
import {fillDays} from './days'

test('a day without a log is not one without reads', () => {
  const logged = [
    {day: '2026-03-01', reads: 0},
    {day: '2026-03-03', reads: 7},
  ]
  expect(fillDays('2026-02-28T00:00:00Z', Date.parse('2026-03-02T23:59:00Z'), logged).map(d => d.reads)).toEqual([
    undefined,
    0,
    undefined,
    7,
  ])
})
