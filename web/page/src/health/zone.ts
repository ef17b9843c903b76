/** Returns the name of a zone. Those like Etc/GMT-6 have the opposite of the usual sign. */
export const zoneName = (zone: string): string =>
  zone.replace(/^Etc\/GMT([+-])/, (_, sign) => (sign === '-' ? 'UTC+' : 'UTC-'))

const day = 86_400_000

/** Returns by how many milliseconds the clocks of a zone are ahead of UTC at a time. It throws if the zone is unknown. */
function offsetAt(time: number, timeZone: string): number {
  const name = new Intl.DateTimeFormat('en-US', {timeZone, timeZoneName: 'longOffset'}).format(time)
  const [, sign = '+', hours = '0', minutes = '0'] = /GMT([+-])(\d\d):(\d\d)/.exec(name) ?? []
  return Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes)) * 60_000
}

/** Returns when the clocks of a zone next show a time such as 06:00, or null if the time or the zone is invalid. */
export function nextTime(clock: string, zone: string, now: number): number | null {
  const sinceMidnight = /^\d\d:\d\d$/.test(clock) ? Date.parse(`1970-01-01T${clock}Z`) : NaN
  if (Number.isNaN(sinceMidnight)) return null
  try {
    const local = now + offsetAt(now, zone)
    const today = local - (local % day) + sinceMidnight
    const next = today > local ? today : today + day
    // The offset may change before then.
    return next - offsetAt(next - offsetAt(now, zone), zone)
  } catch {
    return null
  }
}
