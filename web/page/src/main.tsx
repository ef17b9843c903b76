import '@fontsource-variable/inter/wght.css'
import {QueryClientProvider} from '@tanstack/react-query'
import {AlarmClock, ClipboardList, FolderTree, ServerCog, Siren, SunMoon} from 'lucide-react'
import {lazy, StrictMode, Suspense, type ComponentType, type ReactNode} from 'react'
import {createRoot} from 'react-dom/client'
import {queries} from './api/client'
import {Boundary} from './boundary'
import {Keys} from './keys'
import {language, languages, setLanguage, t, timeZone, type Language} from './messages'
import {Named} from './named'
import {isId} from './nodeid'
import {Outage} from './outage'
import {Search} from './search'
import {AccountButton} from './signin'
import {isSite} from './site/mode'
import {Written} from './site/written'
import {Sources} from './sources'
import {Loading} from './state'
import '@xyflow/react/dist/base.css'
import './signin.css'
import './style.css'
import './lineage/picture.css'
import './lineage/computation.css'
import './health/health.css'
import './reports/reports.css'
import './doubts/doubts.css'
import './catalog/tree.css'
import './catalog/catalog.css'
import './catalog/code.css'
import './lineage/affected.css'
// This view is not loaded lazily: React holds back what replaces a fallback, which added 0.3 s to the page of a table.
import {Catalog} from './catalog/catalog'
import {TagSettings} from './tagsettings'
import {toggleTheme} from './theme'
import {allDeadlines, firstReport, showDeadlines, showOnly, showPlatform, showReport, useView, type View} from './view'

const Platform = lazy(() => import('./platform').then(m => ({default: m.Platform})))
let Lineage: ComponentType = lazy(() => import('./lineage/lineage').then(m => ({default: m.Lineage})))
const Affected = lazy(() => import('./lineage/affected').then(m => ({default: m.Affected})))
const Deadlines = lazy(() => import('./health/deadlines').then(m => ({default: m.Deadlines})))
const Reports = lazy(() => import('./reports/reports').then(m => ({default: m.Reports})))
const LineageTable = lazy(() => import('./lineage/table').then(m => ({default: m.LineageTable})))
const Incidents = lazy(() => import('./health/incidents').then(m => ({default: m.Incidents})))
const Operations = lazy(() => import('./operations/operations').then(m => ({default: m.Operations})))

/** Returns what a view shows below the header, or null for the platform. */
function contentOf(view: View): ReactNode {
  if (isSite) return view.of && !view.about ? <Lineage /> : <Catalog />
  if (view.report) return <Reports />
  if (view.deadline) return <Deadlines />
  if (view.incidents) return <Incidents />
  if (view.operations) return <Operations />
  if (view.about || view.browse || view.find) return <Catalog />
  if (!view.of) return null
  return view.table === 'down' ? <Affected /> : view.table ? <LineageTable /> : <Lineage />
}

const sections = [
  {name: 'browse', Icon: FolderTree, open: () => showOnly({browse: 'DATASTORE'})},
  {name: 'incidents', Icon: Siren, open: () => showOnly({incidents: true})},
  {name: 'deadlines', Icon: AlarmClock, open: () => showDeadlines(allDeadlines)},
  {name: 'reports', Icon: ClipboardList, open: () => showReport(firstReport)},
  {name: 'operations', Icon: ServerCog, open: () => showOnly({operations: 'cluster'})},
] as const

function Page() {
  const view = useView()
  const named = (['of', 'about'] as const).find(field => view[field] && !isId(view[field]))
  const content = named ? <Named field={named} name={view[named]}>{contentOf(view)}</Named> : contentOf(view)
  return (
    <>
      <header>
        <a href={location.pathname} className="logo" onClick={e => { if (!e.metaKey && !e.ctrlKey) { e.preventDefault(); showPlatform() } }}>
          <svg width="20" height="20" viewBox="0 0 32 32" aria-hidden="true"><path d="M4 8c8 0 8 8 12 8s4-8 12-8M4 24c8 0 8-8 12-8s4 8 12 8" fill="none" stroke="currentColor" strokeWidth="3" strokeLinecap="round" /></svg>
          headwater
        </a>
        {content && <Search />}
        <span className="space" />
        <Sources />
        {sections.filter(({name}) => !isSite || name === 'browse').map(({name, Icon, open}) => (
          <button key={name} className={`to-section to-${name}`} onClick={open} aria-label={t(name)}><Icon size={16} aria-hidden="true" /> <span>{t(name)}</span></button>
        ))}
        {isSite ? <Written /> : <a href="graphiql" className="quiet">{t('editor')}</a>}
        <select value={language} onChange={e => setLanguage(e.target.value as Language)} aria-label={t('language')}>
          {Object.entries(languages).map(([code, name]) => <option key={code} value={code}>{name}</option>)}
        </select>
        <span className="quiet zone" title={t('timesIn', timeZone)}>{timeZone.split('/').at(-1)!.replaceAll('_', ' ')}</span>
        <Keys />
        <button onClick={toggleTheme} aria-label={t('theme')} title={t('theme')}><SunMoon size={16} aria-hidden="true" /></button>
        {!isSite && <AccountButton />}
      </header>
      <Outage>
        <Boundary resetOn={view}><Suspense fallback={<Loading />}>{content ?? (!isSite && <Platform />)}</Suspense></Boundary>
      </Outage>
    </>
  )
}

// A link to a picture loads its code first, and so is not held back by a fallback.
const linked = new URLSearchParams(location.search).has('of') && import('./lineage/lineage').then(m => { Lineage = m.Lineage })

// Names are shortened by their width, which depends on the font.
void Promise.allSettled([linked, document.fonts.load('13px "Inter Variable"')]).then(() => createRoot(document.getElementById('page')!).render(
  <StrictMode><QueryClientProvider client={queries}><TagSettings><Page /></TagSettings></QueryClientProvider></StrictMode>,
))
