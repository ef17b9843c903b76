// A tour through translated answers, suggestions of personal data, and what reports begin with.
import {execFileSync} from 'node:child_process'
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import type {Browser, Page} from 'playwright-core'
import {afterAll, beforeAll, expect, onTestFinished, test} from 'vitest'
import {binary, expectAccessible, launchBrowser, patience, startServer, type Server} from './harness'

const files = {
  'people.sql': `create table raw.people (owner_name text, buyer_name text, product_name text, party text, email text, street text);
    comment on column raw.people.party is 'Name of the seller';`,
  'mail.sql': 'create table mart.mail as\nselect email as recipient from raw.people',
  'rates.py': `import pandas as pd
rates = pd.DataFrame({"rate": [1]})
rates.to_csv("out/rates.csv")
rates.to_parquet("out/archive.parquet")`,
  'export.rb': 'db.exec("insert into mart.copy select email from raw.people")',
}
const folder = mkdtempSync(join(tmpdir(), 'tour'))
const source = ['--namespace', 'postgres://db', folder]
const slow = {timeout: 2 * patience}
let server: Server, browser: Browser

beforeAll(async () => {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  server = await startServer('scan', ...source)
  browser = await launchBrowser()
}, 3 * patience)

afterAll(async () => {
  await browser?.close()
  await server?.stop()
  rmSync(folder, {recursive: true})
}, patience)

async function open(url: string, locale = 'en-US'): Promise<Page> {
  const page = await browser.newPage({viewport: {width: 1440, height: 900}, locale, timezoneId: 'Asia/Tokyo'})
  onTestFinished(() => page.close())
  page.setDefaultTimeout(patience / 2)
  await page.goto(url)
  return page
}

const expectText = (page: Page, text: string) =>
  expect.poll(() => page.locator('body').textContent(), {timeout: patience / 2}).toContain(text)
const run = (...args: string[]) => execFileSync(binary, args, {encoding: 'utf8', stdio: 'pipe'})

test.each([
  ['en-US', 'names raw.people.email', 'also look at export.rb:1'],
  ['ja-JP', 'raw.people.email を参照しています', 'export.rb:1 も確認してください'],
  ['zh-CN', '引用了 raw.people.email', '另请查看 export.rb:1'],
])('reasons and doubts are in %s', slow, async (locale, reason, doubt) => {
  const page = await open(`${server.url}/?of=people.email&table=down&change=DROP`, locale)
  await expectText(page, reason)
  await expectText(page, doubt)
  expect((await page.locator('.outcome tbody').innerText()).match(/as recipient/g)).toHaveLength(1)
})

test(
  'a static site translates its doubts, and the report on quality leads with the figure of the scan',
  slow,
  async () => {
    const site = mkdtempSync(join(tmpdir(), 'site'))
    onTestFinished(() => rmSync(site, {recursive: true}))
    const share = /fully traced \((\d+%)\)/.exec(run('scan', '--html', site, ...source))?.[1]
    await expectText(await open(`file://${site}/index.html?of=raw.people`, 'ja-JP'), 'export.rb:1 も確認してください')

    const page = await open(`${server.url}/?report=quality`)
    await expectText(page, 'Other figures')
    expect(await page.locator('.figures dd:visible').allInnerTexts()).toEqual([share])
    expect(await page.locator('main').textContent()).not.toContain('HDFS')
  },
)

test('an incident is translated, with its time in the zone of the reader', slow, async () => {
  const time = new Date(Date.now() - 60_000)
  const event = {
    eventType: 'FAIL',
    eventTime: time,
    run: {runId: crypto.randomUUID()},
    job: {namespace: 'cron', name: 'load'},
  }
  await fetch(`${server.url}/api/v1/lineage?wait=applied`, {
    method: 'POST',
    headers: {'Content-Type': 'application/json'},
    body: JSON.stringify(event),
  })
  const clock = time.toLocaleTimeString('en-GB', {timeZone: 'Asia/Tokyo', timeStyle: 'short'})
  await expectText(await open(`${server.url}/?incidents=true`, 'ja-JP'), `${clock} に失敗しました`)
})

test('columns are excepted from rules, and suggestions accepted, one by one', slow, async () => {
  const page = await open(`${server.url}/?report=security`)
  const button = (name: string) => page.getByRole('button', {name})
  const box = (column: string) => page.getByRole('checkbox', {name: `raw.people.${column}`})
  await button('Preview the rules').click()
  await box('street').uncheck()
  await expectAccessible(page, 'suggestions')
  await button('Apply these rules').click()
  await expectText(page, 'The tag was inferred')
  expect(await page.locator('tbody').innerText()).not.toContain('certain')

  await page.reload()
  await button('Look for more personal data').click()
  await box('owner_name').check()
  expect(await button('Apply these rules').count()).toBe(0)
  await button('Tag the selected columns').click()
  await box('owner_name').waitFor({state: 'detached'})
  const columns = (...args: string[]) =>
    [...new Set(run('tag', '--server', server.url, ...args).match(/(?<=people#)\w+/g))].sort()
  expect(columns('show', 'pii')).toEqual(['email', 'owner_name'])
  expect(columns('suggest')).toEqual(['buyer_name', 'party'])
})
