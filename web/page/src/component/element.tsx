// The custom element <headwater-lineage>. docs/guides/embed-the-graph.md describes its use.
import {QueryClientProvider, type QueryClient} from '@tanstack/react-query'
import {createRoot, type Root} from 'react-dom/client'
import {ConnectionContext, newQueryClient, type Connection} from '../api/client'
import {Boundary} from '../boundary'
import {language, t} from '../messages'
import {Failure} from '../state'
import {TagSettings} from '../tagsettings'
import {attributeNames, subjectOf, type Attributes} from './attributes'
import type {ClickedNode} from './clicked'
import {Graph} from './graph'
import {styles} from './styles'

type Token = string | undefined | (() => string | Promise<string>)

/** The server that this script comes from, which may have a path before /assets. */
const ownServer = import.meta.url.replace(/(\/assets)?\/[^/?#]*([?#].*)?$/, '')

const systemIsDark = matchMedia('(prefers-color-scheme: dark)')

/** The answers of one server for one reader. */
interface Session {
  number: number
  connection: Connection
  queries: QueryClient
}

class LineageElement extends HTMLElement {
  static observedAttributes = attributeNames

  // Frameworks set properties where an element has them, so each attribute is one, too.
  static {
    for (const name of attributeNames) {
      Object.defineProperty(this.prototype, name, {
        get(this: HTMLElement) {
          return this.getAttribute(name)
        },
        set(this: HTMLElement, value: string | number | null | undefined) {
          if (value === null || value === undefined) this.removeAttribute(name)
          else this.setAttribute(name, String(value))
        },
      })
    }
  }

  #frame = document.createElement('div')
  #root: Root | undefined
  #token: Token
  #session: Session | undefined
  #sessions = 0
  #scheduled = false

  constructor() {
    super()
    const shadow = this.attachShadow({mode: 'open'})
    shadow.adoptedStyleSheets = [styles]
    shadow.append(Object.assign(this.#frame, {className: 'frame', lang: language}))
  }

  get token(): Token {
    return this.#token
  }

  /** Another token may be that of another reader, so no answer is kept. */
  set token(token: Token) {
    if (token === this.#token) return
    this.#token = token
    this.#endSession()
    this.#schedule()
  }

  connectedCallback(): void {
    // Properties that were set before this script ran would hide the setters.
    for (const name of [...attributeNames, 'token'].filter(name => Object.hasOwn(this, name))) {
      const value: unknown = Reflect.get(this, name)
      Reflect.deleteProperty(this, name)
      Reflect.set(this, name, value)
    }
    systemIsDark.addEventListener('change', this.#schedule)
    this.#schedule()
  }

  disconnectedCallback(): void {
    systemIsDark.removeEventListener('change', this.#schedule)
    this.#schedule()
  }

  attributeChangedCallback(name: string, before: string | null, value: string | null): void {
    if (before === value) return
    if (name === 'server') this.#endSession()
    this.#schedule()
  }

  /** Renders once for all changes that a script makes in a row. So an element that is only moved keeps its state. */
  #schedule = (): void => {
    if (!this.#scheduled) queueMicrotask(() => this.#render())
    this.#scheduled = true
  }

  #click = (detail: ClickedNode): boolean =>
    this.dispatchEvent(new CustomEvent('headwater-click', {detail, bubbles: true, composed: true, cancelable: true}))

  #newSession(server: string): Session {
    const token = this.#token
    const headers = async (): Promise<Record<string, string>> => {
      const value = typeof token === 'function' ? await token() : token
      return value ? {Authorization: `Bearer ${value}`} : {}
    }
    const url = `${server.replace(/\/$/, '')}/graphql`
    const connection = {url, headers, offline: t('unreachable', server, location.origin)}
    return {number: ++this.#sessions, connection, queries: newQueryClient()}
  }

  #endSession(): void {
    this.#session?.queries.clear()
    this.#session = undefined
  }

  #render(): void {
    this.#scheduled = false
    if (!this.isConnected) {
      this.#root?.unmount()
      this.#root = undefined
      return this.#endSession()
    }

    const attributes = Object.fromEntries(attributeNames.map(n => [n, this.getAttribute(n) ?? ''])) as Attributes
    const theme = attributes.theme.toLowerCase()
    this.#frame.dataset.theme = theme === 'dark' || (theme === 'auto' && systemIsDark.matches) ? 'dark' : 'light'

    const subject = subjectOf(attributes)
    this.#root ??= createRoot(this.#frame)
    if (subject instanceof Error) return this.#root.render(<Failure error={subject} />)
    this.#session ??= this.#newSession(attributes.server || ownServer)
    this.#root.render(
      <QueryClientProvider key={this.#session.number} client={this.#session.queries}>
        <ConnectionContext value={this.#session.connection}>
          <Boundary resetOn={subject}>
            <TagSettings>
              <Graph subject={subject} click={this.#click} />
            </TagSettings>
          </Boundary>
        </ConnectionContext>
      </QueryClientProvider>,
    )
  }
}

if (!customElements.get('headwater-lineage')) customElements.define('headwater-lineage', LineageElement)
