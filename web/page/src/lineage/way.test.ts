import {expect, test} from 'vitest'
import {wayThrough} from './way'

const plan = [
  {number: 0, operator: 'SCAN', inputs: [], snippet: 'hive.dwd.orders o'},
  {number: 1, operator: 'SCAN', inputs: [], snippet: 'hive.ods.orders raw'},
  {number: 2, operator: 'PROJECT', inputs: [1], snippet: '*'},
  {number: 3, operator: 'PROJECT', inputs: [0], snippet: '*'},
  {number: 4, operator: 'JOIN', inputs: [3, 2], snippet: 'o join raw'},
  {number: 5, operator: 'WRITE', inputs: [4], snippet: 'insert'},
]

test('the operators that the server names are found, also among equal ones', () => {
  const operators = [0, 3, 4].map(i => ({kind: plan[i]!.operator, snippet: plan[i]!.snippet}))
  expect(wayThrough(plan, [{table: 'dwd.orders', operators}])).toEqual({way: new Set([0, 3, 4, 5]), exact: true})
})

test('a reported flow passes all that follows the scan of its table', () => {
  const flow = {table: 'ods.orders', operators: [{kind: 'SCAN', snippet: null}]}
  expect(wayThrough(plan, [flow])).toEqual({way: new Set([1, 2, 4, 5]), exact: false})
})
