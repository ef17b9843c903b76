// The styles of the page, for a shadow root.
import flow from '@xyflow/react/dist/base.css?inline'
import health from '../health/health.css?inline'
import picture from '../lineage/picture.css?inline'
import page from '../style.css?inline'
import {componentFont} from './mode'

// Inherited properties cross a shadow boundary, so the frame resets them. `all` leaves out direction and variables.
const reset = `
  :host { display: block; height: 400px }
  :host([hidden]) { display: none }
  .frame { all: initial; direction: ltr; visibility: inherit }`

const frame = `
  .frame { display: flex; height: 100%; overflow: hidden; isolation: isolate; border-radius: inherit }
  .frame { background: var(--ground); color: var(--ink); font-family: ${componentFont} }
  .empty { max-height: 100%; overflow: auto; flex-wrap: nowrap; overflow-wrap: anywhere }
  .notes details div { max-height: 160px }`

/** All components share this sheet. Unlike a style element, it needs no exception in a Content-Security-Policy. */
export const styles = new CSSStyleSheet()
styles.replaceSync(
  [reset, flow.replaceAll('--xy-', '--headwater-xy-'), page.replaceAll(':root', '.frame'), picture, health, frame].join(
    '\n',
  ),
)
