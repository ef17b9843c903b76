// The static files of `headwater scan --html`, opened from disk and compared with a server that has the same scan.
import {execFileSync} from 'node:child_process'
import {mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {pathToFileURL} from 'node:url'
import type {Browser, Page} from 'playwright-core'
import {afterAll, afterEach, beforeAll, expect, onTestFinished, test} from 'vitest'
import {valueKinds} from '../src/lineage/graph'
import {siteOf} from '../src/site/site'
import {walk} from '../src/site/walk'
import {binary, expectAccessible, launchBrowser, patience, startServer} from './harness'

const files = {
  'raw.sql': `CREATE TABLE raw.orders (id int, customer int, amount decimal COMMENT 'Paid, in **euros** </script><img src=x onerror=alert(1)>', day date);
    CREATE TABLE raw.customers (id int, email string, country string);`,
  'orders.sql': `CREATE TABLE dwd.orders AS SELECT o.id, o.amount * 1.2 AS gross, c.country, o.day
    FROM raw.orders o JOIN raw.customers c ON c.id = o.customer WHERE c.email IS NOT NULL;`,
  'revenue.sql':
    'CREATE TABLE ads.revenue AS SELECT country, sum(gross) AS revenue, count(*) AS n FROM dwd.orders GROUP BY country;',
  'again.sql':
    'INSERT INTO dwd.orders SELECT id, gross, country, day FROM dwd.orders JOIN ads.revenue USING (country);',
  'unknown.sql': 'INSERT INTO ads.all_rows SELECT * FROM ext.rows JOIN ads.revenue USING (country);',
  'beyond.sql': 'CREATE VIEW ads.last AS SELECT total FROM ads.all_rows;',
  'broken.sql': 'INSERT INTO ads.other SELECT FROM WHERE ((( dwd.orders',
  'load.py': `import pandas as pd
pd.read_sql("select * from ads.revenue", con).apply(unknown).to_sql("mailing", con, schema="ads")`,
}

const folder = mkdtempSync(join(tmpdir(), 'tour'))
const [source, written] = [join(folder, 'shop'), join(folder, 'site')]
const url = pathToFileURL(join(written, 'index.html')).href
let browser: Browser, page: Page
const faults: string[] = []

beforeAll(async () => {
  mkdirSync(source)
  for (const [name, text] of Object.entries(files)) writeFileSync(join(source, name), text)
  execFileSync(binary, ['scan', '--html', written, source], {stdio: 'pipe'})
  browser = await launchBrowser()
  page = await browser.newPage({viewport: {width: 1440, height: 900}, locale: 'en-US'})
  page.setDefaultTimeout(patience / 2)
  page.on('pageerror', e => faults.push(e.message))
  page.on('console', m => m.type() === 'error' && faults.push(m.text()))
  page.on('request', r => /^(file|blob):/.test(r.url()) || faults.push(r.url()))
}, 3 * patience)

afterEach(() => expect(faults.splice(0)).toEqual([]))

afterAll(async () => {
  await browser?.close()
  rmSync(folder, {recursive: true})
}, patience)

const content = () => page.getByRole('article')
const card = (name: string) => page.locator('.card').filter({has: page.getByText(name, {exact: true})})

test('the search leads to a page, and that to the picture of a column', {timeout: patience}, async () => {
  await page.goto(url)
  await page.getByText('Static site generated').waitFor()
  await expectAccessible(page, 'start')
  await page.getByRole('combobox', {name: 'Search'}).fill('euros paid')
  await page.keyboard.press('Shift+Enter')
  await content().getByRole('link', {name: 'amount'}).click()
  await page.getByRole('complementary').getByRole('link', {name: 'Open its page'}).click()
  await content().locator('strong', {hasText: 'euros'}).waitFor()
  expect(await content().locator('img').count()).toBe(0)
  for (const tab of await page.getByRole('tab').all()) {
    await tab.click()
    await expect.poll(() => content().locator('.spin').count(), {timeout: patience / 2}).toBe(0)
    await expectAccessible(page, await tab.innerText())
  }
  await page.getByRole('tab', {name: 'Columns'}).click()
  await content().getByRole('link', {name: 'amount'}).click()
  await card('revenue').first().waitFor()
  await page.reload()
  await page
    .getByText(/^Not certain/)
    .first()
    .waitFor()
  await page.getByRole('heading', {level: 1}).waitFor() // the pane loads apart from the picture
  await expectAccessible(page, 'picture')
  expect(await page.getByText(/Actions|Why is it|Check upstream|^Impact$|Incidents|need a server/).count()).toBe(0)
})

test('links take names, and a view that needs a server shows what there is', {timeout: patience}, async () => {
  await page.goto(`${url}?about=ads.revenue&tab=sql`)
  await content().locator('.sql', {hasText: 'sum(gross)'}).waitFor()
  await page.goto(`${url}?of=dwd.orders&table=down&at=2020-01-01T00:00:00Z`)
  await card('customers').waitFor()
  await page.goto(`${url}?report=heat`)
  await page.getByRole('navigation', {name: 'Browse'}).waitFor()
})

test('every walk has the nodes, edges and doubts of the server', {timeout: 3 * patience}, async () => {
  const server = await startServer('scan', source)
  onTestFinished(server.stop)
  const read = name => JSON.parse(readFileSync(join(written, 'data', `${name}.js`), 'utf8').replace(/^[^=]*=/, ''))
  const index = read('index')
  const site = siteOf(index, async entry => read(`${Date.parse(index.written)}/${entry.file}`))
  const query = `query($id: ID!, $granularity: Granularity!, $direction: Direction!, $depth: Int!, $dependencies: [DependencyKind!]) {
    lineage(of: {id: $id}, granularity: $granularity, direction: $direction, depth: $depth, dependencies: $dependencies, limit: 10000) {
      nodes { upstream downstream node { id } } edges { from to coarse } complete doubts { kind message } } }`
  const nameOf = id => [site.nodes.get(id)?.node.name ?? id, site.nodes.get(id)?.node.path].join('#')
  const outline = ({nodes, edges, complete}) => ({
    nodes: nodes.map(n => `${nameOf(n.node.id)} ${n.upstream} ${n.downstream}`).sort(),
    edges: edges.map(e => `${nameOf(e.from)} ${nameOf(e.to)} ${e.coarse}`).sort(),
    complete,
  })
  const seen = {coarse: 0, doubts: 0}
  for (const root of site.nodes.values()) {
    const questions =
      root.node.__typename === 'Column'
        ? [null, valueKinds].map(dependencies => ({granularity: 'COLUMN', direction: 'BOTH', depth: 100, dependencies}))
        : ['UPSTREAM', 'DOWNSTREAM'].flatMap(direction =>
            [2, 100].map(depth => ({granularity: 'DATASTORE', direction, depth})),
          )
    for (const question of questions) {
      const body = JSON.stringify({query, variables: {id: root.node.id, ...question}})
      const response = await fetch(`${server.url}/graphql`, {
        method: 'POST',
        headers: {'Content-Type': 'application/json'},
        body,
      })
      const {lineage} = (await response.json()).data
      const walked = await walk(site, {root, limit: 10_000, ...question})
      const label = `${nameOf(root.node.id)} ${JSON.stringify(question)}`
      expect.soft(outline(walked), label).toEqual(outline(lineage))
      const kinds = lineage.doubts.map(d => d.kind).filter(kind => !['DEPTH', 'PENDING'].includes(kind))
      expect
        .soft(
          walked.doubts.map(d => d.kind),
          label,
        )
        .toEqual(expect.arrayContaining(kinds))
      seen.coarse += lineage.edges.filter(e => e.coarse).length
      seen.doubts += kinds.length
    }
  }
  expect(Math.min(seen.coarse, seen.doubts)).toBeGreaterThan(0)
})
