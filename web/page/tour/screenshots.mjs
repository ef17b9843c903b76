// Writes the pictures in docs/images, of the demo at the address in the first argument.
// Further arguments name the pictures to write. Without them, all are written.
import {execFileSync} from 'node:child_process'
import {chromium} from 'playwright-core'

const url = process.argv[2] ?? 'http://127.0.0.1:8080'
const wanted = process.argv.slice(3)
const browser = await chromium.launch({executablePath: execFileSync('which', ['chromium'], {encoding: 'utf8'}).trim(), args: ['--disable-background-networking']})

async function open(options = {}) {
  const page = await browser.newPage({viewport: {width: 1440, height: 900}, locale: 'en-US', deviceScaleFactor: 1.25, ...options})
  await page.goto(url)
  return page
}

async function search(page, text, result) {
  await page.getByRole('combobox', {name: 'Search'}).fill(text)
  await page.getByRole('option').filter({hasText: result}).first().click()
}

async function save(page, name) {
  await page.locator('.canvas[data-ready=true] .card, table:visible, .step .sql, .incidents li').first().waitFor()
  await page.waitForFunction(() => !document.querySelector('.spin'))
  await page.waitForTimeout(500) // for what moves
  if (wanted.length > 0 && !wanted.includes(name)) return
  await page.screenshot({path: new URL(`../../../docs/images/${name}.png`, import.meta.url).pathname})
}

const page = await open()
await save(page, 'platform')
await search(page, 'crm.users.phone', 'crm.users')
await page.getByRole('button', {name: /a probe has not seen/}).waitFor()
await save(page, 'probe')
await page.goto(url)
await search(page, 'order_revenue', 'dws.order_revenue')
await save(page, 'table')
const at = new Date(Date.now() - 2 * 86_400_000).toISOString().slice(0, 19) + 'Z'
await page.goto(`${page.url()}&at=${at}&compare=true`)
await page.locator('.card.added').first().waitFor()
await save(page, 'difference')
await page.goto(url)
await search(page, 'crm.users.email', 'crm.users')
await page.locator('.card .lit').nth(5).waitFor()
await save(page, 'column')
await search(page, 'net revenue', 'Net revenue')
await page.locator('.card .copies').first().waitFor()
await save(page, 'copies')
await page.getByRole('button', {name: 'How is it computed?'}).click()
await page.locator('.condition').first().waitFor()
await save(page, 'computation')
await page.getByRole('button', {name: 'orders_daily.dws_order_revenue'}).click()
const edge = page.getByRole('separator')
for (let i = 0; i < 5; i++) await edge.press('ArrowLeft')
await edge.blur()
await page.locator('.plan .legend').waitFor()
await page.locator('.plan').scrollIntoViewIfNeeded()
await save(page, 'plan')
await edge.dblclick()
await search(page, 'crm.users', 'crm.users')
await page.getByRole('radio', {name: 'Impact'}).click()
await page.getByLabel('What if').selectOption('DROP')
await save(page, 'affected')
await page.goto(url)
await search(page, 'daily_revenue', 'report.daily_revenue')
await page.locator('.usage').filter({has: page.locator('.days')}).scrollIntoViewIfNeeded()
await save(page, 'dashboards')
await page.goto(url)
await page.locator('.welcome .problem').click()
await save(page, 'deadline')
await page.getByRole('button', {name: 'Show its lineage'}).click()
await page.getByRole('button', {name: 'Why is it late?'}).click()
await page.locator('.why ol button').first().click()
await page.locator('.card .problem-mark').nth(1).waitFor()
await save(page, 'cause')
await page.goto(url)
await page.getByRole('button', {name: 'Where does sensitive data end up?'}).click()
await page.locator('.reports table').waitFor()
await save(page, 'reports')
await page.goto(`${url}/?about=dws.order_revenue`)
await save(page, 'about')
await page.getByRole('button', {name: 'Incidents'}).click()
await save(page, 'incidents')
await page.getByRole('button', {name: 'Operations'}).click()
await save(page, 'operations')
const phone = await open({viewport: {width: 390, height: 760}, colorScheme: 'dark', hasTouch: true})
await search(phone, 'daily_revenue', 'report.daily_revenue')
await save(phone, 'phone')
await browser.close()
