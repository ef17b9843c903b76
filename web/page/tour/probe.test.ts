// A tour through what is folded because a probe has not seen the values.
import {readFile} from 'node:fs/promises'
import type {Browser, Page} from 'playwright-core'
import {afterAll, beforeAll, expect, test} from 'vitest'
import {expectAccessible, launchBrowser, patience, startServer, type Server} from './harness'
import {settled} from './readability'

const slow = {timeout: 2 * patience}
let demo: Server, browser: Browser, page: Page

beforeAll(async () => {
  demo = await startServer('demo')
  browser = await launchBrowser()
  page = await browser.newPage({viewport: {width: 1440, height: 900}, locale: 'en-US'})
  page.setDefaultTimeout(patience / 2)
}, 3 * patience)

afterAll(async () => {
  await browser?.close()
  await demo?.stop()
}, patience)

const card = (name: string) => page.locator('.card', {hasText: name})
const fold = () => page.getByRole('button', {name: /where a probe has not seen the values/})

test('the graph folds endpoints that only load a column, and shows them with a click', slow, async () => {
  await page.goto(`${demo.url}/?of=crm.users.phone`)
  await card('GET /tickets.csv').locator('.lit', {hasText: 'Phone'}).waitFor()
  expect(await fold().innerText()).toMatch(/^3 hidden/)
  expect(await card('GET /statistics').count()).toBe(0)

  await fold().click()
  await card('GET /statistics').and(page.locator('.faded')).waitFor()
  expect(page.url()).toContain('unseen=true')
  const results = await page.getByRole('region', {name: 'Probe results'}).locator('p small').allInnerTexts()
  expect(results).toEqual(['seen by a probe', ...Array(3).fill('only loaded: not seen by a probe')])
  expect(await card('GET /statistics').locator('.sensitive').getAttribute('title')).toBe('Only loads sensitive data')
  await settled(page)
  await expectAccessible(page, 'unseen edges')

  await fold().click()
  await card('GET /statistics').waitFor({state: 'detached'})
})

test('the impact of a change has them, and its file has the fixes', slow, async () => {
  await page.goto(`${demo.url}/?of=crm.users.phone`)
  await fold().waitFor()
  await page.getByRole('radio', {name: 'Impact'}).click()
  await page.locator('.outcome').getByText('GET /statistics').first().waitFor()
  const saved = page.waitForEvent('download')
  await page.getByRole('button', {name: 'Download CSV'}).click()
  expect(await readFile(await (await saved).path(), 'utf8')).toMatch(/FIX.*GET \/statistics.*FIRST/)
})

test('a search by tag folds them', slow, async () => {
  await page.goto(`${demo.url}/?find=*&tag=pii&kind=ENDPOINT`)
  await page.getByRole('link', {name: 'GET /tickets.csv'}).waitFor()
  expect(await page.getByRole('link', {name: 'GET /statistics'}).count()).toBe(0)
  await fold().click()
  await page.locator('.nodes tbody tr').last().getByRole('link', {name: 'GET /statistics'}).waitFor()
})

test('an endpoint that shows some tagged values is not said to only load them', slow, async () => {
  const tags = page.getByRole('region', {name: 'Tags'})
  await page.goto(`${demo.url}/?of=GET /statistics`)
  await tags.getByText('only loads ·').waitFor()
  await page.goto(`${demo.url}/?of=GET /tickets.csv`)
  await tags.getByText('in some of its columns').waitFor()
  expect(await tags.locator('.possible').count()).toBe(0)
})

test('the security report can list them', slow, async () => {
  await page.goto(`${demo.url}/?report=security`)
  await page.locator('.options summary').click()
  await page.getByLabel('unseen').selectOption('list')
  expect(new URL(page.url()).searchParams.get('options')).toBe('unseen=list')
  await page.getByRole('row', {name: /GET \/statistics.*only loads pii/}).waitFor()
})
