// Commands and links for the clipboard.
import {useState} from 'react'
import {t} from './messages'

/** Returns the address of the server as the browser reaches it, with the path of a proxy and without a final slash. */
export const serverUrl = (): string => new URL('.', location.origin + location.pathname).href.slice(0, -1)

/** Quotes a word for the shell, if it needs that. */
export const shellWord = (word: string): string =>
  /^[\w:/.,=-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`

/** Returns whether a text has just been copied, and the function that copies one. */
export function useCopy(): [copied: boolean, copy: (text: string) => Promise<void>] {
  const [copied, setCopied] = useState(false)
  const copy = async (text: string) => {
    try {
      await navigator.clipboard.writeText(text)
    } catch {
      prompt(t('copyByHand'), text) // pages without TLS have no clipboard
      return
    }
    setCopied(true)
    setTimeout(() => setCopied(false), 1500)
  }
  return [copied, copy]
}
