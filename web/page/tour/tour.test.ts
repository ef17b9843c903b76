// A tour through the page in a real browser, with the demo behind it.
import {execFileSync} from 'node:child_process'
import {mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import type {Browser, Page, Route} from 'playwright-core'
import {afterAll, beforeAll, expect, test} from 'vitest'
import {binary, expectAccessible, launchBrowser, openActions, patience, startServer, type Server} from './harness'

let demo: Server, browser: Browser, page: Page, url = ''
const faults: string[] = []

async function openPage(options: Parameters<Browser['newPage']>[0] = {}) {
  const p = await browser.newPage({viewport: {width: 1440, height: 900}, locale: 'en-US', ...options})
  p.setDefaultTimeout(patience)
  p.on('pageerror', e => faults.push(e.message))
  p.on('console', m => { if (m.type() === 'error') faults.push(m.text()) })
  return p
}

beforeAll(async () => {
  demo = await startServer('demo')
  url = demo.url
  browser = await launchBrowser()
  page = await openPage()
}, 3 * patience)

afterAll(async () => {
  await browser?.close()
  await demo?.stop()
}, patience)

const card = (name: string) => page.locator('.card').filter({has: page.locator('.name', {hasText: new RegExp(`${name}$`)})}).first()
const search = async (text: string, result: string) => {
  await page.getByRole('combobox', {name: 'Search'}).fill(text)
  await page.getByRole('option').filter({hasText: result}).first().click()
}

const checkAccessibility = (state: string) => expectAccessible(page, state)

test('the platform opens, and its groups', async () => {
  await page.goto(url)
  await card('Doris').waitFor()
  await checkAccessibility('platform')
  await card('Doris').getByRole('button').first().click() // what is in it has no further groups
  await card('daily_revenue').waitFor()
}, patience)

test('the night that went wrong leads from the deadline to its cause', async () => {
  await page.goto(url)
  await page.getByRole('button', {name: /cash_position will miss its \d\d:00.*dwd_settlements \(3 hops upstream\) failed/}).click()
  await page.locator('.timeline .bar.failed').waitFor()
  await page.getByRole('button', {name: 'Sign for team:finance'}).click()
  await page.getByText('Signed by').waitFor()
  await checkAccessibility('deadlines')
  await page.getByRole('button', {name: 'Show its lineage'}).click()
  await page.getByRole('button', {name: 'Why is it late?'}).click()
  await page.getByRole('button', {name: 'finance_nightly.dwd_settlements'}).click()
  await card('settlements').getByRole('img', {name: /NumberFormatException/}).waitFor()
  await page.locator('.pane .problem', {hasText: 'NumberFormatException'}).waitFor()
  await openActions(page)
  await page.locator('summary', {hasText: 'Watch'}).click()
  await page.getByLabel('Receiver').selectOption('on-call')
  await page.locator('summary', {hasText: 'Deadlines'}).click()
  await page.getByRole('button', {name: 'Set deadline'}).click()
  await page.getByRole('button', {name: /^finance_nightly.dwd_settlements P2/}).waitFor()
  await checkAccessibility('cause')
}, patience)

test('a column is found, and its path is lit', async () => {
  await page.goto(url)
  await search('net revenue', 'Net revenue')
  await card('/revenue').locator('.lit', {hasText: 'Net revenue'}).waitFor()
  await card('order_items').locator('.lit').first().waitFor() // far upstream
  await checkAccessibility('column')
}, patience)

test('a column is found with the name of its table', async () => {
  await search('crm.users.email', 'emailcrm.users')
  await card('recipients.csv').locator('.lit', {hasText: 'email'}).waitFor()
}, patience)

test('the SQL of a column shows', async () => {
  await search('daily_revenue', 'report.daily_revenue')
  await page.getByRole('complementary').getByRole('button', {name: /^net_revenue/}).click()
  await page.locator('.sql', {hasText: /sum\(r\.net_amount\)/i}).first().waitFor()
}, patience)

test('a table lists its dashboards and its usage', async () => {
  const other = await openPage()
  await other.goto(url)
  await other.getByRole('combobox', {name: 'Search'}).fill('daily_revenue')
  await other.getByRole('option').filter({hasText: 'report.daily_revenue'}).first().click()
  const dashboards = other.getByRole('region', {name: 'Dashboards'})
  await dashboards.getByRole('button', {name: 'Countries team:marketing'}).waitFor()
  expect(await dashboards.getByRole('link', {name: 'Open Countries'}).getAttribute('href')).toBe('https://reports.shop.example/dashboard/2')
  await other.getByRole('region', {name: 'Usage'}).getByText('A query log covers 14 of the last 30 days.').waitFor()
  await other.getByRole('complementary').getByRole('button', {name: /^is_holiday/}).click()
  await dashboards.getByRole('button', {name: /Weekly business review/}).waitFor({state: 'detached'}) // it does not use that column
  await dashboards.getByRole('button', {name: /Countries/}).click()
  await other.locator('.card[data-kind=CHART] .near', {hasText: /^Orders by country$/}).waitFor()
  await other.close()
}, patience)

test('a link restores the picture', async () => {
  await page.getByRole('group', {name: 'Upstream'}).getByRole('button', {name: 'Show one more hop'}).click()
  await card('dwd').or(card('order_revenue')).first().waitFor()
  const names = async (p: Page) => {
    await p.locator('.canvas[data-ready=true] .card').first().waitFor()
    await p.waitForFunction(() => !document.querySelector('.notes .spin'))
    return (await p.locator('.card .name').allInnerTexts()).sort()
  }
  const before = await names(page)
  const other = await openPage()
  await other.goto(page.url())
  await expect.poll(() => names(other), {timeout: patience}).toEqual(before)
  await other.close()
}, 2 * patience)

test('the difference of two days shows', async () => {
  await search('order_revenue', 'dws.order_revenue')
  const at = new Date(Date.now() - 2 * 86_400_000).toISOString().slice(0, 19) + 'Z'
  await page.goto(`${page.url()}&at=${at}&compare=true`)
  await page.locator('.card.added', {hasText: 'refunds'}).waitFor()
}, patience)

test('what has changed, with its SQL', async () => {
  await page.goto(url)
  await page.getByRole('complementary', {name: 'Recent changes'}).getByRole('button', {name: 'mart_cohorts'}).click()
  await page.getByRole('heading', {name: 'What changed in the SQL'}).waitFor()
  await page.locator('.cm-changedLine', {hasText: 'user_lifetime_value'}).waitFor()
  await checkAccessibility('change')
  await page.goto(url)
  await page.getByRole('complementary', {name: 'Recent changes'}).getByRole('button', {name: 'dws_order_revenue'}).click()
  await card('order_revenue').locator('li button', {hasText: 'net_amount'}).click()
  await page.locator('.sources .gone', {hasText: 'i.gross_amount'}).first().waitFor() // the expression before
}, patience)

test('the rows of what has changed can be told apart', async () => {
  await page.goto(url)
  const changes = page.getByRole('complementary', {name: 'Recent changes'})
  await changes.getByRole('button', {name: /with at least \d+ more/}).first().waitFor()
  const labels = await changes.locator('.short').allTextContents()
  expect(labels).toEqual([...new Set(labels)])
}, patience)

test('a pinned table stays in the picture', async () => {
  await search('crm.users', 'crm.users')
  await page.getByRole('button', {name: 'Pin', exact: true}).click()
  await search('suppliers', 'suppliers')
  await card('users').getByLabel('Pinned').waitFor()
  await page.goto(url)
}, patience)

test('the path between two tables', async () => {
  await search('daily_revenue', 'report.daily_revenue')
  await page.getByRole('group', {name: 'Upstream'}).getByRole('button', {name: 'All'}).click()
  await card('order_items').locator('.head').dispatchEvent('click') // it may be outside of the window
  await page.getByRole('button', {name: 'Show only the path to daily_revenue'}).click()
  await card('dim_date').waitFor({state: 'detached'}) // it is not on the way
  await card('order_items').waitFor()
  await page.getByRole('button', {name: 'Show the full graph'}).click()
  await card('dim_date').waitFor()
}, patience)

test('who is affected, by owner', async () => {
  await search('crm.users', 'crm.users')
  await page.getByRole('radio', {name: 'Impact'}).click()
  await page.getByRole('table').filter({hasText: 'team:customers'}).first().waitFor()
  await checkAccessibility('table')
  await page.getByLabel('What if').selectOption('DATA')
  await page.getByText('Plan a backfill').click()
  await page.getByRole('columnheader', {name: 'Wave'}).waitFor()
  await checkAccessibility('backfill')
  await page.getByLabel('What if').selectOption('DROP')
  await page.getByRole('row').filter({hasText: 'which will no longer exist'}).first().waitFor()
}, patience)

test('a line leads to its job', async () => {
  await search('crm.users', 'crm.users')
  await page.getByRole('complementary').getByRole('heading', {name: 'Read by'}).waitFor()
  await expect.poll(async () => { // the picture may still move
    const head = await page.locator('.card.selected .head').boundingBox()
    if (head) await page.mouse.click(head.x + head.width + 5, head.y + head.height / 2)
    return page.url()
  }, {timeout: patience}).toContain('process=')
  await page.reload()
  await page.getByRole('heading', {name: 'Writes'}).waitFor()
}, patience)

/** Runs a test while the queries that contain a text are answered in another way. */
async function withAnswers(text: string, answer: (route: Route) => unknown, run: () => Promise<void>) {
  await page.route('**/graphql', route => route.request().postData()?.includes(text) ? answer(route) : route.continue())
  try {
    await page.goto(url)
    await run()
  } finally {
    await page.unrouteAll({behavior: 'ignoreErrors'})
  }
}

const refuse = (route: Route) => route.fulfill({json: {errors: [{message: 'out of order'}]}})

async function downloaded(click: () => Promise<void>) {
  const [download] = await Promise.all([page.waitForEvent('download'), click()])
  return readFileSync(await download.path(), 'utf8')
}

test('a side that failed is marked, also in the saved picture', async () => {
  await withAnswers('DOWNSTREAM', refuse, async () => {
    await search('order_revenue', 'dws.order_revenue')
    await page.locator('.drawing .notes .gap', {hasText: 'out of order'}).waitFor()
    await page.getByRole('button', {name: 'Share'}).click()
    expect(await downloaded(() => page.getByRole('menuitem', {name: 'Save as SVG'}).click())).toContain('out of order')
  })
  await page.getByRole('button', {name: 'Try again'}).first().click() // the list of dashboards has failed too
  await page.locator('.card.down').first().waitFor()
}, patience)

test('a search that failed does not say that there is nothing', () => withAnswers('query Results', refuse, async () => {
  await page.getByRole('combobox', {name: 'Search'}).fill('orders')
  await page.locator('.results .gap', {hasText: 'out of order'}).waitFor()
  expect(await page.getByText('No results for').count()).toBe(0)
}), patience)

test('the lineage of a column that was cut is marked, also as CSV', () => withAnswers('limit: ',
  route => route.continue({postData: route.request().postData()!.replace(/limit: \d+/, 'limit: 3')}), async () => {
    await search('crm.users.email', 'crm.users')
    await page.locator('.drawing .notes .cut').waitFor()
    await page.getByRole('radio', {name: 'Impact'}).click()
    expect(await downloaded(() => page.getByRole('button', {name: 'Download CSV'}).click())).toContain('INCOMPLETE')
  }), patience)

test('usage without a log is not known, and a cut list of dashboards is marked', () => withAnswers('query Destinations',
  route => route.continue({postData: route.request().postData()!.replace(/limit: \d+/, 'limit: 2')}), async () => {
    await search('crm.users', 'crm.users')
    await page.getByRole('region', {name: 'Usage'}).getByText('no query log covers this').waitFor()
    await page.locator('.destinations .notes .cut').waitFor()
    await checkAccessibility('dashboards')
  }), patience)

test('a slow server can be asked again', async () => {
  let slow = true
  await withAnswers('query Overview', route => slow || route.continue(), async () => {
    await page.getByText('taking longer than usual').waitFor()
    slow = false
    await page.getByRole('button', {name: 'Try again'}).click()
    await card('Doris').waitFor()
  })
}, patience)

test('a stopped region is a gap', async () => {
  await search('ods.users', 'ods.users')
  const users = page.url()
  await fetch(`${url}/demo/regions/us/stop`, {method: 'POST'})
  try {
    await page.goto(url)
    await page.locator('.region-banner', {hasText: 'Region us'}).waitFor()
    await page.locator('.changes section').first().waitFor()
    expect(await page.locator('.region-banner p').count()).toBe(1)
    await page.getByRole('combobox', {name: 'Search'}).fill('crm.users')
    await page.locator('.results .gap').waitFor()
    await page.goto(`${users}&symptom=WRONG`)
    await page.getByText('Not everything upstream could be checked').waitFor()
  } finally {
    await fetch(`${url}/demo/regions/us/start`, {method: 'POST'})
  }
}, patience)

test('a server that does not answer', async () => {
  const other = await openPage()
  await other.route('**/graphql', route => route.abort())
  await other.goto(url)
  await other.getByText('Headwater is not responding').waitFor()
  await other.unroute('**/graphql')
  await other.getByRole('button', {name: 'Try again'}).click()
  await other.locator('.card').first().waitFor()
  await other.close()
  expect(faults.splice(0).filter(f => !f.includes('ERR_FAILED'))).toEqual([])
}, patience)

test('a sign-in provider that is down', async () => {
  const other = await openPage()
  const message = 'the OpenID provider does not respond'
  let overviews = 0
  await other.route(/\/(graphql|auth\/session)$/, route => {
    if (route.request().postData()?.includes('query Overview')) overviews++
    return route.fulfill({status: 503, json: {errors: [{message, extensions: {code: 'UNAVAILABLE'}}]}})
  })
  await other.goto(url)
  await other.getByRole('alert').getByText(message).waitFor()
  expect(overviews).toBe(2)
  await other.unrouteAll()
  await other.getByRole('button', {name: 'Try again'}).click()
  await other.locator('.card').first().waitFor()
  await other.close()
  expect(faults.splice(0).filter(f => !f.includes('503'))).toEqual([])
}, patience)

test('dark, on a phone, in Japanese', async () => {
  const phone = await openPage({viewport: {width: 390, height: 800}, colorScheme: 'dark', locale: 'ja-JP'})
  await phone.goto(url)
  await phone.getByText('プラットフォーム').or(phone.getByText('リージョン')).first().waitFor()
  await phone.locator('.card').first().waitFor()
  expect(await phone.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
  expect(await phone.evaluate(() => getComputedStyle(document.body).backgroundColor)).toBe('rgb(16, 22, 27)')
  await phone.close()
}, patience)

test('filters of the catalog hide tables, and notices show as text', async () => {
  const admin = (...args: string[]) => execFileSync(binary, ['admin', ...args, '--server', url])
  const text = '<b>Being rebuilt</b>'
  await page.goto(url)
  await search('daily_revenue', 'report.daily_revenue')
  await card('order_revenue').waitFor()
  admin('filter', 'set', 'tour', '--name', '*.order_revenue', '--reason', 'a copy', '--owner', 'ann')
  admin('notice', 'set', 'tour', '--name', '*.daily_revenue', '--text', text, '--owner', 'ann')
  try {
    await page.reload()
    await page.getByRole('note').filter({hasText: text}).waitFor()
    await card('daily_revenue').getByTitle(text).waitFor()
    const hidden = page.getByRole('button', {name: /\d+ hidden by Headwater catalog filters/})
    await hidden.waitFor()
    expect(await card('order_revenue').count()).toBe(0)
    await checkAccessibility('notice')
    await hidden.click()
    await card('order_revenue').locator('.head').click()
    await page.getByText('Hidden in the lineage of other nodes: a copy (ann)').waitFor()
  } finally {
    admin('filter', 'remove', 'tour')
    admin('notice', 'remove', 'tour')
  }
}, patience)

test('people remove and declare flows and owners, and withdraw that', async () => {
  const pane = page.getByRole('complementary')
  const correct = async (change: string, fill: () => Promise<unknown>) => {
    await openActions(page)
    await pane.getByRole('button', {name: /^Correct/}).click()
    await pane.getByLabel('Change').selectOption({label: change})
    await fill()
    await checkAccessibility(change)
    await pane.getByRole('button', {name: 'Save'}).click()
    await pane.getByRole('button', {name: /^Correct/}).waitFor()
  }
  const choose = async (name: string) => pane.locator('select[name=from]').selectOption(await pane.locator('option', {hasText: name}).first().getAttribute('value'))
  await page.goto(url)
  await search('daily_revenue', 'report.daily_revenue')
  await card('order_revenue').waitFor()
  await correct('Remove an incoming edge', async () => {
    await choose('order_revenue')
    await pane.getByLabel('Reason').fill('<i>retired</i>')
  })
  await card('order_revenue').waitFor({state: 'detached'})
  await pane.getByRole('listitem').filter({hasText: /Removed: Edge from .*order_revenue.*<i>retired<\/i>/}).waitFor()
  await correct('Add an incoming edge', async () => {
    await pane.getByLabel('Find the upstream table').fill('order_items')
    await choose('order_items')
  })
  await card('order_items').waitFor()
  await correct('Declare an owner', () => pane.locator('input[name=value]').fill('controlling'))
  await pane.getByRole('definition').filter({hasText: /^controlling$/}).waitFor()
  const withdraw = pane.getByRole('button', {name: 'Withdraw'})
  for (const left of [2, 1, 0]) {
    await withdraw.first().click()
    await expect.poll(() => withdraw.count(), {timeout: patience}).toBe(left)
  }
  await card('order_revenue').waitFor()
}, 2 * patience)

test('a failing source stands out, and a task shows its settings', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'tour'))
  const task = {
    namespace: 'scheduler', id: 'nightly', file: 'jobs/nightly.sql', url: 'https://git.example/nightly.sql', schedule: '0 2 * * *', deadline: '06:00',
    timeZone: 'Asia/Tokyo', priority: 'high', version: 7, sql: 'INSERT INTO b SELECT x FROM a', database: {namespace: 'db'}, problems: ['line 9: unclear'],
  }
  mkdirSync(join(folder, 'jobs'))
  writeFileSync(join(folder, 'jobs', 'load.sql'), 'INSERT INTO b (x) SELECT x FROM a;\nINSERT INTO b (x) SELECT ) FROM')
  writeFileSync(join(folder, 'serve.yaml'), JSON.stringify({sources: ['jobs', 'missing'].map(name => ({name, from: join(folder, name)}))}))
  const server = await startServer('serve', '--data', join(folder, 'data'), '--config', join(folder, 'serve.yaml'))
  try {
    for (const sent of [task, {...task, id: 'odd', url: 'javascript:alert(1)'}]) {
      await fetch(`${server.url}/api/v1/lineage?wait=applied`, {method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify({task: sent})})
    }
    await page.goto(server.url)
    await page.getByRole('button', {name: '1 source is failing'}).click()
    await page.getByText('1 problem').click()
    await page.getByText('load.sql:2').waitFor()
    await page.getByText(/Failed on .*missing/).waitFor()
    await checkAccessibility('sources')
    await page.keyboard.press('Escape')
    await search('nightly', 'nightly')
    await page.getByRole('link', {name: 'jobs/nightly.sql'}).waitFor()
    await page.getByText('06:00 (Asia/Tokyo)').waitFor()
    await page.getByRole('note').filter({hasText: 'line 9: unclear'}).waitFor()
    await checkAccessibility('task')
    await search('odd', 'odd')
    await page.getByRole('heading', {name: 'odd'}).waitFor()
    await page.getByText('jobs/nightly.sql', {exact: true}).waitFor()
    await page.getByText(/^Not certain: \d+ causes/).click()
    await page.locator('.notes .cause em').first().waitFor()
    await checkAccessibility('doubts')
    expect(await page.locator('.task a').count()).toBe(0)
  } finally {
    await page.goto(url)
    await server.stop()
    rmSync(folder, {recursive: true})
  }
}, 2 * patience)

test('nothing went wrong on the way', () => expect(faults).toEqual([]))
