// A tour through the tree, the pages of nodes, search results and incidents.
import {mkdtempSync, readFileSync, rmSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import type {Browser, Page} from 'playwright-core'
import {afterAll, afterEach, beforeAll, expect, onTestFinished, test} from 'vitest'
import {expectAccessible, launchBrowser, patience, startServer, type Server} from './harness'

let demo: Server, browser: Browser, page: Page
const faults: string[] = []

beforeAll(async () => {
  demo = await startServer('demo')
  browser = await launchBrowser()
  page = await browser.newPage({viewport: {width: 1440, height: 900}, locale: 'en-US'})
  page.setDefaultTimeout(patience / 2)
  page.on('pageerror', e => faults.push(e.message))
  page.on('console', m => m.type() === 'error' && faults.push(m.text()))
}, 3 * patience)

afterEach(() => expect(faults.splice(0)).toEqual([]))

afterAll(async () => {
  await page?.close()
  await browser?.close()
  await demo?.stop()
}, patience)

const content = () => page.getByRole('article')
const follow = (name: string | RegExp) => content().getByRole('link', {name}).first().click()
const heading = (text: string) => page.getByRole('heading', {level: 1}).filter({hasText: text}).waitFor()
const eventually = <T>(read: () => Promise<T>) => expect.poll(read, {timeout: patience / 2})

test('the tree leads to a table, and its page to the picture', {timeout: patience}, async () => {
  await page.goto(demo.url)
  await page.getByRole('button', {name: 'Browse'}).click()
  await follow(/^hive:..metastore\.shop/)
  await follow(/^dws/)
  await content().getByRole('link', {name: 'order_revenue', exact: true}).waitFor()
  await expectAccessible(page, 'folder')
  await follow(/^order_revenue$/)
  await heading('order_revenue')
  await eventually(() => page.title()).toBe('order_revenue · headwater')
  await page
    .getByRole('navigation', {name: 'Browse'})
    .locator('a[aria-current=page]', {hasText: 'order_revenue'})
    .waitFor()

  await page.getByLabel('Filter the columns').fill('net_')
  await eventually(() => content().locator('.column-list tbody tr').count()).toBe(1)
  for (const tab of await page.getByRole('tab').all()) {
    await tab.click()
    await eventually(() => content().locator('.spin').count()).toBe(0)
    await expectAccessible(page, await tab.innerText())
  }
  await page.getByRole('tab', {name: 'Code'}).click()
  await page.reload()
  await content().locator('.sql', {hasText: 'net_amount'}).first().waitFor()
  await follow(/^Lineage$/)
  await page.locator('.card').first().waitFor()
  await page.getByRole('link', {name: 'Open its page'}).click()
  await page.getByRole('tab', {name: 'Columns'}).waitFor()
})

test('links take names, and an unclear one leads to a search', {timeout: patience}, async () => {
  await page.goto(`${demo.url}/?of=dws.order_revenue`)
  await page.locator('.card').first().waitFor()
  await page.goto(`${demo.url}/?about=crm.users.email`)
  await heading('users')
  expect(await page.getByLabel('Filter the columns').inputValue()).toBe('email')
  await page.goto(`${demo.url}/?about=users`)
  await heading('Search results')
  await page.getByLabel('Kind').selectOption('JOB')
  await page.getByLabel('Search terms').fill('')
  await page.getByLabel('Only with problems').check()
  await content().getByRole('link', {name: 'dwd_settlements'}).waitFor()
  expect(await content().locator('tbody tr:not(:has(.problem-mark))').count()).toBe(0)
  await expectAccessible(page, 'results')
})

test('an incident has its error, its owner and what it endangers', {timeout: patience}, async () => {
  await page.goto(`${demo.url}/?incidents=true`)
  const first = page.locator('.incidents ol > li').first()
  expect(await first.innerText()).toMatch(/dwd_settlements[^]*NumberFormatException[^]*team:payments[^]*cash_position/)
  await expectAccessible(page, 'incidents')
  await first
    .getByRole('link', {name: /cash_position$/})
    .first()
    .click()
  await page
    .getByRole('note')
    .filter({hasText: /Held up by.*team:payments.*NumberFormatException/})
    .waitFor()
  await page.getByRole('button', {name: 'Show its lineage'}).click()
  await page
    .getByRole('complementary')
    .getByRole('link', {name: /cash_position$/})
    .first()
    .waitFor()
})

/** Starts a server that has the table shop.orders, until the test ends. */
async function serveTable(facets: object): Promise<Server> {
  const folder = mkdtempSync(join(tmpdir(), 'tour'))
  const server = await startServer('serve', '--data', folder, '--min-free', '0')
  onTestFinished(async () => {
    await page.goto('about:blank')
    await server.stop()
    rmSync(folder, {recursive: true})
  })
  const event = {eventTime: new Date().toISOString(), dataset: {namespace: 'db', name: 'shop.orders', facets}}
  const sent = await fetch(`${server.url}/api/v1/lineage?wait=applied`, {
    method: 'POST',
    headers: {'Content-Type': 'application/json'},
    body: JSON.stringify(event),
  })
  expect(sent.ok).toBe(true)
  return server
}

test('a description is Markdown, and its HTML stays text', {timeout: patience}, async () => {
  const description = '# Orders\n\nHas `id`. <script>window.ran = 1</script> <img src=x onerror="window.ran = 1">\n\n'
  const links = '[bad](javascript:alert(1)) [good](https://wiki.example/orders) ![chart](https://wiki.example/a.png)'
  const fields = Array.from({length: 2000}, (_, i) => ({name: `c${i}`}))
  const facets = {documentation: {description: description + links}, schema: {fields}}
  const server = await serveTable(facets)

  await page.goto(`${server.url}/?about=shop.orders`)
  const shown = content().locator('.description').first()
  await shown.locator('code', {hasText: 'id'}).waitFor()
  expect(await shown.innerText()).toContain('<script>window.ran = 1</script>')
  expect(await shown.locator('a').allInnerTexts()).toEqual(['good'])
  expect(await shown.locator('img, script, h1').count()).toBe(0)
  await page.getByLabel('Filter the columns').fill('c1999')
  await content().getByRole('link', {name: 'c1999'}).waitFor()
  expect(await content().innerText()).not.toContain('local')
})

test('the starter rules are previewed and set, and their report is saved', {timeout: patience}, async () => {
  const server = await serveTable({schema: {fields: [{name: 'id'}, {name: 'email'}, {name: 'iban'}]}})
  await page.goto(`${server.url}/?report=security`)
  await page.getByRole('button', {name: 'Preview the rules'}).click()
  await page.getByText('The rules would tag 2 columns.').waitFor()
  await expectAccessible(page, 'starter')
  await page.getByRole('button', {name: 'Apply these rules'}).click()
  await page.locator('tbody tr', {hasText: 'shop.orders'}).waitFor()
  await page.getByRole('combobox', {name: 'Tag'}).selectOption('pii')
  const saved = page.waitForEvent('download')
  await page.getByRole('button', {name: 'Download CSV'}).click()
  expect(readFileSync(await (await saved).path(), 'utf8')).toMatch(
    /"kind","namespace","name","tag"[^]*"shop.orders#\w+","pii"/,
  )
})

test('a report shows its doubts', {timeout: patience}, async () => {
  const server = await serveTable({})
  await page.route('**/graphql*', async route => {
    const json = await (await route.fetch()).json()
    const cause = {id: 'c-1', kind: 'OTHER', summary: '', remedy: ''}
    json.data?.report?.doubts.splice(0, Infinity, {kind: 'UNREAD', message: 'also look at load.py', rank: 1, cause})
    await route.fulfill({json})
  })
  await page.goto(`${server.url}/?report=unused`)
  await page.getByText('also look at load.py').waitFor()
  await page.unrouteAll({behavior: 'ignoreErrors'})
})

test('keys lead through the tree, and a link keeps its name', {timeout: patience}, async () => {
  await page.goto(`${demo.url}/?about=dws.order_revenue`)
  await heading('order_revenue')
  await page.getByRole('tab', {name: 'Code'}).click()
  expect(page.url()).toContain('about=dws.order_revenue')
  const current = page.getByRole('navigation', {name: 'Browse'}).locator('a[aria-current=page]')
  await current.press('ArrowUp')
  const above = await page.locator('a:focus').innerText()
  await page.keyboard.press('Enter')
  await heading(above)
  await page.keyboard.press('?')
  await page.getByText('Move in the tree').waitFor()
})

test('times are in the zone of the browser, also in sentences', {timeout: patience}, async () => {
  const far = await browser.newPage({locale: 'en-US', timezoneId: 'Asia/Kolkata'})
  onTestFinished(() => far.close())
  await far.goto(`${demo.url}/?incidents=true`)
  await far.getByText(/will miss its \d\d:30 deadline by/).waitFor()
  await far
    .getByText(/data stores downstream/)
    .first()
    .waitFor()
  expect(await far.getByRole('main').innerText()).not.toMatch(/\d UTC/)
})

test('a view whose code does not arrive says so, below the header', {timeout: patience}, async () => {
  const cut = await browser.newPage({locale: 'en-US'})
  onTestFinished(() => cut.close())
  await cut.goto(`${demo.url}/?incidents=true`)
  await cut.getByRole('main').waitFor()
  await cut.route('**/assets/*', route => route.abort())
  await cut.getByRole('button', {name: 'Reports'}).click()
  await cut.getByRole('alert').getByText('is not responding').waitFor()
  await cut.getByRole('button', {name: 'Incidents'}).click()
  await cut.getByRole('main').waitFor()
})
