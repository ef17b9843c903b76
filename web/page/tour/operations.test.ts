// A tour through the views for operators, auditors and whoever is on call, with and without their roles.
import {execFileSync} from 'node:child_process'
import {mkdtempSync, readFileSync, rmSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import type {Browser, Page} from 'playwright-core'
import {afterAll, beforeAll, describe, expect, test} from 'vitest'
import {binary, expectAccessible, launchBrowser, patience, startServer, type Server} from './harness'

const slow = {timeout: 2 * patience}
let browser: Browser, page: Page, server: Server

beforeAll(async () => void (browser = await launchBrowser()), patience)
afterAll(() => browser?.close(), patience)

async function open(token = ''): Promise<void> {
  await page?.close()
  page = await browser.newPage({viewport: {width: 1440, height: 900}, locale: 'en-US'})
  page.setDefaultTimeout(patience / 3)
  await page.addInitScript(value => sessionStorage.setItem('token', value), token)
  await page.goto(server.url)
}

const button = (name: string | RegExp) => page.getByRole('button', {name, exact: true})
const table = (name: string | RegExp) => page.getByRole('group', {name, exact: true})
const see = (text: string | RegExp) => page.getByText(text).first().waitFor()

async function click(...names: (string | RegExp)[]): Promise<void> {
  for (const name of names) await button(name).first().click()
}

async function enter(label: string, text: string): Promise<void> {
  await page.getByRole('searchbox', {name: label, exact: true}).fill(text)
  await page.keyboard.press('Enter')
}

async function checkBothThemes(state: string): Promise<void> {
  for (const theme of ['dark', 'light']) {
    await page.evaluate(value => void (document.documentElement.dataset.theme = value), theme)
    await expectAccessible(page, `${state}, ${theme}`)
    if (process.env.SHOTS) await page.screenshot({path: `${process.env.SHOTS}/${state}-${theme}.png`})
  }
}

describe('at a gateway', () => {
  beforeAll(async () => void (server = await startServer('demo')), 3 * patience)
  afterAll(() => server?.stop(), patience)

  test('an incident is acknowledged, assigned and muted, and each is undone', slow, async () => {
    await open()
    await click('Incidents')
    await enter('Name', 'dwd_settlements')
    await expect.poll(() => page.locator('.incidents ol > li').count(), {timeout: patience}).toBe(1)
    await click('Acknowledge')
    await page.getByLabel('Note').fill('Rerunning <b>now</b>')
    await click('Save')
    await see('Rerunning <b>now</b>')
    await click('Assign')
    await page.getByRole('form').getByLabel('Assignee').fill('ann')
    await click('Save')
    await button('Unassign').waitFor()
    await click('Mute', 'Save', 'Unmute', 'Mute')
    await page.getByLabel('Mute for').selectOption('')
    await page.getByLabel('Until', {exact: true}).fill(new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 16))
    await page.getByText('4 actions').click()
    await checkBothThemes('incidents')
    await click('Save')
    await button('Unmute').waitFor()

    await page.getByLabel('State').selectOption('MUTED')
    await enter('Assignee', 'bob')
    await page.reload()
    await see('No known incident matches')
    await enter('Assignee', 'ann')
    await see('Muted until')
    await page.goto(`${server.url}/?incidents=true&filter=dwd_settlements`)
    await click('Unmute', 'Unassign', 'Withdraw acknowledgement')
    await see('8 actions')
    expect(await page.locator('.status-badge').textContent()).toBe('Open')
  })

  test('the chart of runs is reached from an incident, and works with the keyboard', slow, async () => {
    await page.goto(`${server.url}/?incidents=true&filter=dwd_settlements`)
    await page.getByRole('link', {name: 'Runs', exact: true}).click()
    const points = table('Duration of each run').getByRole('button')
    await points.last().focus()
    expect(await points.last().getAttribute('aria-label')).toContain('fail')
    expect(await points.count()).toBe(await table('Recent runs').locator('tbody tr').count())
    await checkBothThemes('runs')
    await page.keyboard.press('Home')
    await page.keyboard.press('Enter')
    await page.locator('.run-lineage').waitFor()
    expect(await points.first().getAttribute('aria-pressed')).toBe('true')
  })

  test('an auditor finds who read a tag, and the tables without an owner', slow, async () => {
    await click('Reports', 'Reads')
    await table(/^Readers since/).waitFor()
    await checkBothThemes('reads')
    const name = (await table(/^Readers since/)
      .getByRole('link')
      .first()
      .textContent())!
    await enter('Tag', '')
    await enter('Table', name)
    await table(/^Readers since/)
      .getByRole('link', {name})
      .first()
      .waitFor()
    await enter('User', 'nobody')
    await see('No reads were found')
    await click('Owners')
    await page.locator('.reports td.finding').first().waitFor()
    await checkBothThemes('owners')
    await enter('Namespace', 'kafka://kafka.shop.example:9092')
    await page.getByText('/statements').waitFor({state: 'detached'})
    const [file] = await Promise.all([page.waitForEvent('download'), click('Download CSV')])
    expect(readFileSync(await file.path(), 'utf8')).toContain('no-owner')
  })

  test('sources and alerts are listed, and a rejected event is replayed and dropped', slow, async () => {
    await click('Operations', 'Connected sources')
    await table('Connected sources').getByText('metabase').waitFor()
    await checkBothThemes('sources')
    await click('Rejected events', 'Replay')
    await see("still can't be decoded")
    await click('Drop')
    await checkBothThemes('rejected')
    await click('Drop permanently')
    await see('There are no rejected events')
    await click('Alerts', 'Preview')
    await table('Preview').waitFor()
    await table('Sent alerts').getByText('Sent', {exact: true}).first().waitFor({timeout: patience})
    await click('Preview', 'Add a rule')
    await page.getByLabel('Table or job').fill('ads.stock_forecast')
    await page.keyboard.press('Enter') // before the matches have arrived
    await page.getByLabel('changes', {exact: true}).uncheck()
    await table('Preview')
      .getByText(/stock_forecast/)
      .first()
      .waitFor()
    await checkBothThemes('alerts')
    await click('Watch')
    const rule = table('Rules').getByRole('row').filter({hasText: 'stock_forecast'})
    await rule.getByText('failed runs, delays, failed tests and row drops', {exact: true}).waitFor()
    await rule.getByRole('button', {name: 'Remove'}).click()
    await rule.waitFor({state: 'detached'})
  })

  test('an outage is shown as unknown', slow, async () => {
    await click('Operations')
    await table('Copies').getByText('Primary').nth(2).waitFor()
    await table('Gateways').getByText('Leader').waitFor()
    await fetch(`${server.url}/demo/regions/eu/stop`, {method: 'POST'})
    await table('Regions').getByText('Unhealthy').waitFor()
    await table('Copies').getByText('Unknown while the region does not respond').waitFor()
    await checkBothThemes('outage')
    await click('Connected sources')
    await table('Connected sources').getByText('Unknown while the region does not respond').waitFor()
    await click('Rejected events')
    await see('Unknown while region eu is not responding')
    await click('Retract', 'Preview')
    await see('This preview lacks a region')
  })
})

