import {expect, test} from 'vitest'
import {afterEnter} from './searchenter'

const arrived = {open: true, outdated: false, guessed: false, results: [1, 2]}

test('Enter waits for the results of the current text, and opens the first', () => {
  expect(afterEnter({...arrived, outdated: true})).toBe('wait')
  expect(afterEnter({...arrived, outdated: true, results: []})).toBe('wait')
  expect(afterEnter(arrived)).toBe(1)
})

test('Enter opens nothing without a match, or after the reader has left the field', () => {
  expect(afterEnter({...arrived, results: []})).toBeUndefined()
  expect(afterEnter({...arrived, guessed: true})).toBeUndefined()
  expect(afterEnter({...arrived, open: false, outdated: true})).toBeUndefined()
})
