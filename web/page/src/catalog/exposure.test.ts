import {expect, test} from 'vitest'
import type {TagMarkFragment} from '../api/generated'
import {byExposure} from './exposure'

const pii = (more: Partial<TagMarkFragment>): TagMarkFragment[] => [
  {name: 'pii', value: 'true', level: null, possible: false, exposure: null, probe: null, ...more},
]
const notSeen = pii({exposure: 'LOADS', probe: 'NOT_SEEN'})
const nodes = [
  {name: 'not seen', tags: notSeen},
  {name: 'loads', tags: pii({exposure: 'LOADS'})},
  {name: 'possible', tags: pii({exposure: 'POSSIBLE', possible: true})},
  {name: 'shows in a column', tags: notSeen, columnTags: pii({exposure: 'SHOWS', probe: 'SEEN'})},
  {name: 'copies', tags: pii({exposure: 'COPIES'})},
]

test.each(['pii', 'PII=true'])('shows and copies of %s come first, and what is unseen is set apart', tag => {
  const {first, unseen} = byExposure(nodes, tag)
  expect(first.map(n => n.name)).toEqual(['shows in a column', 'copies', 'loads', 'possible'])
  expect(unseen.map(n => n.name)).toEqual(['not seen'])
})

test.each([null, 'other'])('a search for the tag %s keeps its order', tag => {
  expect(byExposure(nodes, tag)).toEqual({first: nodes, unseen: []})
})
