import { QuorateError } from "../../support/errors.ts"
import type { Checker } from "./checker.ts"
import type { EventReader } from "./read/event-reader.ts"
import type { History } from "./read/history.ts"
import { ReadingStopped } from "./read/limits.ts"
import type { HistoryEvent } from "./read/line.ts"

/** What a checker was given. */
export interface Fed {
  /** The numbers of the lines. */
  readonly requests: number[]
  readonly answers: number[]
  /** The last line that was read. */
  last: number
  hasSucceeded: boolean
  /** Why no more was read: the history ended, the checker had enough, `shouldStop` said so, or a line is wrong. */
  end: "whole" | "enough" | "stopped" | QuorateError
}

/** `shouldStop` reads the clock, which takes too long to do for each line. */
const askEvery = 8

/** Gives the lines after the header to a checker. */
export function feed<E extends HistoryEvent>(
  checker: Checker<E>,
  history: History,
  reader: EventReader<E>,
  shouldStop: () => boolean,
): Readonly<Fed> {
  const fed: Fed = { requests: [], answers: [], last: 0, hasSucceeded: false, end: "whole" }

  function readAll(): Fed["end"] {
    let count = 0
    for (const { data, number } of history.events()) {
      count += 1
      if (count === 1) continue
      if ((count < askEvery || count % askEvery === 0) && shouldStop()) return "stopped"
      const lines = reader.read(data, number)
      fed.last = number
      for (const line of lines) {
        if (line.request === undefined) fed.requests.push(number)
        else fed.answers.push(number)
        fed.hasSucceeded ||= line.event.type === "ok"
        if (!checker.add(line)) return "enough"
      }
    }
    return "whole"
  }

  try {
    fed.end = readAll()
  } catch (error) {
    if (error instanceof ReadingStopped) fed.end = "stopped"
    else if (error instanceof QuorateError && error.code === "BAD_HISTORY") fed.end = error
    else throw error
  }
  return fed
}
