// The everyday tasks of a data engineer, in a scanned dbt project.
import {execFileSync} from 'node:child_process'
import {rmSync} from 'node:fs'
import {join} from 'node:path'
import {pathToFileURL} from 'node:url'
import type {Browser, Page} from 'playwright-core'
import {afterAll, afterEach, beforeAll, expect, onTestFinished, test, vi} from 'vitest'
import {binary, expectAccessible, launchBrowser, patience, startServer, type Server} from './harness'
import {writeProject} from './project'
import {flawsOf, settled} from './readability'

vi.setConfig({testTimeout: 2 * patience, hookTimeout: 3 * patience})

const folder = writeProject(52)
let server: Server, browser: Browser, page: Page
const faults: string[] = []

beforeAll(async () => {
  server = await startServer('scan', folder)
  browser = await launchBrowser()
  const permissions = ['clipboard-read', 'clipboard-write']
  page = await browser.newPage({viewport: {width: 1440, height: 900}, locale: 'en-US', permissions})
  page.setDefaultTimeout(patience / 2)
  page.on('pageerror', e => faults.push(e.message))
  page.on('console', m => m.type() === 'error' && faults.push(m.text()))
})
afterEach(() => expect(faults.splice(0)).toEqual([]))
afterAll(async () => {
  await browser?.close()
  await server?.stop()
  rmSync(folder, {recursive: true})
})

const open = (query: string) => page.goto(`${server.url}/?${query}`)
const card = (name: string) => page.locator('.card').filter({has: page.locator('.near', {hasText: name})})
const button = (name: string | RegExp) => page.getByRole('button', {name})
const eventually = <T>(read: () => Promise<T>) => expect.poll(read, {timeout: patience / 2})

async function expectAccessibleInBothThemes(state: string) {
  for (const theme of ['dark', 'light']) {
    await page.evaluate(theme => (document.documentElement.dataset.theme = theme), theme)
    await expectAccessible(page, `${state}, ${theme}`)
  }
}

test('the project begins with its overview and all its schemas, whose flows light up', async () => {
  await open('')
  await page.getByText('Who has borrowed what.').waitFor()
  await card('layer11').waitFor()
  await settled(page)
  expect([...(await flawsOf(page)), ...(await page.locator('.outside').allInnerTexts())]).toEqual([])
  await card('layer5').hover()
  await eventually(() => page.locator('.card:is(.up, .down) .near').allInnerTexts()).toEqual([
    'main_layer4',
    'main_layer6',
  ])
  await expectAccessibleInBothThemes('start')
  await button('Browse').click()
  await page.locator('.overview strong', {hasText: 'borrowed'}).waitFor()
  await page.getByRole('article').getByRole('link', {name: 'main_team2'}).waitFor()
  await expectAccessibleInBothThemes('browse')
})

test('what only filters by a column is counted, also in the static files', async () => {
  execFileSync(binary, ['scan', '--html', join(folder, 'target', 'site'), folder], {stdio: 'pipe'})
  for (const url of [pathToFileURL(join(folder, 'target', 'site', 'index.html')).href, server.url]) {
    await page.goto(`${url}?of=loans.closed`)
    await button('+2 indirect').waitFor() // a third is only possible
    await expectAccessibleInBothThemes('column')
    await button(/^2 more tables depend on it/).click()
    await card('overdue').waitFor()
  }
  await open('of=loans.closed&table=down&selectOnly=true')
  await button(/^3 more tables depend on it/).waitFor()
  expect(await page.getByText('or test is affected').count()).toBe(0)
})

test('a column that only a test needs is not called unused', async () => {
  await open('of=open_loans.remark')
  await button(/^If it is dropped: .*1 test breaks/).click()
  await page.getByRole('link', {name: /not_null/}).click()
  await page.getByRole('row', {name: /expression: days <= 28/}).waitFor()
  await page.getByRole('row', {name: /unique_combination_of_columns.*(id, days|days, id)/}).waitFor()
  await expectAccessibleInBothThemes('tests')
})

test('impact begins with what to fix and links its line, also on a phone', async () => {
  await open('of=loans.closed&table=down&change=DROP')
  expect(await page.locator('.affected h2').first().innerText()).toMatch(/^Fix first/)
  await expectAccessibleInBothThemes('impact')
  await page.setViewportSize({width: 390, height: 844})
  onTestFinished(() => page.setViewportSize({width: 1440, height: 900}))
  await page.getByRole('region', {name: 'Fix first'}).getByRole('link', {name: 'compiled line 6'}).click()
  expect(await page.locator('.code [aria-current]').innerText()).toContain('l.closed is null')
})

