const dayLength = 86_400_000

/** Returns each day in UTC from a time until another, with its reads. Those of a day that no log covers are undefined. */
export function fillDays(from: string, now: number, logged: readonly {day: string; reads: number}[]) {
  const reads = new Map(logged.map(d => [d.day, d.reads]))
  const last = Math.max(now, ...logged.map(d => Date.parse(d.day))) // the clock of the browser may be behind
  const days: {day: string; reads: number | undefined}[] = []
  for (let time = Date.parse(from); time <= last; time += dayLength) {
    const day = new Date(time).toISOString().slice(0, 10)
    days.push({day, reads: reads.get(day)})
  }
  return days
}
