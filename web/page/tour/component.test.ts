// The web component, on a portal of another origin.
import {execFileSync} from 'node:child_process'
import {once} from 'node:events'
import {existsSync, mkdtempSync, readdirSync, readFileSync, rmSync} from 'node:fs'
import {createServer} from 'node:http'
import type {AddressInfo} from 'node:net'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import type {Browser, Page} from 'playwright-core'
import {afterAll, afterEach, beforeAll, expect, test, vi} from 'vitest'
import {binary, expectAccessible, launchBrowser, patience, startServer, type Server} from './harness'

vi.setConfig({testTimeout: patience})

let server: Server, browser: Browser, page: Page, origin: string, admin: string, reader: string
let html = ''
const portal = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end(html))
const folder = mkdtempSync(join(tmpdir(), 'tour'))
const faults: string[] = []
const run = (...args: string[]) => execFileSync(binary, args, {encoding: 'utf8', stdio: 'pipe'}).trim()

const tasks = {
  clean: 'INSERT INTO dw.users (email) SELECT lower(email) FROM crm.signups',
  copy: 'INSERT INTO mart.contacts (email) SELECT trim(email) FROM dw.users',
  count: 'INSERT INTO mart.totals (n) SELECT count(email) FROM mart.contacts',
  pay: 'INSERT INTO hr.headcount (n) SELECT count(amount) FROM hr.salaries',
  broken: 'INSERT INTO mart.other SELECT FROM FROM mart.totals',
}

beforeAll(async () => {
  await once(portal.listen(0, '127.0.0.1'), 'listening')
  origin = `http://127.0.0.1:${(portal.address() as AddressInfo).port}`
  const tokens = join(folder, 'tokens.json')
  admin = run('token', 'create', 'admin', '--role', 'admin', '--tokens', tokens)
  reader = run('token', 'create', 'reader', '--role', 'reader', '--tokens', tokens)
  server = await startServer('serve', '--data', join(folder, 'data'), '--tokens', tokens, '--allow-origin', origin)
  for (const [id, sql] of Object.entries(tasks)) {
    const response = await fetch(`${server.url}/api/v1/lineage?wait=settled`, {
      method: 'POST',
      headers: {'Content-Type': 'application/json', Authorization: `Bearer ${admin}`},
      body: JSON.stringify({task: {namespace: 'scheduler', id, sql, database: {namespace: 'db'}}}),
    })
    expect(response.ok).toBe(true)
  }
  browser = await launchBrowser()
  page = await browser.newPage({viewport: {width: 1100, height: 950}, locale: 'en-US'})
  page.setDefaultTimeout(patience / 4)
  page.on('pageerror', e => faults.push(e.message))
}, 3 * patience)

afterEach(() => expect(faults.splice(0)).toEqual([]))

afterAll(async () => {
  await browser?.close()
  await server?.stop()
  portal.close()
  rmSync(folder, {recursive: true})
}, patience)

/** Opens the portal with a graph for each list of attributes. They get their token before the script has loaded. */
async function open(graphs: string[], head = '', token = admin): Promise<void> {
  html = `<!doctype html><html lang="en-GB"><title>Portal</title>${head}
    <script type="module" src="${server.url}/assets/headwater-lineage.js"></script>
    <main><h1 class="card">Portal</h1>
    ${graphs.map(attributes => `<headwater-lineage ${attributes}></headwater-lineage>`).join('')}</main>
    <script>for (const graph of document.querySelectorAll('headwater-lineage')) graph.token = '${token}'</script>`
  await page.goto(origin)
}

const graph = (n = 0) => page.locator('headwater-lineage').nth(n)
const eventually = <T>(read: () => Promise<T>) => expect.poll(read, {timeout: patience / 4})
const cards = (n = 0) => eventually(async () => (await graph(n).locator('.near').allTextContents()).sort().join(' '))
const set = (name: string, value: string) => graph().evaluate((e, a) => e.setAttribute(a.name, a.value), {name, value})
const failure = () => eventually(() => graph().getByRole('alert').innerText())

test('each graph follows its own attributes', async () => {
  await open(['node="contacts"', 'node="crm.signups" namespace="db" direction="downstream" depth="3" theme="dark"'])
  await cards().toBe('contacts totals users')
  await cards(1).toBe('contacts signups totals users')
  await eventually(() => graph(1).locator('.notes').innerText()).toContain('broken')
  await expectAccessible(page, 'two components')
  if (process.env.SCREENSHOT) await page.screenshot({path: process.env.SCREENSHOT})

  await set('direction', 'upstream')
  await cards().toBe('contacts users')
  await set('depth', '2')
  await cards().toBe('contacts signups users')
  await set('node', 'totals#n')
  await cards().toBe('contacts totals users')
  await eventually(() => graph().locator('.lit').count()).toBe(3)
  await graph().locator('.grow.before').click()
  await cards().toBe('contacts signups totals users')
  await set('node', 'clean')
  await cards().toBe('signups users')
  await set('depth', '100')
  await set('node', 'contacts')
  await cards().toBe('contacts signups users')
  await cards(1).toBe('contacts signups totals users')
  expect(page.url()).toBe(`${origin}/`)

  // A graph that is removed stops its worker, and works again when it is put back.
  const removed = await graph().evaluateHandle(e => e.parentNode!.removeChild(e))
  await eventually(async () => page.workers().length).toBe(1)
  await removed.evaluate(e => document.body.prepend(e))
  await cards().toBe('contacts signups users')
})

