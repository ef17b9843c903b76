import {useQuery} from '@tanstack/react-query'
import {Share2} from 'lucide-react'
import {DropdownMenu} from 'radix-ui'
import type {ReactNode} from 'react'
import {request} from '../api/client'
import {FindDocument} from '../api/generated'
import {serverUrl, useCopy} from '../copy'
import {t} from '../messages'
import {isSite} from '../site/mode'
import type {Note} from '../state'
import {address, useView} from '../view'
import {savePng, saveSvg} from './export'
import type {Picture} from './model'
import {asCommands, asQuery, questionsOf, type Drawn} from './question'

interface Props {
  picture: Picture | undefined
  drawn: Partial<Drawn> | undefined
  notes: Note[]
}

/** The menu that copies the view or saves the picture, with its notes. */
export function Share({picture, drawn, notes}: Props): ReactNode {
  const view = useView()
  const [copied, copy] = useCopy()
  return (
    <DropdownMenu.Root>
      <DropdownMenu.Trigger title={t('share')} aria-label={t('share')}>
        <Share2 size={15} aria-hidden="true" />
        <span className="hint">{t(copied ? 'copied' : 'share')}</span>
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content className="popover menu" sideOffset={6} align="end">
          <DropdownMenu.Item onSelect={() => void copy(new URL(address(view), location.href).href)}>
            {t('copyLink')}
          </DropdownMenu.Item>
          {!isSite && <CopyQuestion drawn={drawn} copy={copy} />}
          {picture && <DropdownMenu.Item onSelect={() => saveSvg(picture, notes)}>{t('saveImage')}</DropdownMenu.Item>}
          {picture && (
            <DropdownMenu.Item onSelect={() => void savePng(picture, notes)}>{t('savePng')}</DropdownMenu.Item>
          )}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  )
}

function CopyQuestion({drawn, copy}: {drawn: Partial<Drawn> | undefined; copy: (text: string) => unknown}) {
  const view = useView()
  const questions = questionsOf(view, drawn)

  // Commands take names. These are read beforehand, since some browsers only copy during the click.
  const ids = [...new Set(questions.flatMap(({of, to}) => (to ? [of, to] : of)))]
  const found = useQuery({
    queryKey: ['names', ids],
    queryFn: () => Promise.all(ids.map(id => request(FindDocument, {of: {id}}))),
  }).data
  const nodes = new Map(found?.flatMap(({node}, i) => (node && !node.restricted ? [[ids[i]!, node]] : [])))
  const hidden = !view.table && view.hidden.length > 0 && <small> {t('withHidden', view.hidden.length)}</small>
  return (
    <>
      <DropdownMenu.Item onSelect={() => copy(asQuery(questions))}>
        {t('copyQuery')}
        {hidden}
      </DropdownMenu.Item>
      <DropdownMenu.Item
        disabled={nodes.size < ids.length}
        onSelect={() => copy(asCommands(questions, serverUrl(), nodes))}
      >
        {t('copyCommand')}
        {hidden}
      </DropdownMenu.Item>
    </>
  )
}
