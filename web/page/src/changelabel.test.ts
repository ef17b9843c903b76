import {expect, test} from 'vitest'
import {labelChanges, type Changed} from './changelabel'

const read = (...nodes: Partial<Changed>[]): string[] =>
  labelChanges(nodes.map(n => ({name: 'shop', namespace: 'application', region: 'eu', restricted: false, ...n}))).map(
    l => `${l.name} | ${l.place}`,
  )

const chart = (id: number, restricted = false): Partial<Changed> => ({
  name: `chart/${id}`,
  namespace: 'metabase://bi',
  processKind: 'REPORT',
  writes: [{name: `Margin (chart ${id})`, storeKind: 'CHART', restricted}],
})

test('the process of a chart has the title of the chart, if the reader can see one', () => {
  expect(read(chart(6))).toEqual(['Margin | bi'])
  expect(read(chart(6, true), {...chart(7), writes: []})).toEqual(['6 | chart', '7 | chart'])
  expect(read({...chart(6), name: 'daily.load', processKind: 'SQL'})).toEqual(['load | daily'])
})

test('rows that would read the same show what differs', () => {
  expect(read({}, {region: 'us'}, {name: 'web'})).toEqual([
    'shop | eu · application',
    'shop | us · application',
    'web | application',
  ])
  expect(read({name: 'a.t', namespace: 'hive://x'}, {name: 'a.t', namespace: 'hive://y'})).toEqual([
    't | x · a',
    't | y · a',
  ])
  expect(read(chart(1), chart(2))).toEqual(['Margin | chart/1 · bi', 'Margin | chart/2 · bi'])
})
