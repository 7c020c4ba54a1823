import { join } from "node:path"
import { isNotice } from "../../engine/index.ts"
import { readBugEntry, readBugs } from "../../formats/spec/bugs.ts"
import { propertiesByName } from "../../formats/spec/system.ts"
import { drivenModelNames } from "../../incidents/model-names.ts"
import { QuorateError } from "../../support/errors.ts"
import { formatSuggestion } from "../../support/nearest.ts"
import { packageRoot } from "../../support/package-root.ts"
import { formatData } from "../../support/text.ts"
import { systems } from "../models.ts"

/** Everything, or the names of some known bugs and allowed losses. `known-bugs` and `allowed-losses` stand for all of one sort. */
export type Strictness = boolean | readonly string[]

const sorts = ["known-bugs", "allowed-losses"]

/**
 * Validates the option `strict` of `assertRuns`, which makes known bugs and allowed losses fail a suite. A misspelt
 * name must be an error, because it would let the suite pass on the very bug that it should fail on.
 */
export function checkStrictness(strict: unknown): void {
  if (strict === undefined || typeof strict === "boolean") return
  if (!Array.isArray(strict))
    throw new QuorateError(
      "USAGE",
      `assertRuns: strict: expected true, false or a list of names, found ${formatData(strict)}`,
    )
  const folder = join(packageRoot, "spec/bugs")
  const unknown = strict.filter(
    (name) => !sorts.includes(name) && typeof readBugEntry(String(name), folder) === "string",
  )
  if (unknown.length === 0) return
  const losses = listLossNames()
  const wrong = unknown.find((name) => !losses.includes(name))
  if (wrong === undefined) return
  const near = formatSuggestion(String(wrong), [...sorts, ...losses, ...readBugs(folder).map(({ id }) => id)])
  throw new QuorateError("USAGE", `assertRuns: strict: expected a known bug or an allowed loss, found ${wrong}${near}`)
}

const listLossNames = (): readonly string[] =>
  systems
    .filter(({ name }) => drivenModelNames.some((one) => one === name))
    .flatMap((system) => {
      const config = system.config.parse(system.name === "zookeeper" ? {} : { transactions: {} })
      const notices = propertiesByName(system, config).filter(isNotice)
      return [...notices.map(({ name }) => name), ...Object.keys(system.exemptions ?? {})]
    })
