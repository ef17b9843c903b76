// A tour through jobs that vary, move and stop.
import {execFileSync} from 'node:child_process'
import {randomUUID} from 'node:crypto'
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import type {Browser, Page} from 'playwright-core'
import {afterAll, beforeAll, expect, test} from 'vitest'
import {binary, expectAccessible, launchBrowser, patience, startServer, type Server} from './harness'

let server: Server, browser: Browser, page: Page, admin: string
const folder = mkdtempSync(join(tmpdir(), 'tour'))
const run = (...args: string[]) => execFileSync(binary, args, {encoding: 'utf8', stdio: 'pipe'}).trim()
const asAdmin = (...args: string[]) => run(...args, '--server', server.url, '--token', admin)

/** Returns the events of a job that copies a column on each night from so many days ago through another number. */
const copies = (job: string, from: string, to: string, first: number, last: number) =>
  Array.from({length: first - last + 1}, (_, i) =>
    JSON.stringify({
      eventType: 'COMPLETE',
      eventTime: new Date(Date.now() - (first - i) * 86_400_000 - to.length * 60_000),
      run: {runId: randomUUID()},
      job: {namespace: 'night', name: job, facets: {sql: {query: `insert into ${to} select fee from ${from}`}}},
      inputs: [{namespace: 'db', name: from}],
      outputs: [{namespace: 'db', name: to}],
    }),
  )

beforeAll(async () => {
  const [tokens, file] = [join(folder, 'tokens.json'), join(folder, 'events.ndjson')]
  const tokenOf = (role: string) => run('token', 'create', role, '--role', role, '--tokens', tokens)
  const reader = tokenOf('reader')
  admin = tokenOf('admin')
  server = await startServer('serve', '--data', join(folder, 'serve'), '--tokens', tokens)
  const events = [
    copies('sync', 'raw.fees', 'ods.fees', 40, 0),
    copies('sync', 'raw.fines', 'ods.fines', 40, 0),
    copies('advertise', 'ods.fees', 'ads.campaign', 40, 30),
    copies('build', 'ods.fees', 'dbt_pr_7.trial', 0, 0),
    copies('former', 'ods.fees', 'dw.loans', 40, 21),
    copies('renamed', 'ods.fees', 'dw.loans', 20, 0),
  ]
  writeFileSync(file, events.flat().join('\n'))
  asAdmin('load', file)
  browser = await launchBrowser()
  page = await browser.newPage({viewport: {width: 1440, height: 900}, locale: 'en-US'})
  page.setDefaultTimeout(patience / 2)
  await page.goto(server.url)
  await page.getByLabel('Token').fill(reader)
  await click(/^Continue/)
}, 3 * patience)

afterAll(async () => {
  await browser?.close()
  await server?.stop()
  rmSync(folder, {recursive: true})
}, patience)

const click = (name: RegExp) => page.getByRole('button', {name}).first().click()
const cards = () => expect.poll(() => page.locator('.card').count(), {timeout: patience / 2})

async function openJob(name: string, more = ''): Promise<void> {
  const {id} = JSON.parse(asAdmin('job', 'show', 'night', name, '--json')) as {id: string}
  await page.goto(`${server.url}/?about=${id}${more}`)
}

test('dormant flows are folded, and environments can be left out', {timeout: patience}, async () => {
  await page.goto(`${server.url}/?of=ods.fees`)
  await cards().toBe(4)
  await click(/^1 data store behind dormant.*Show/)
  await page.locator('.card.faded .head').click()
  await page
    .getByRole('note')
    .getByText(/dormant · last run/)
    .waitFor()
  await expectAccessible(page, 'faded')
  await click(/other environments. Hide/)
  await cards().toBe(4)
  await page.locator('.card[title="db ods.fees"] li button').click()
  await page.locator('.card.faded .lit').waitFor()
  await click(/one-off edges. Hide$/)
  await cards().toBe(3)
})

test('what is dormant does not count as breaking', {timeout: patience}, async () => {
  await page.goto(`${server.url}/?of=ods.fees&table=down&change=DROP`)
  await page
    .getByRole('region', {name: /Only through dormant/})
    .getByText('ads.campaign')
    .first()
    .waitFor()
  expect(await page.locator('.is-breaks tr', {hasText: 'ads.campaign'}).count()).toBe(0)
  await page.getByText(`${await page.locator('.is-breaks [data-node]').count()} dependent`).waitFor()
  await expectAccessible(page, 'impact')
})

test('the page of a job has its activity, its successor and its variants', {timeout: patience}, async () => {
  await openJob('advertise')
  await page.getByText('This job is dormant').waitFor()
  await openJob('former')
  await page.getByRole('note').getByRole('link', {name: 'renamed'}).waitFor()
  await expectAccessible(page, 'successor')
  await openJob('sync')
  await page.getByText('raw.fines → ods.fines').waitFor()
  await expectAccessible(page, 'variants')
})

test('a restricted reader learns why a run has no lineage', {timeout: patience}, async () => {
  asAdmin('tag', 'set', 'pii', 'db', 'raw.fines')
  asAdmin('policy', 'set', 'pii', '--group', 'privacy')
  await openJob('renamed', '&tab=runs')
  await page.locator('.runs td > button').first().click()
  await page
    .locator('.run-lineage')
    .getByText(/You do not have permission.*requires access to all/)
    .waitFor()
  await expectAccessible(page, 'refusal')
})
