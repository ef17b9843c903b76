// A button that asks for a table or job, and then shows a form for it.
import {useState, type ReactNode} from 'react'
import type {NodeSummaryFragment} from '../api/generated'
import {Matches} from '../matches'
import {word} from './words'

interface Props {
  label: string
  children: (node: NodeSummaryFragment, close: () => void) => ReactNode
}

export function NodePicker({label, children}: Props): ReactNode {
  const [open, setOpen] = useState(false)
  const [text, setText] = useState('')
  const [node, setNode] = useState<NodeSummaryFragment>()
  const [entered, setEntered] = useState(false)
  const find = (name: string) => {
    setText(name)
    setNode(undefined)
    setEntered(false)
  }
  const close = () => {
    setOpen(false)
    find('')
  }
  return (
    <div className="settings">
      <button className="action" aria-expanded={open} onClick={() => setOpen(!open)}>
        {label}
      </button>
      {open && (
        <>
          <div className="fields">
            <label>
              {word('tableOrJob')}{' '}
              <input
                type="search"
                size={40}
                autoFocus
                value={node?.name ?? text}
                onChange={e => find(e.target.value)}
                onKeyDown={e => e.key === 'Enter' && !e.nativeEvent.isComposing && setEntered(true)}
              />
            </label>
          </div>
          {node
            ? children(node, close)
            : text.trim() && (
                <Matches text={text.trim()} kinds={['DATASTORE', 'PROCESS']} choose={setNode} chooseFirst={entered} />
              )}
        </>
      )}
    </div>
  )
}
