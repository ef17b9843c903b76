import {expect, test, vi} from 'vitest'
import {renderPhrases} from './phrase'

vi.mock('../messages', () => ({language: 'ja'}))

test('a problem is translated together with the problems within it', async () => {
  const inner = {kind: 'PROBLEM_SCHEMA_UNKNOWN', english: 'the schema of {0} is not known', values: ['sales']}
  const reason = {kind: 'PROBLEM_AT_LINE', english: 'line {0}: {1}', values: ['3', inner]}
  expect(await renderPhrases({reason})).toEqual({reason: '3 行目: sales のスキーマが不明です'})
})
