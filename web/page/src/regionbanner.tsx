// Announces each missing region once, however many parts of the page it affects.
import {TriangleAlert} from 'lucide-react'
import {createContext, useCallback, useContext, useLayoutEffect, useState, type ReactNode} from 'react'

interface Gap {
  region: string
  text: string
}

/** Adds a gap to the banner, and returns a function that removes it. The web component has no banner. */
const Announce = createContext<((gap: Gap) => () => void) | null>(null)

export function RegionBanner({children}: {children: ReactNode}): ReactNode {
  const [gaps, setGaps] = useState<Gap[]>([])
  const announce = useCallback((gap: Gap) => {
    setGaps(before => [...before, gap])
    return () => setGaps(before => before.filter(g => g !== gap))
  }, [])
  return (
    <Announce value={announce}>
      <div className="region-banner" aria-live="polite">
        {[...new Map(gaps.map(g => [g.region, g.text]))].map(([region, text]) => (
          <p key={region}>
            <TriangleAlert size={13} aria-hidden="true" /> {text}
          </p>
        ))}
      </div>
      {children}
    </Announce>
  )
}

/** Shows a missing region in the banner. Without a banner, it shows its children instead. */
export function InBanner({region, text, children}: Gap & {children: ReactNode}): ReactNode {
  const announce = useContext(Announce)
  useLayoutEffect(() => announce?.({region, text}), [announce, region, text])
  return announce ? null : children
}
