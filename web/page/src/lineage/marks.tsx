// The marks of sensitive and of restricted data.
import {Lock} from 'lucide-react'
import {t} from '../messages'
import type {Sensitivity} from './sensitivity'

const titles = {certain: 'sensitive', possible: 'possiblySensitive', loads: 'loadsSensitive'} as const

/** A dot, which is hollow unless the data is certainly sensitive. */
export function SensitiveDot({sensitivity}: {sensitivity: Sensitivity}) {
  if (!sensitivity) return null
  return <i className={`sensitive ${sensitivity}`} title={t(titles[sensitivity])} />
}

/** Stands before the name of a column that is a placeholder. */
export const LockMark = () => <Lock className="lock" size={11} aria-hidden="true" />
