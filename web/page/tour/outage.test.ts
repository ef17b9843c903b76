// Opens every view while a region is down. The views are found by following the navigation, so a new one is included.
import type {Browser, Page} from 'playwright-core'
import {afterAll, beforeAll, describe, expect, test} from 'vitest'
import {expectAccessible, launchBrowser, patience, startServer, type Server} from './harness'

let browser: Browser, page: Page, server: Server

beforeAll(async () => {
  ;[browser, server] = await Promise.all([launchBrowser(), startServer('demo')])
  page = await browser.newPage({viewport: {width: 1440, height: 900}, locale: 'en-US'})
  page.setDefaultTimeout(patience / 2)
}, 3 * patience)

afterAll(async () => {
  await browser?.close()
  await server?.stop()
}, patience)

/** These views show nothing that regions store, until they are asked to. */
const independent = ['Operations > Retract', 'Operations > Alerts']

const switchRegion = (region: string, action: 'start' | 'stop') =>
  fetch(`${server.url}/demo/regions/${region}/${action}`, {method: 'POST'})

/** Lists the sentences that say that there is nothing, and the counts that are not marked as lower bounds. */
const claimsOfCompleteness = () =>
  page.evaluate(() => {
    const textsOf = (selector: string) =>
      [...document.querySelectorAll<HTMLElement>(selector)]
        .filter(e => e.checkVisibility())
        .map(e => e.innerText.trim())
    const counts = textsOf('main :is(h2, caption, a, button) > small:not(.own-count), main .card .quiet')
    const sentences = textsOf('main p:not(td p, .notes p, .description p)')
    return [
      ...counts.filter(text => /(^|· )[\d,]+$/.test(text)),
      ...sentences.filter(text =>
        /^(No|None|Nothing|There (is|are) no|[\d,]+ (match|row|incident|dependent|place|file|go))(?!t)/.test(text),
      ),
    ].filter(text => !/not certain|could be checked|\d\+|to review/.test(text))
  })

async function check(view: string, region: string): Promise<void> {
  await page.locator('.region-banner', {hasText: `Region ${region} is not responding`}).waitFor()
  await page.locator('main').waitFor()
  await page.waitForFunction(() => !document.querySelector('.spin'))
  if (independent.includes(view)) return
  const mark = new RegExp(`region "?${region}\\b|Unknown while the region does not respond`)
  await expect
    .soft(
      page
        .locator('main')
        .getByText(mark)
        .first()
        .waitFor({timeout: patience / 6}),
      view,
    )
    .resolves.toBeUndefined()
  expect.soft(await claimsOfCompleteness(), view).toEqual([])
  if (process.env.SHOTS)
    await page.screenshot({path: `${process.env.SHOTS}/${region}-${view.replace(/\W+/g, '-')}.png`})
}

/** Checks the view that is open, or else each of its tabs. */
async function checkTabs(view: string, region: string): Promise<void> {
  await page.locator('main :is(h1, .card)').first().waitFor()
  await page.waitForFunction(() => !document.querySelector('.spin'))
  const tabs = page.locator('main nav.toolbar button, main [role=tab], main .toolbar [role=radio]')
  const names = await tabs.allInnerTexts()
  if (names.length === 0) return check(view, region)
  for (const [i, name] of names.entries()) {
    await tabs.nth(i).click()
    await check(`${view} > ${name}`, region)
  }
}

describe.each(['eu', 'us'])('while %s is down', region => {
  test('an open page notices it, and keeps its alarm', {timeout: patience}, async () => {
    await page.goto(server.url)
    await page.locator('.welcome .problem', {hasText: 'will miss'}).waitFor()
    await page.locator('.canvas[data-ready=true]').waitFor()
    await switchRegion(region, 'stop')
    await page
      .locator('.welcome .problem', {hasText: /cannot be predicted|Not every deadline could be checked/})
      .waitFor()
    await page.locator('.drawing .notes .gap').waitFor()
    for (const theme of ['dark', 'light']) {
      await page.evaluate(value => void (document.documentElement.dataset.theme = value), theme)
      await expectAccessible(page, `outage, ${theme}`)
    }
  })

  test('every view says that it is partial', {timeout: 4 * patience}, async () => {
    await checkTabs('Home', region)
    const sections = await page.locator('header .to-section').allInnerTexts()
    expect(sections).toContain('Incidents')
    for (const name of sections) {
      await page.goto(server.url)
      await page.locator('header .to-section', {hasText: name}).click()
      await page.locator('main.platform').waitFor({state: 'detached'})
      await checkTabs(name, region)
    }
    const [table, job] = ['internal.report.daily_revenue', 'reports_daily.daily_revenue']
    for (const query of ['find=orders', `about=${table}`, `about=${job}`, `of=${table}`, `of=${table}.net_revenue`]) {
      await page.goto(`${server.url}/?${query}`)
      await checkTabs(query, region)
    }
  })

  test('an open page notices that it is back', {timeout: patience}, async () => {
    await page.goto(`${server.url}/?report=reads`)
    await page.locator('main .notes .gap').waitFor()
    expect(await page.locator('main').innerText()).not.toContain('no reads are recorded')
    await switchRegion(region, 'start')
    await expect.poll(() => page.locator('.region-banner p, main .notes .gap').count(), {timeout: patience / 2}).toBe(0)
  })
})
