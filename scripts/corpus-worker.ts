import { existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { systems } from "../properties/systems.ts"
import { type BugFigures, examineBug, isAsExpected } from "../src/commands/bugs/examine.ts"
import { formatBugTrace } from "../src/commands/bugs/trace.ts"
import { readBugs } from "../src/formats/spec/bugs.ts"
import { invariant } from "../src/support/errors.ts"
import { packageRoot } from "../src/support/package-root.ts"

/** What a worker found out about a bug; the text of the trace is empty where there is none. */
export interface CorpusWorkerResult {
  readonly figures: BugFigures
  readonly isAsExpected: boolean
  readonly traceText: string
}

/** A process that is sent ids of bugs, one after another, and sends back what it found out about each. */
const bugs = readBugs(join(packageRoot, "spec/bugs"))
process.on("message", (id) => {
  const bug = bugs.find((one) => one.id === id)
  invariant(bug !== undefined, `there is no bug ${String(id)}`)
  const examined = examineBug(bug, systems)
  const { figures } = examined
  const file = join(packageRoot, "traces/bugs", `${bug.id}.yaml`)
  const answer: CorpusWorkerResult = {
    figures,
    isAsExpected: isAsExpected(bug, figures),
    traceText: formatBugTrace(examined, existsSync(file) ? readFileSync(file, "utf8") : ""),
  }
  process.send?.(answer)
})
