import {expect, test} from 'vitest'
import {briefType, nest} from './nesting'

const columns = ['id', 'Member', 'a.b', 'member.home', 'member.home.city'].map(path => ({path, type: 'ROW(x int)'}))

test('fields are folded under their column, and a flat name with a dot is none', () => {
  expect(nest(columns, () => false).map(r => [r.name, r.fields, briefType(r)])).toEqual([
    ['id', 0, 'row(x int)'],
    ['Member', 1, 'row'],
    ['a.b', 0, 'row(x int)'],
  ])
})

test('the fields of an open column follow it', () => {
  expect(nest(columns, () => true).map(r => `${r.depth} ${r.name}`)).toEqual([
    '0 id',
    '0 Member',
    '1 home',
    '2 city',
    '0 a.b',
  ])
})