describe('on a single server with roles', () => {
  const folder = mkdtempSync(join(tmpdir(), 'tour'))
  const file = join(folder, 'tokens.json')
  const create = (role: string) =>
    execFileSync(binary, ['token', 'create', role, '--role', role, '--tokens', file], {
      encoding: 'utf8',
      stdio: 'pipe',
    }).trim()
  let reader: string, editor: string

  const post = (path: string, token: string, body: object) =>
    fetch(server.url + path, {
      method: 'POST',
      headers: {'Content-Type': 'application/json', Authorization: `Bearer ${token}`},
      body: JSON.stringify(body),
    })

  async function sendRun(name: string, eventType: string, hoursAgo: number): Promise<void> {
    const response = await post('/api/v1/lineage?wait=applied', editor, {
      eventType,
      eventTime: new Date(Date.now() - hoursAgo * 3_600_000).toISOString(),
      producer: 'https://example.com/tour',
      run: {runId: crypto.randomUUID()},
      job: {namespace: name, name},
      outputs: [{namespace: 'db', name: `mart.${name}`}],
    })
    expect(response.ok).toBe(true)
  }

  beforeAll(async () => {
    ;[reader, editor] = [create('reader'), create('editor')]
    server = await startServer('serve', '--data', join(folder, 'data'), '--tokens', file)
    await sendRun('broken', 'FAIL', 1)
    await sendRun('repaired', 'FAIL', 2)
    await sendRun('repaired', 'COMPLETE', 1)
    await sendRun('mistake', 'COMPLETE', 1)
  }, 2 * patience)

  afterAll(async () => {
    await server?.stop()
    rmSync(folder, {recursive: true})
  }, patience)

  test('a reader is offered no action, and is told which role is needed', slow, async () => {
    await open(reader)
    await click('Incidents')
    await see('You need the editor or admin role to acknowledge')
    expect(await button(/^(Acknowledge|Assign|Mute)$/).count()).toBe(0)
    await page.getByLabel('State').selectOption('RESOLVED')
    await page.getByRole('heading', {name: /repaired Resolved/}).waitFor()
    await checkBothThemes('history')
    await click('Operations')
    await see('You need the monitor or admin role')
    await see('This server runs alone')
    for (const tab of ['Rejected events', 'Retract']) {
      await click(tab)
      await see('You need the editor or admin role')
      expect(await button(/^(Replay|Drop|Preview)$/).count()).toBe(0)
    }
    await click('Reports', 'Reads')
    await see('You need the auditor or admin role')
    const refusal = await post('/graphql', reader, {query: 'mutation { dropDeadLetter(region: "a", key: "1.0") }'})
    expect(await refusal.text()).toContain('requires the role editor')
  })

  test('an editor retracts only what a confirmed preview shows', slow, async () => {
    await open(editor)
    await click('Operations', 'Retract', 'Preview')
    await see('To retract, enter a source')
    await page.getByLabel('Job namespace').fill('broken')
    await click('Preview')
    await page.getByLabel('I have checked').check()
    await page.getByLabel('Job namespace').fill('mistake')
    await button(/^Retract \d/).waitFor({state: 'detached'})
    await click('Preview')
    await table('Changes').getByText('mart.mistake').first().waitFor()
    expect(await button(/^Retract \d/).isDisabled()).toBe(true)
    await page.getByLabel('I have checked').check()
    await checkBothThemes('retract')
    await click(/^Retract \d/)
    await see(/^Retracted \d/)
    await click('Preview')
    await see('0 records would be retracted')
  })
})
