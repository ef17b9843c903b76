// The security levels and the defined tags, read once for the whole page.
import {createContext, useContext, type ReactNode} from 'react'
import {request, useApi} from './api/client'
import {AwaitTagsDocument, TagSettingsDocument, type TagSettingsQuery} from './api/generated'

type Settings = TagSettingsQuery['tagSettings']

const Context = createContext<Settings | undefined>(undefined)

export function TagSettings({children}: {children: ReactNode}) {
  // A region's own endpoint always refuses this, so a failure waits for the next refresh.
  const {data} = useApi(TagSettingsDocument, {}, {retry: false, refresh: 30_000})
  return <Context value={data?.tagSettings}>{children}</Context>
}

/** Returns the settings, or undefined if the server has no catalog or has not answered yet. */
export const useTagSettings = (): Settings | undefined => useContext(Context)

export const useLevels = (): readonly string[] => useTagSettings()?.levels ?? []

/**
 * Waits until tags have followed the changes so far, as `tagged` does and `Node.tags` does not. It never fails, since
 * the change that it follows has been made.
 */
export async function awaitTags(id: string): Promise<void> {
  await request(AwaitTagsDocument, {of: {id}}).catch(() => undefined)
}
