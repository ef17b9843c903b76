// What the reader's roles allow. The server checks them again.
import {Lock} from 'lucide-react'
import type {ReactNode} from 'react'
import {translator} from './messages'
import {useAccount} from './signin'

type Role = 'editor' | 'auditor' | 'monitor'

const word = translator({
  needs: [
    'You need the {0} or admin role to see this.',
    '表示するには {0} または admin ロールが必要です。',
    '需要 {0} 或 admin 角色才能查看。',
  ],
})

/** Reports whether the reader has a role, or is an admin. It is undefined while the roles are not known. */
export function useHasRole(role: Role): boolean | undefined {
  return useAccount().account?.roles.some(r => r === role || r === 'admin')
}

/** Shows its children to those who have a role, and names the role to others. */
export function WithRole({role, children}: {role: Role; children: ReactNode}): ReactNode {
  const {loading} = useAccount()
  const allowed = useHasRole(role)
  if (loading) return null
  // If the roles cannot be read, the request of the children shows what is wrong.
  if (allowed !== false) return children
  return (
    <p className="quiet">
      <Lock size={13} aria-hidden="true" /> {word('needs', role)}
    </p>
  )
}
