import type { BugSearch } from "../../commands/bugs/examine.ts"
import type { Progress } from "../../engine/index.ts"
import { formatCount } from "../../support/text.ts"
import type { Io } from "../io.ts"
import { newProgressLine } from "../print/progress.ts"

/** The progress of searches that follow each other. */
export interface SearchProgress {
  /** Names the search that starts now. */
  readonly begin: (title: string) => void
  readonly onProgress: (progress: Progress) => void
  /** Removes the line from a terminal. */
  readonly end: () => void
}

type Counts = Pick<Progress, "runs" | "distinct">

export function newSearchProgress(io: Io): SearchProgress {
  let current = ""
  const describe = ({ runs, distinct }: Counts): string =>
    `… ${current}: ${runs > 0 ? formatCount(runs, "run") : formatCount(distinct, "state")}`
  const line = newProgressLine(io, io.now(), describe)
  return {
    begin(title) {
      current = title
      const start = { runs: 0, distinct: 0 }
      if (io.isTerminal) io.status(describe(start))
      else line.show(start)
    },
    onProgress: line.show,
    end: line.end,
  }
}

export const searchTitles: Readonly<Record<BugSearch, string>> = {
  before: "with the bug",
  after: "with the fix",
  random: "in random runs",
}
