import {expect, test, vi} from 'vitest'
import type {ComputationQuery, DependencyKind} from '../api/generated'
import {innerFormulas, stepsOf, type Step} from './steps'

vi.mock('../messages', () => ({t: (key: string): string => key})) // the real one needs a browser

const job = {id: 'job', name: 'job'}
type Flow = [from: string, kind: DependencyKind, expression?: string]

/** Returns the steps of out.x, given the flows into it and the tables that a job writes. */
function steps(flows: Flow[], written: string[] = ['out']): Step[] {
  const nodes = [...new Set(['out.x', ...flows.map(([from]) => from)])].map(id => {
    const [table = '', path] = id.split('.')
    const dataStore = {id: table, name: table, producers: written.includes(table) ? [job] : []}
    return {node: {__typename: 'Column', id, path, dataStore}}
  })
  const edges = flows.map(([from, kind, expression = null]) => {
    return {from, to: 'out.x', kinds: [kind], coarse: false, sources: [{expression, kinds: [kind], process: job}]}
  })
  return stepsOf({nodes, edges} as unknown as ComputationQuery['lineage'], 'out.x')
}
const formula = (...flows: Flow[]) => steps(flows)[0]!.formulas[0]

test('a column without inputs is a source only if no job writes its table', () => {
  expect(steps([])).toMatchObject([{formulas: [{how: 'NO_INPUT'}], processes: [job]}])
  expect(steps([], [])).toMatchObject([{formulas: [{how: 'SOURCE'}], processes: []}])
  const last = steps([['in.n', 'IDENTITY']], ['out', 'in'])[1]
  expect(last).toMatchObject({formulas: [{how: 'NO_INPUT'}], processes: [job]})
})

test('a copy of a column to itself keeps rows and explains nothing', () => {
  const kept: Flow = ['out.x', 'IDENTITY']
  expect(formula(kept)).toMatchObject({how: 'NO_INPUT', keepsRows: true, inputs: []})
  expect(formula(kept, ['in.a', 'IDENTITY'])).toMatchObject({how: 'COPY', keepsRows: true, inputs: [{store: 'in'}]})
  expect(formula(['out.x', 'TRANSFORMATION', 'x + 1'])).toMatchObject({keepsRows: false, expressions: ['x + 1']})
})

test.each(['x', 's.x', '`my s`.`x`', '"x"', '[x]', '金额', undefined])('%s is no formula of a sum', name => {
  expect(formula(['in.a', 'AGGREGATION', name])).toMatchObject({expressions: [], lacksExpression: true})
})

test('a formula that explains only some values is marked', () => {
  const sum: Flow = ['in.a', 'AGGREGATION', 'sum(a)']
  expect(formula(sum, ['in.b', 'TRANSFORMATION', 'x'])).toMatchObject({expressions: ['sum(a)'], lacksExpression: true})
  expect(formula(sum, ['in.b', 'CONDITIONAL'])).toMatchObject({expressions: ['sum(a)'], lacksExpression: false})
  expect(formula(sum, ['in.b', 'IDENTITY', 'b'])).toMatchObject({expressions: ['sum(a)', 'b'], lacksExpression: false})
})

test('inner formulas are those that the flows lack, each once', () => {
  const sum = {name: 'n', expression: 'sum(a)'}
  const clip = {formulas: [{name: 'x', expression: 'COALESCE(n,\n  0)'}, sum]}
  expect(innerFormulas(['coalesce(n, 0)'], [clip, clip])).toEqual([sum])
})
