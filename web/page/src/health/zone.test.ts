import {expect, test} from 'vitest'
import {nextTime} from './zone'

test.each([
  ['06:00', 'UTC', '2026-03-01T05:00Z', '2026-03-01T06:00Z'],
  ['06:00', 'Asia/Kolkata', '2026-03-01T05:00Z', '2026-03-02T00:30Z'],
  ['23:00', 'America/Los_Angeles', '2026-03-01T05:00Z', '2026-03-01T07:00Z'],
  ['06:00', 'Etc/GMT-6', '2026-03-01T05:00Z', '2026-03-02T00:00Z'],
  ['06:00', 'Europe/Berlin', '2026-03-28T12:00Z', '2026-03-29T04:00Z'], // summer time begins that night
])('%s in %s after %s is %s', (clock, zone, now, want) => {
  expect(nextTime(clock, zone, Date.parse(now))).toBe(Date.parse(want))
})

test.each([
  ['', 'UTC'],
  ['0 6 * * 1-5', 'UTC'],
  ['06:00', 'Europe/Ber'],
  ['06:00', ''],
])('"%s" in "%s" is no time', (clock, zone) => {
  expect(nextTime(clock, zone, 0)).toBeNull()
})