test('clicks are events that the portal can take over', async () => {
  await open(['node="contacts"'], `<script>addEventListener('headwater-click', e => window.last = e.detail)</script>`)
  const card = (name: string) => graph().locator(`.card[title*="${name}"]`)
  const last = () => eventually(() => page.evaluate('window.last'))
  await card('users').locator('.head').click()
  await last().toMatchObject({kind: 'DATASTORE', namespace: 'db', name: 'dw.users', column: null})
  await card('contacts').locator('.gear').click()
  await last().toMatchObject({kind: 'PROCESS', namespace: 'scheduler', name: 'copy'})
  await card('users').locator('li button').click()
  await last().toMatchObject({kind: 'COLUMN', name: 'dw.users', column: 'email'})
  await cards().toBe('contacts signups users')

  await page.evaluate(`addEventListener('headwater-click', e => e.preventDefault())`)
  await card('signups').locator('.head').click()
  await last().toMatchObject({name: 'crm.signups'})
  expect(await card('users').getAttribute('class')).toContain('selected')
  await page.evaluate(`document.querySelector('headwater-lineage').node = last.id`)
  await cards().toBe('signups users')
})

test('the portal and the graph leave each other alone', async () => {
  const place = '<style>headwater-lineage {position: absolute; inset: 100px 0 auto} body {height: 300vh}</style>'
  const loud = `<style>* {color: red !important; font: italic 30px/3 serif !important; letter-spacing: 4px;
    text-transform: uppercase; direction: rtl; --card: red; --xy-background-color: red} button, .card {display: none}</style>`
  const looks = async (head: string) => {
    await open(['node="users"'], head)
    await cards().toBe('contacts signups users')
    await page.waitForLoadState('networkidle')
    return (await graph().screenshot()).toString('base64')
  }
  await eventually(async () => (await looks(place + loud)) === (await looks(place))).toBe(true)

  const around = await page.evaluate(() => ({
    sheets: document.styleSheets.length + document.adoptedStyleSheets.length,
    root: [...document.documentElement.attributes].map(a => a.value),
    border: getComputedStyle(document.querySelector('h1')!).borderTopStyle,
    stored: localStorage.length + sessionStorage.length,
  }))
  expect(around).toEqual({sheets: 1, root: ['en-GB'], border: 'none', stored: 0})
  await graph().hover()
  await page.mouse.wheel(0, 50)
  await eventually(() => page.evaluate('scrollY')).toBe(50)
  await page.keyboard.press('Space')
  await eventually(() => page.evaluate('scrollY')).toBeGreaterThan(50)
})

test('a policy without workers and inline styles is enough', async () => {
  const policy = `default-src 'none'; script-src ${server.url} 'unsafe-inline'; connect-src ${server.url}`
  await open(['node="users"'], `<meta http-equiv="Content-Security-Policy" content="${policy}">`)
  await cards().toBe('contacts signups users')
})

test('errors are shown until they are fixed', async () => {
  await open([''])
  await failure().toContain('Set the attribute “node”')
  await set('node', '<b>nothing</b>')
  await failure().toContain('<b>nothing</b>')
  await set('node', 'users')
  for (const name of ['depth', 'direction', 'theme']) {
    await set(name, 'sideways')
    await failure().toContain(`“${name}” cannot be “sideways”`)
    await set(name, '')
    await cards().toBe('contacts signups users')
  }

  await page.route('**/graphql', route => route.abort())
  await set('server', `${server.url}/`)
  await failure().toContain(`does not allow requests from ${origin}`)
  await page.unrouteAll()
  await graph().getByRole('button', {name: 'Try again'}).click()
  await cards().toBe('contacts signups users')
})

test('a graph shows only what its token allows', async () => {
  await open(['node="headcount"'], '', '')
  await failure().toMatch(/token/i)
  await graph().evaluate((e, token) => void Object.assign(e, {token: async () => token}), admin)
  await cards().toBe('headcount salaries')

  run('tag', 'set', 'pii', 'db', 'hr.salaries', '--server', server.url, '--token', admin)
  run('policy', 'set', 'pii', '--group', 'privacy', '--server', server.url, '--token', admin)
  await graph().evaluate((e, token) => void Object.assign(e, {token}), reader)
  await graph().locator('.card.restricted').waitFor()
  expect(await graph().locator('.frame').innerHTML()).not.toContain('salaries')
})

test('the portals of earlier releases work', async () => {
  const releases = '../../internal/dev/release/testdata/releases'
  const files = readdirSync(releases).map(name => join(releases, name, 'programs/portal.html'))
  expect.hasAssertions()
  for (const file of files.filter(existsSync)) {
    html = readFileSync(file, 'utf8').replaceAll('$SERVER', server.url).replaceAll('$TOKEN', admin)
    await page.goto(origin)
    await cards().toBe('contacts users')
    await graph().locator('.card[title*="users"] .head').click()
    await eventually(() => page.locator('body > output').innerText()).toBe('DATASTORE local db dw.users null false')
    await cards().toBe('signups users')
  }
})
