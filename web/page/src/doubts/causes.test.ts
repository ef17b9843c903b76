import {expect, test} from 'vitest'
import type {DoubtFragment} from '../api/generated'
import {countDoubts, groupByCause} from './causes'

const doubt = (id: string, rank: number, message: string): DoubtFragment => ({
  stableId: 'd-1',
  kind: 'UNREAD',
  message,
  remedy: `fix ${message}`,
  rank,
  cause: {id, kind: 'OTHER', summary: '', remedy: 'fix all'},
  acceptance: null,
})
const grouped = (...doubts: DoubtFragment[]) =>
  groupByCause(doubts).map(c => `${c.id}: ${c.doubts.map(d => d.message)}`)

test('each cause is listed once, in rank order', () => {
  expect(grouped()).toEqual([])
  expect(grouped(doubt('package', 10, 'a'), doubt('syntax', 2, 'b'), doubt('package', 10, 'c'))).toEqual([
    'syntax: b',
    'package: a,c',
  ])
})

test('a cause has its general remedy only if the remedies of its doubts differ', () => {
  const causes = groupByCause([doubt('syntax', 1, 'a'), doubt('package', 2, 'b'), doubt('package', 2, 'c')])
  expect(causes.map(c => c.remedy)).toEqual(['fix a', 'fix all'])
})

test('messages about one file count as one doubt', () => {
  const first = doubt('syntax', 1, 'a')
  expect(countDoubts([first, {...first, message: 'b'}, {...first, stableId: 'd-2'}])).toBe(2)
})

test('a doubt from two answers counts once, with its best rank', () => {
  expect(grouped(doubt('syntax', 2, 'b'), doubt('package', 3, 'a'), doubt('package', 1, 'a'))).toEqual([
    'package: a',
    'syntax: b',
  ])
})
