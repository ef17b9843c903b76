// The command and the query that are copied from a view are answered with the nodes that it shows.
import {execFileSync} from 'node:child_process'
import type {Browser, Page} from 'playwright-core'
import {afterAll, beforeAll, expect, test} from 'vitest'
import {binary, launchBrowser, patience, startServer, type Server} from './harness'
import {settled} from './readability'

let demo: Server, browser: Browser, page: Page, tables

async function ask(query: string) {
  const headers = {'Content-Type': 'application/json'}
  const response = await fetch(`${demo.url}/graphql`, {method: 'POST', headers, body: JSON.stringify({query})})
  const {data, errors} = await response.json()
  expect(errors, query).toBeUndefined()
  return data
}

beforeAll(async () => {
  demo = await startServer('demo')
  browser = await launchBrowser()
  const permissions = ['clipboard-read', 'clipboard-write']
  page = await browser.newPage({viewport: {width: 1440, height: 900}, locale: 'en-US', permissions})
  page.setDefaultTimeout(patience / 2)
  const {search} = await ask(`{ search(query: "", kinds: [DATASTORE], first: 1000) { nodes { id
    ... on DataStore { producers { id } consumers { id } columns(first: 20) { nodes { id } } } } } }`)
  tables = search.nodes
    .filter(n => n.columns.nodes.length > 0 && n.producers.length > 0 && n.consumers.length > 0)
    .sort((a, b) => a.id.localeCompare(b.id))
}, 3 * patience)

afterAll(async () => {
  await browser?.close()
  await demo?.stop()
}, patience)

async function copy(name: string, start: string): Promise<string> {
  await page.getByRole('button', {name: 'Share', exact: true}).click()
  await page.getByRole('menuitem', {name}).click()
  const read = () => page.evaluate(() => navigator.clipboard.readText())
  await expect.poll(async () => (await read()).startsWith(start), {timeout: patience / 2}).toBe(true)
  return read()
}

/** The ID of a column begins with that of its table. */
const asTables = (ids: string[]) => [...new Set(ids.map(id => id.slice(0, 21)))].sort()
const idsOf = answer => (answer.affected ?? answer.nodes ?? []).map(n => (n.node ?? n).id)

/** Returns the nodes of the cards, of their groups and folded copies, and of the rows or steps. */
const shownIds = (selector: string) =>
  page.locator(selector).evaluateAll(all => all.flatMap(e => Object.values(e.dataset)[0]!.split(' ')))
const inPicture = '.card:not([data-kind=GROUP]), [data-kind=GROUP] [data-row], [data-copies]'

const kinds = ['table', 'grown table', 'column', 'impact', 'impact of a column', 'inputs', 'steps']
const rounds = Number(process.env.HEADWATER_ROUNDS ?? 2)
const cases = Array.from({length: rounds * kinds.length}, (_, i) => [kinds[i % kinds.length], i + 1])

test.each(cases)('%s, seed %i', {timeout: 2 * patience}, async (kind, seed) => {
  let state = seed * 7919
  const pick = list => list[(state = (state * 48271) % 2147483647) % list.length]
  const table = pick(tables)
  const selected = pick(table.columns.nodes).id
  const impact = {table: 'down', change: pick(['DROP', 'RENAME', 'RETYPE', 'DATA']), selectOnly: pick([true, false])}
  const view = {
    table: {up: pick([0, 1, 2, 4]), down: pick([0, 1, 3])},
    'grown table': {pinned: pick(tables).id},
    column: {selected, direct: pick([true, false]), possible: true},
    impact,
    'impact of a column': {...impact, selected, newType: pick(['', 'varchar'])},
    inputs: {table: 'up'},
    steps: {table: 'up', selected},
  }[kind]
  await page.goto(`${demo.url}/?${new URLSearchParams({of: table.id, ...view})}`)
  if (view.table)
    await page
      .locator(kind === 'steps' ? '.step' : '.headline, [data-node], p.empty:not([role])')
      .first()
      .waitFor()
  else await settled(page)
  if (kind === 'grown table') {
    await pick(await page.locator('.grow').all()).dispatchEvent('click')
    await settled(page)
  }
  for (const list of await page.locator('.scrolling').all()) await list.dispatchEvent('scroll')
  if (!view.table) await settled(page)
  const more = page.locator('main.list').getByRole('button', {name: /^\d+ more$/})
  while ((await more.count()) > 0) await more.first().click()
  const listed = await shownIds(kind === 'steps' ? '.step' : view.table ? '[data-node]' : inPicture)
  const shown = asTables(kind === 'inputs' ? [table.id, ...listed] : listed)

  const query = await copy('Copy as GraphQL', '{')
  expect(asTables(Object.values(await ask(query)).flatMap(idsOf)), query).toEqual(shown)
  const commands = await copy('Copy as command', 'headwater')
  expect(commands.startsWith('headwater explain')).toBe(kind === 'steps')
  const answers = commands.split('\n').map(command => {
    const line = command.replace(/^headwater (\w+)/, '"$0" $1 --json')
    return JSON.parse(execFileSync('sh', ['-c', line, binary], {encoding: 'utf8', maxBuffer: 1 << 26}))
  })
  expect(
    asTables(answers.flatMap(answer => idsOf((answer.data ?? answer).lineage ?? answer.answer ?? answer))),
    commands,
  ).toEqual(shown)
})

test('a report', {timeout: patience}, async () => {
  await page.goto(`${demo.url}/?report=unused&options=days=7`)
  const rows = parseInt(await page.locator('.status').innerText())
  await page.getByRole('button', {name: 'Copy as command'}).click()
  await page.getByRole('button', {name: 'Copied'}).waitFor()
  const command = await page.evaluate(() => navigator.clipboard.readText())
  const csv = execFileSync('sh', ['-c', command.replace('headwater report', '"$0" report --csv'), binary], {
    encoding: 'utf8',
    stdio: 'pipe',
  })
  expect(csv.trim().split('\n')).toHaveLength(1 + rows)
})
