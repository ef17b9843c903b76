// The marks of sensitive and of restricted data.
import {Lock} from 'lucide-react'
import {t} from '../messages'
import type {Sensitivity} from './sensitivity'

/** A red dot, which is hollow if the data is only possibly sensitive. */
export function SensitiveDot({sensitivity}: {sensitivity: Sensitivity}) {
  if (!sensitivity) return null
  return (
    <i
      className={`sensitive ${sensitivity}`}
      title={t(sensitivity === 'possible' ? 'possiblySensitive' : 'sensitive')}
    />
  )
}

/** Stands before the name of a column that is a placeholder. */
export const LockMark = () => <Lock className="lock" size={11} aria-hidden="true" />
