// The clock of the blind benchmark: the CPU time of this process, without that of the controls, which a user's search does not make.

let uncounted = 0

export const searchSeconds = (): number => (process.cpuUsage().user + process.cpuUsage().system) / 1e6 - uncounted

/** Does some work while the clock stands still. */
export function offTheClock<T>(work: () => T): T {
  const start = searchSeconds()
  const result = work()
  uncounted += searchSeconds() - start
  return result
}
