import {expect, test} from 'vitest'
import type {PathNodeFragment, ReportValueFragment} from '../api/generated'
import {filledColumns, formatValue, nextOrder, pictureOf, type Row} from './rows'

const value = (number: number | null, estimated = false): ReportValueFragment => ({text: null, number, estimated})

test('values are formatted by their type', () => {
  expect(formatValue(value(0.9653), 'PERCENT', 'en')).toBe('96.5%')
  expect(formatValue(value(8035, true), 'SECONDS', 'en')).toBe('~2h14m')
  expect(formatValue(value(0.25), 'SECONDS', 'en')).toBe('0.25s')
  expect(formatValue(value(0.0012), 'NUMBER', 'en')).toBe('0.0012')
  expect(formatValue(value(0), 'NUMBER', 'en')).toBe('0')
  expect(formatValue(value(null), 'NUMBER', 'en')).toBe('–')
})

test('columns without values are left out, unless they sort', () => {
  const columns = ['a', 'b', 'c'].map(key => ({key, title: key, type: 'NUMBER' as const}))
  const rows = [{cells: [value(null), value(0), value(null)]} as Row]
  expect(filledColumns({columns, rows}, 'c').map(c => c.index)).toEqual([1, 2])
})

test('a column sorts, reverses, and gives the order back', () => {
  const none = {sort: '', descending: false}
  const first = nextOrder(none, 'heat', 'NUMBER')
  const second = nextOrder(first, 'heat', 'NUMBER')
  expect([first.descending, second.descending]).toEqual([true, false])
  expect(nextOrder(second, 'heat', 'NUMBER')).toEqual(none)
  expect(nextOrder(first, 'name', 'TEXT')).toEqual({sort: 'name', descending: false})
})

test('a row leads to its node and the data stores of its path', () => {
  const column = (store: string): PathNodeFragment => ({
    __typename: 'Column',
    id: `${store}#x`,
    name: store,
    path: 'x',
    restricted: false,
    dataStore: {id: store},
  })
  expect(pictureOf(column('b'), [column('a'), column('b')])).toEqual({of: 'b', selected: 'b#x', trail: ['a', 'b']})
  expect(pictureOf(column('b'), [column('b')]).trail).toEqual([])
})