test('filters name their query, and those beside the way are folded', async () => {
  await open('of=overdue.days&table=up')
  await page.getByText('Filter in long_ones: days > 21').waitFor()
  await page.getByText('Filter: l.days > 0 and l.closed is null').waitFor()
  expect(await page.locator('.condition:visible', {hasText: 'mail'}).count()).toBe(0)
  await expectAccessibleInBothThemes('steps')
})

test('code is shown as written and as compiled, and can be searched and copied', async () => {
  await open('about=main.overdue&tab=sql')
  await page.getByRole('group', {name: 'Source'}).getByRole('button', {name: 'Copy'}).click()
  await eventually(() => page.evaluate(() => navigator.clipboard.readText())).toContain("{{ ref('open_loans') }}")
  await page.getByRole('group', {name: 'Compiled SQL'}).getByLabel('Find in the code').fill('REMINDERS')
  expect(await page.locator('[aria-current] [data-line]').getAttribute('data-line')).toBe('4')
  await expectAccessibleInBothThemes('code')
  await open('about=main.forecast&tab=sql')
  await page.getByText('def model(dbt, session):').waitFor()
})

test('a card of 300 columns has a filter', async () => {
  await open('of=main.survey')
  await card('survey').getByRole('button', {name: '292 more columns'}).click()
  await card('survey').getByLabel('Filter the columns').fill('_287')
  await card('survey').getByRole('button', {name: 'answer_287'}).click()
  await card('forms').locator('.lit', {hasText: 'q287'}).waitFor()
})

test('Back returns to the same column', async () => {
  await open('about=main.survey')
  await page.getByRole('tab', {name: 'Columns 300'}).waitFor()
  const link = page.locator('tr', {hasText: 'answer_161'}).getByText('How is it computed?')
  await link.scrollIntoViewIfNeeded()
  const place = await link.boundingBox()
  await link.click()
  await page.locator('.step').first().waitFor()
  await page.goBack()
  await eventually(() => link.boundingBox()).toEqual(place)
})

test('the readers of a hub are grouped by schema, and keys lead from card to card', async () => {
  await open('')
  await page.getByRole('combobox', {name: 'Search'}).fill('hub')
  await page.keyboard.press('Enter')
  await card('team3').getByText('13 tables').waitFor()
  await page.locator('.pane h1').waitFor()
  await settled(page)
  expect(await page.locator('.outside').allInnerTexts()).toEqual([])
  await page.keyboard.press('Tab')
  expect(await page.locator(':focus').innerText()).toContain('Open its page')
  await expectAccessibleInBothThemes('hub')
  for (const key of ['g', 'ArrowLeft', 'Enter']) await page.keyboard.press(key)
  await page.locator('.pane h1', {hasText: 'titles'}).waitFor()
  await page.keyboard.press('p')
  await page.getByRole('tab', {name: /^Columns/}).waitFor()
  await expectAccessibleInBothThemes('page')
})

test('a column of many tables is one suggestion, which leads to them all', async () => {
  await open('')
  await page.getByRole('combobox', {name: 'Search'}).fill('fact_1')
  await page.getByRole('option', {name: /^fact_1 in 54 tables/}).click()
  await page.getByText('54 matches').waitFor()
  await expectAccessibleInBothThemes('results')
})

test('the sources of a table come first, and without runs nothing is called healthy', async () => {
  await open('of=main.overdue&table=up')
  const sources = page.getByRole('table', {name: /^Origins/}).getByRole('button')
  await eventually(async () => (await sources.allInnerTexts()).map(name => name.trim()).sort()).toEqual([
    'raw.loans',
    'raw.members',
    'raw.reminders',
  ])
  await open('of=main.overdue&symptom=WRONG')
  await page.getByText(/^No SQL.*Failures and delays are unknown/).waitFor()
})

test.each([
  ['reader_1.fact_1', /^fact_1\s+main_team1.reader_1$/],
  ['answer', /^main.open_loans/],
])('the first suggestion for %s is %s', async (text, first) => {
  await open('')
  await page.getByRole('combobox', {name: 'Search'}).fill(text)
  await eventually(() => page.locator('.results [role=option]').first().innerText()).toMatch(first)
})

test('a report that had nothing to check does not lead with 0 findings', async () => {
  for (const name of ['drift', 'unused', 'security']) {
    await open(`report=${name}`)
    expect(await page.locator('.finding-count').innerText(), name).not.toMatch(/^0 findings/)
  }
})
