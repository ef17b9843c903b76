// Signing in and out.
import {useMutation, useQuery} from '@tanstack/react-query'
import {CircleUserRound, Lock} from 'lucide-react'
import {Popover} from 'radix-ui'
import {useState, type ReactNode} from 'react'
import {setToken} from './api/client'
import {language, t, type Language} from './messages'
import {loadAccount, signIn, signOut, type Account} from './signinsession'

const texts = {
  signIn: {en: 'Sign in', ja: 'ログイン', zh: '登录'},
  signOut: {en: 'Sign out', ja: 'ログアウト', zh: '退出登录'},
  needsSignIn: {
    en: 'Sign in to see this page.',
    ja: 'このページを見るにはログインしてください。',
    zh: '请登录后查看此页面。',
  },
  useToken: {en: 'Use a token instead', ja: '代わりにトークンを使う', zh: '改用令牌'},
  account: {en: 'Account', ja: 'アカウント', zh: '账号'},
  roles: {en: 'Roles', ja: 'ロール', zh: '角色'},
  noRole: {
    en: 'You are signed in, but have no role here. Ask the people who run headwater for one, then sign in again.',
    ja: 'ログインしていますが、ロールがありません。headwater の管理者に付与を依頼し、もう一度ログインしてください。',
    zh: '您已登录，但还没有角色。请向 headwater 的管理员申请，然后重新登录。',
  },
  signOutFailed: {
    en: 'You are still signed in: the server did not respond.',
    ja: 'サーバーが応答しないため、ログアウトできませんでした。',
    zh: '服务器没有响应，您仍处于登录状态。',
  },
} satisfies Record<string, Record<Language, string>>

const text = (key: keyof typeof texts): string => texts[key][language]

export function useAccount(): {account: Account | undefined; loading: boolean} {
  const {data, isPending} = useQuery({queryKey: ['account'], queryFn: loadAccount, staleTime: 5000})
  return {account: data, loading: isPending}
}

function SignInButton({url}: {url: string}): ReactNode {
  return (
    <button className="sign-in" onClick={() => signIn(url)}>
      {text('signIn')}
    </button>
  )
}

function SignOutButton(): ReactNode {
  const {mutate, isPending, isError} = useMutation({mutationFn: signOut, networkMode: 'always'})
  return (
    <>
      <button onClick={() => mutate()} disabled={isPending}>
        {text('signOut')}
      </button>
      {isError && <p role="alert">{text('signOutFailed')}</p>}
    </>
  )
}

/** Shows who is signed in, or offers anonymous readers to sign in. A server that lets everybody in has no such button. */
export function AccountButton(): ReactNode {
  const {account} = useAccount()
  if (!account?.name) return account?.signIn && account.roles.length > 0 ? <SignInButton url={account.signIn} /> : null
  return (
    <Popover.Root>
      <Popover.Trigger aria-label={text('account')} title={account.name}>
        <CircleUserRound size={16} aria-hidden="true" />
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Content className="popover account" align="end" sideOffset={8} aria-label={text('account')}>
          <b>{account.name}</b>
          <p className="quiet">
            {account.roles.length > 0 ? `${text('roles')}: ${account.roles.join(', ')}` : text('noRole')}
          </p>
          <SignOutButton />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  )
}

function TokenForm({children, done}: {children?: ReactNode; done?: () => void}): ReactNode {
  const [token, setText] = useState('')
  return (
    <form
      className="empty"
      onSubmit={e => {
        e.preventDefault()
        setToken(token)
        done?.()
      }}
    >
      {children}
      <label>
        {t('token')} <input type="password" autoFocus value={token} onChange={e => setText(e.target.value)} />
      </label>
      <button>{t('signIn')}</button>
    </form>
  )
}

/** Asks a reader whom the server does not know to sign in, or for a token. */
export function Unauthenticated(): ReactNode {
  const {account, loading} = useAccount()
  const [pasting, setPasting] = useState(false)
  if (loading) return null
  if (!account?.signIn)
    return (
      <TokenForm>
        <p>{t('needsToken')}</p>
      </TokenForm>
    )
  if (pasting) return <TokenForm done={() => setPasting(false)} />
  return (
    <div className="empty">
      <p>{text('needsSignIn')}</p>
      <SignInButton url={account.signIn} />
      <button className="instead" onClick={() => setPasting(true)}>
        {text('useToken')}
      </button>
    </div>
  )
}

/** Tells a known reader that they lack a role or a group. */
export function Forbidden({reason, retry}: {reason: string; retry: () => void}): ReactNode {
  const {account} = useAccount()
  const [pasting, setPasting] = useState(false)
  if (pasting)
    return (
      <TokenForm
        done={() => {
          setPasting(false)
          retry()
        }}
      />
    )
  const withoutRole = account?.expiresIn !== undefined && account.roles.length === 0
  return (
    <div className="empty" role="alert">
      <Lock size={22} aria-hidden="true" />
      <p>{withoutRole ? text('noRole') : t('forbidden')}</p>
      <p className="quiet">{reason}</p>
      {withoutRole ? <SignOutButton /> : <button onClick={() => setPasting(true)}>{t('otherToken')}</button>}
    </div>
  )
}
