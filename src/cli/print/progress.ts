import type { Io } from "../io.ts"

/** Seconds between two lines of progress: often on a terminal, seldom in a log. */
const period = { terminal: 0.1, elsewhere: 10 } as const

/** Shows the progress of a run: one line that changes on a terminal, a new line now and then elsewhere. */
export function newProgressLine<Progress>(
  io: Io,
  start: number,
  sentence: (progress: Progress, seconds: number) => string,
) {
  const every = io.isTerminal ? period.terminal : period.elsewhere
  let shownAt = start
  return {
    show(progress: Progress): void {
      const now = io.now()
      if (now - shownAt < every) return
      shownAt = now
      const line = sentence(progress, now - start)
      if (io.isTerminal) io.status(line)
      else io.err(line)
    },
    end(): void {
      if (io.isTerminal) io.status("")
    },
  }
}
