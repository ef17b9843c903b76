// A tour through a scanned warehouse with long names, a PIVOT and a constant.
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import type {Browser, Page} from 'playwright-core'
import {afterAll, beforeAll, expect, test} from 'vitest'
import {expectAccessible, launchBrowser, patience, startServer, type Server} from './harness'

const longName = (i: number) => `customer_engagement_and_retention_region_${i}_snapshot_history_table`
const files = {
  'raw.sql': `create table raw.m (id int, k text, value int) comment = 'A sentence that was\nwrapped by hand.';`,
  'pivot.sql': `create table marts.p as select * from raw.m pivot (avg(value) for k in ('a' as a, 'b' as b))`,
  'constant.sql': 'create table marts.c as select 173 as n, id from raw.m',
  'long.sql': [1, 2, 3].map(i => `create table marts.${longName(i)} as select n from marts.c;`).join('\n'),
}
const folder = mkdtempSync(join(tmpdir(), 'tour'))
const slow = {timeout: 2 * patience}
let server: Server, browser: Browser, page: Page

beforeAll(async () => {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  server = await startServer('scan', '--dialect', 'snowflake', folder)
  browser = await launchBrowser()
  page = await browser.newPage({viewport: {width: 1440, height: 900}, locale: 'en-US'})
  page.setDefaultTimeout(patience / 2)
}, 3 * patience)

afterAll(async () => {
  await browser?.close()
  await server?.stop()
  rmSync(folder, {recursive: true})
}, patience)

test.each([
  ['marts.p.a', "PIVOT FOR k IN ('a' as a)"],
  ['marts.c.n', 'is computed without the values of any known column'],
])('the steps of %s', slow, async (column, text) => {
  await page.goto(`${server.url}/?of=${column}`)
  await page.getByRole('button', {name: 'How is it computed?'}).click()
  await page.locator('.step').first().getByText(text).waitFor()
})

test('an impact counts the files to edit', slow, async () => {
  await page.goto(`${server.url}/?of=marts.c.n`)
  await page.getByRole('button', {name: /If it is dropped/}).click()
  expect(await page.locator('.headline p').first().innerText()).toBe('1 file to edit')
})

test('a description is not broken where its source was wrapped', slow, async () => {
  await page.goto(`${server.url}/?about=raw.m`)
  const text = () => page.locator('.description').innerText()
  await expect.poll(text, {timeout: patience / 2}).toBe('A sentence that was wrapped by hand.')
})

test('long names in the tree differ, and are whole once it is wide enough', slow, async () => {
  await page.goto(`${server.url}/?about=marts.c`)
  const leaves = page.locator('.tree').getByRole('link', {name: /customer_engagement/i})
  await leaves.first().waitFor()
  expect(await leaves.allInnerTexts()).toEqual(['…1_…', '…2_…', '…3_…'])
  await expectAccessible(page, 'the tree')
  await page.getByRole('separator', {name: 'Tree width'}).press('End')
  await leaves.getByText(longName(1)).waitFor()
})
