// The option `strict`, which makes known bugs and allowed losses fail a check.

import { join } from "node:path"
import { isNotice } from "../engine/index.ts"
import { readBugEntry, readBugs } from "../formats/spec/bugs.ts"
import { listKnownBugs } from "../formats/spec/known-bugs.ts"
import type { Scenario } from "../formats/spec/scenario.ts"
import { propertiesByName } from "../formats/spec/system.ts"
import { drivenModelNames } from "../incidents/model-names.ts"
import { weakSettings } from "../report/losses.ts"
import type { Finding } from "../report/report.ts"
import { QuorateError } from "../support/errors.ts"
import { formatSuggestion } from "../support/nearest.ts"
import { packageRoot } from "../support/package-root.ts"
import { formatData } from "../support/text.ts"
import { systems } from "./models.ts"

/** Everything, or the names of some known bugs and allowed losses. `known-bugs` and `allowed-losses` stand for all of one sort. */
export type Strictness = boolean | readonly string[]

const sorts = ["known-bugs", "allowed-losses"]

/** Whether a strict check fails on a finding. A list names a loss by its key of `allowedLosses`, or by its notice. */
export function isStrictAbout(strict: Strictness, { property, cause }: Pick<Finding, "property" | "cause">): boolean {
  if (typeof strict === "boolean") return strict
  if (cause.kind === "within-guarantee") return false
  const names = cause.kind === "known-bug" ? ["known-bugs", cause.id] : ["allowed-losses", cause.loss, property]
  return names.some((name) => strict.includes(name))
}

/** A scenario that fails on the known bugs and losses of a list, even if it accepts them. */
export function withStrictness(scenario: Scenario, strict: readonly string[]): Scenario {
  const { system, config, accepted = {}, allowedLosses, knownBugs, failOn = [] } = scenario
  // The list may name a notice, but a scenario names a loss by its key in `allowedLosses`. The cause of the notice has that key.
  const ofNotices = system.harms?.listCausesByDesign(config) ?? {}
  const names = strict.flatMap((name) => {
    if (name === "known-bugs") return listKnownBugs(scenario).map(({ id }) => id)
    if (name === "allowed-losses") return listLossNames()
    const cause = ofNotices[name]
    return cause !== undefined && "loss" in cause ? cause.loss : name
  })
  const isKept = (name: string): boolean => !names.includes(name)
  return {
    ...scenario,
    failOn: [...failOn, ...names],
    accepted: { losses: accepted.losses?.filter(isKept), bugs: accepted.bugs?.filter(isKept) },
    allowedLosses: Object.fromEntries(Object.entries(allowedLosses).filter(([key]) => isKept(key))),
    knownBugs: knownBugs.filter(({ id }) => isKept(id)),
  }
}

/** A misspelt name must be an error, because it would let a check pass on the very bug that it should fail on. */
export function checkStrictness(caller: string, strict: unknown): void {
  if (strict === undefined || typeof strict === "boolean") return
  if (!Array.isArray(strict))
    throw new QuorateError(
      "USAGE",
      `${caller}: strict: expected true, false or a list of names, found ${formatData(strict)}`,
    )
  const folder = join(packageRoot, "spec/bugs")
  // `readBugEntry` returns a message instead of an entry if it cannot read a bug of that name.
  const unknown = strict.filter(
    (name) => !sorts.includes(name) && typeof readBugEntry(String(name), folder) === "string",
  )
  if (unknown.length === 0) return
  const losses = listLossNames()
  const wrong = unknown.find((name) => !losses.includes(name))
  if (wrong === undefined) return
  const near = formatSuggestion(String(wrong), [...sorts, ...losses, ...readBugs(folder).map(({ id }) => id)])
  throw new QuorateError("USAGE", `${caller}: strict: expected a known bug or an allowed loss, found ${wrong}${near}`)
}

/** All names by which `strict` can list a loss: weak settings, faults that have an exemption, and notices. */
const listLossNames = (): readonly string[] => [
  ...Object.keys(weakSettings),
  "lostDisks",
  "lostTails",
  ...systems
    .filter(({ name }) => drivenModelNames.some((one) => one === name))
    .flatMap((system) => {
      const config = system.config.parse(system.name === "zookeeper" ? {} : { transactions: {} })
      const notices = propertiesByName(system, config).filter(isNotice)
      return [...notices.map(({ name }) => name), ...Object.keys(system.exemptions ?? {})]
    }),
]
