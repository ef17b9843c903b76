// What makes a picture readable, as the browser has drawn it.
import type {Page} from 'playwright-core'

/** Waits until all answers have arrived and the picture is laid out and placed. */
export async function settled(page: Page): Promise<void> {
  const state = () =>
    page.evaluate(async () => {
      for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame)
      const ready = document.querySelector('.canvas[data-ready=true] .card') && !document.querySelector('.spin')
      return ready ? document.querySelector('.canvas')!.outerHTML : ''
    })
  for (let before = '', now = await state(); now === '' || now !== before; [before, now] = [now, await state()]) {
    await page.locator('.canvas[data-ready=true] .card').first().waitFor()
    await page.waitForFunction(() => !document.querySelector('.spin'))
  }
}

/** Returns the labels of all cards: each name, with what is written to tell it from another. */
export const labelsOf = (page: Page): Promise<string[]> =>
  page
    .locator('.card')
    .evaluateAll(cards =>
      cards.map(c => `${c.querySelector('.name')!.textContent} ${c.querySelector('.qualifier')!.textContent}`.trim()),
    )

/** Lists the texts under 11 pixels, the labels that occur twice or are cut, and the cards that overlap. */
export async function flawsOf(page: Page): Promise<string[]> {
  const labels = await labelsOf(page)
  const flaws = await page.evaluate(() => {
    const found: string[] = []
    const viewport = document.querySelector('.react-flow__viewport')
    const zoom = viewport ? new DOMMatrix(getComputedStyle(viewport).transform).a : 1
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    while (texts.nextNode()) {
      const [text, element] = [texts.currentNode.textContent!.trim(), texts.currentNode.parentElement!]
      if (!text || !element.checkVisibility()) continue
      const size = parseFloat(getComputedStyle(element).fontSize) * (viewport?.contains(element) ? zoom : 1)
      if (size < 11) found.push(`${size.toFixed(1)} px: ${text}`)
    }
    const cards = [...document.querySelectorAll('.card')].map(card => ({card, box: card.getBoundingClientRect()}))
    cards.forEach(({card, box}, i) => {
      for (const part of card.querySelectorAll('.near, .qualifier, li span')) {
        if (part.getBoundingClientRect().right > box.right - 4) found.push(`cut: ${part.textContent}`)
      }
      const overlaps = ({box: b}: {box: DOMRect}) =>
        b.left < box.right && box.left < b.right && b.top < box.bottom && box.top < b.bottom
      if (cards.slice(i + 1).some(overlaps)) found.push(`overlaps: ${card.textContent}`)
    })
    return found
  })
  return [...flaws, ...labels.filter((label, i) => labels.indexOf(label) < i).map(label => `twice: ${label}`)]
}
