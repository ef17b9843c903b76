// Which regions are missing from what the page shows, and the wording of what that makes uncertain.
//
// No view has to report an outage. The regions are polled, and the gaps of all answers on display are collected from
// the query cache. Views write counts with Count and empty results with None, which then claim only what is known.
import {notifyManager, useQueryClient, type QueryClient} from '@tanstack/react-query'
import {TriangleAlert} from 'lucide-react'
import {
  createContext,
  useCallback,
  useContext,
  useEffect,
  useMemo,
  useRef,
  useSyncExternalStore,
  type ReactNode,
} from 'react'
import {useApi} from './api/client'
import {SilentRegionsDocument} from './api/generated'
import {language, t} from './messages'
import {useHasRegions} from './regions'

type Gap = {region: string; reason: string}

/** How often the regions are polled, in milliseconds. */
const refresh = 5000

const Missing = createContext<readonly string[]>([])

/** Returns the names of the regions that are not responding. */
export const useMissingRegions = (): readonly string[] => useContext(Missing)

/** Returns the gaps of the answers on display, as JSON, which is equal as long as they are. */
function gapsOnDisplay(client: QueryClient): string {
  const answers = client
    .getQueryCache()
    .findAll({type: 'active'})
    .flatMap(query => Object.values((query.state.data ?? {}) as Record<string, {gaps?: Gap[]} | null>))
  return JSON.stringify(answers.flatMap(answer => answer?.gaps ?? []))
}

/** Returns the regions that do not respond to polls. When they change, all cached answers are read again. */
function useSilentRegions(): Gap[] {
  const client = useQueryClient()
  const regions = useApi(SilentRegionsDocument, {}, {refresh, enabled: useHasRegions()}).data?.regions
  const silent = regions?.filter(r => !r.healthy && r.sources === null)
  const names = silent?.map(r => r.name).join()
  const before = useRef(names)
  useEffect(() => {
    if (before.current !== undefined && before.current !== names) void client.invalidateQueries()
    before.current = names
  }, [client, names])
  return silent?.map(r => ({region: r.name, reason: r.problem ?? ''})) ?? []
}

/** Tells its children which regions are missing. A banner above them names each. */
export function Outage({children}: {children: ReactNode}): ReactNode {
  const client = useQueryClient()
  const subscribe = useCallback(
    (changed: () => void) => client.getQueryCache().subscribe(notifyManager.batchCalls(changed)),
    [client],
  )
  const reported = JSON.parse(useSyncExternalStore(subscribe, () => gapsOnDisplay(client))) as Gap[]
  const reasons = new Map([...useSilentRegions(), ...reported].map(gap => [gap.region, gap.reason]))
  const key = JSON.stringify([...reasons.keys()].sort())
  const names = useMemo(() => JSON.parse(key) as string[], [key])
  return (
    <Missing value={names}>
      <div className="region-banner" aria-live="polite">
        {names.map(name => (
          <p key={name}>
            <TriangleAlert size={13} aria-hidden="true" /> <b>{t('outage', name)}</b> {t('outageEffect')}{' '}
            {reasons.get(name) && <small>({reasons.get(name)})</small>}
          </p>
        ))}
      </div>
      {children}
    </Missing>
  )
}

/** Shows how many were found. While a region is missing, that is a lower bound. */
export function Count({of}: {of: number}): ReactNode {
  const missing = useMissingRegions()
  if (missing.length === 0) return <small>{of.toLocaleString(language)}</small>
  return <small title={t('partial', missing.join(', '))}>{`${of.toLocaleString(language)}+`}</small>
}

/** Says that there is nothing. While a region is missing, it says instead that this is not known. */
export function None({className, children}: {className?: string; children: ReactNode}): ReactNode {
  const missing = useMissingRegions()
  return <p className={className}>{missing.length > 0 ? t('unknownInOutage', missing.join(', ')) : children}</p>
}
