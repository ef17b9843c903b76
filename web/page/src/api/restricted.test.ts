import {expect, test} from 'vitest'
import {parseAnswer} from './restricted'

const read = (answer: object) => parseAnswer(JSON.stringify(answer), {restricted: 'Restricted', withheld: 'Not shown'})
const hidden = 'restricted-9f2c41d07be3a655'

test('pseudonyms become a word, also in sentences', () => {
  expect(read({name: hidden, why: [`from ${hidden}#${hidden}`, `from users#${hidden}`]})).toEqual({
    name: 'Restricted',
    why: ['from Restricted', 'from users#Restricted'],
  })
})

test('withheld texts become words', () => {
  expect(read({name: '[withheld]', sql: '[withheld]', evidence: 'failed: [withheld]'})).toEqual({
    name: 'Restricted',
    sql: 'Not shown',
    evidence: 'failed: Not shown',
  })
})

test('names and SQL that only look alike stay', () => {
  const answer = {name: 'restricted-items', sql: 'SELECT [withheld] FROM taxes'}
  expect(read(answer)).toEqual(answer)
})
