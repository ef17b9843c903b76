import {expect, test} from 'vitest'
import {parseScope} from './scope'

test('a scope has values and ranges', () => {
  expect(parseScope(" country = 'JP', US ; dt=2026-03-01..")).toEqual([
    {column: 'country', values: ['JP', 'US']},
    {column: 'dt', from: '2026-03-01', to: ''},
  ])
  expect(parseScope(' ')).toEqual([])
})

test('other comparisons are refused', () => {
  for (const text of ['country', 'n >= 3', "country != 'JP'", 'a=1; b=']) expect(parseScope(text)).toBeUndefined()
})
