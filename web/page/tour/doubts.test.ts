// A tour through grouped doubts, and through accepting and reopening them.
import {execFileSync} from 'node:child_process'
import {appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import type {Browser, Page} from 'playwright-core'
import {afterAll, beforeAll, expect, onTestFinished, test} from 'vitest'
import {binary, expectAccessible, launchBrowser, patience, startServer, type Server} from './harness'

const files = {
  'mail.sql': 'create table mart.mail as select email from raw.people',
  'export.rb': 'db.exec("insert into mart.copy select email from raw.people")',
  'archive.rb': 'db.exec("insert into mart.archive select email from raw.people")',
}
const folder = mkdtempSync(join(tmpdir(), 'tour'))
const project = join(folder, 'project')
const slow = {timeout: 2 * patience}
let server: Server, browser: Browser, page: Page

beforeAll(async () => {
  mkdirSync(project)
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text)
  server = await startServer('serve', '--data', join(folder, 'data'))
  browser = await launchBrowser()
  page = await browser.newPage({viewport: {width: 1440, height: 900}, locale: 'en-US'})
  page.setDefaultTimeout(patience / 2)
}, 3 * patience)

afterAll(async () => {
  await browser?.close()
  await server?.stop()
  rmSync(folder, {recursive: true})
}, patience)

const scan = (...args: string[]) =>
  execFileSync(binary, ['scan', '--namespace', 'postgres://db', ...args, project], {stdio: 'pipe'})
const click = (name: string) => page.getByRole('button', {name, exact: true}).first().click()
const warning = () => page.locator('.drawing .notes .cut')

test('an empty list claims that there are no doubts only if it is complete', slow, async () => {
  await page.goto(`${server.url}/?report=*`)
  await click('Doubts')
  await page.getByText('There are no doubts').waitFor()

  onTestFinished(() => page.unrouteAll({behavior: 'ignoreErrors'}))
  await page.route('**/graphql*', async route => {
    const json = await (await route.fetch()).json()
    if (json.data?.doubtCauses) json.data.doubtCauses.complete = false
    await route.fulfill({json})
  })
  await page.reload()
  await page.getByText('this list may be incomplete').waitFor()
  expect(await page.getByText('There are no doubts').count()).toBe(0)
})

test('an accepted doubt stops warning until it is reopened or its file changes', slow, async () => {
  scan('--server', server.url)
  await page.goto(`${server.url}/?of=raw.people`)
  await warning().getByText('(2 doubts)').click()
  await warning().getByRole('link', {name: 'Review all doubts'}).click()
  await page.getByText('2 open doubts').click()
  await click('Accept all 2')
  await page.getByLabel('Reason').fill(' ')
  expect(await page.locator('form:invalid').count()).toBe(1)
  await page.getByLabel('Reason').fill('No longer deployed')
  await expectAccessible(page, 'accepting doubts')
  await click('Accept all 2')
  await page.getByText('2 accepted').waitFor()

  await page.goBack()
  await page.locator('.drawing .notes .info').getByText('2 accepted doubts: No longer deployed').waitFor()
  await warning().waitFor({state: 'detached'})

  await page.goForward()
  await page.getByText('2 accepted').click()
  await page.locator('details li', {hasText: 'export.rb'}).getByRole('button', {name: 'Reopen'}).click()
  await page.getByText('1 open doubt · 1 accepted').waitFor()
  await page.goBack()
  await warning().getByText('export.rb').waitFor()

  appendFileSync(join(project, 'archive.rb'), '\ndb.close')
  scan('--server', server.url)
  await page.goto(`${server.url}/?report=doubts`)
  await page.getByText('2 open doubts').click()
  await page.getByText('Changed since it was accepted').waitFor()
})

test('a static site groups doubts, and does not link to the Doubts view', slow, async () => {
  scan('--html', join(folder, 'site'))
  await page.goto(`file://${folder}/site/index.html?of=raw.people`)
  await warning().getByText('(2 doubts)').click()
  await warning().getByText('archive.rb').waitFor()
  expect(await warning().getByRole('link').count()).toBe(0)
})
