import {expect, test, vi} from 'vitest'
import {platformOf} from './systems'

vi.mock('../messages', () => ({t: (key: string): string => key})) // the real one needs a browser

test('a data store without a platform has that of its namespace', () => {
  expect(platformOf({platform: null, namespace: 'hive://metastore:9083'})).toBe('hive')
  expect(platformOf({platform: null, namespace: 'global'})).toBeNull()
  expect(platformOf({platform: 'iceberg', namespace: 'hive://metastore:9083'})).toBe('iceberg')
})
