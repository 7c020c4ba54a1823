import { existsSync } from "node:fs"
import { join } from "node:path"
import { profileIn } from "../../formats/spec/configuration.ts"
import { type KnownBug, readKnownBugs } from "../../formats/spec/known-bugs.ts"
import type { Scenario } from "../../formats/spec/scenario.ts"
import { scenarioSpec } from "../../search/clusters/build.ts"
import { newSearchContext } from "../../search/context.ts"
import { blame } from "../../search/known-bugs/blame.ts"
import { createPlan } from "../../search/plan.ts"
import type { MetDefect } from "../../search/report.ts"
import { parseText } from "../../support/yaml/document.ts"
import type { CheckHost } from "./host.ts"
import type { CheckOptions } from "./options.ts"
import type { CheckResult } from "./outcome.ts"
import { listCheckedProperties } from "./results.ts"

/** A check whose violation may be a known bug of its release. */
export interface CheckWithUnlistedBug extends CheckResult {
  /** The known bug that fails the check. Without `afterKnownBug`, the search has ended there. */
  readonly unlistedBug?: KnownBug
}

/**
 * A bug of the release that a scenario does not list fails its check, but may have nothing to do with the user's
 * question. So the check is made again with all known bugs listed, and another violation takes the bug's place in the
 * report. The verdict stays `violated`.
 */
export function checkPastUnlistedBugs(
  scenario: Scenario,
  request: CheckOptions,
  { host, root }: { readonly host: CheckHost; readonly root: string },
  check: (scenario: Scenario, request: CheckOptions) => CheckResult,
): CheckWithUnlistedBug {
  const first = check(scenario, request)
  if (first.verdict !== "violated" || first.stopped === "interrupted") return first
  // Without a profile, a scenario of one property usually exists to show that bug. An older release has dozens of bugs.
  const hasProfile = profileIn(scenario.system, scenario.config) !== null
  const goesOn = canGoOn(first, request) && (hasProfile || listCheckedProperties(first).length > 1)
  if (!goesOn && !hasProfile) return first
  const unlisted = listUnlistedBugs(scenario, root)
  const suspects = request.strict ? [...scenario.knownDefects, ...unlisted] : unlisted
  const hit = findHit(first, suspects, host)
  const unlistedBug = suspects.find(({ id }) => id === hit?.id)
  if (hit === undefined || unlistedBug === undefined) return first
  if (!goesOn) return { ...first, unlistedBug }
  host.err(`… that is the known bug ${hit.id}. Looking for other violations`)
  const knownDefects = [...scenario.knownDefects, ...unlisted]
  const budget = request.budget && Math.max(0, request.budget - first.seconds)
  // A violation is waiting to be printed, so this search neither uses up a long budget, nor adds runs for goals.
  const run = { ...request.run, runs: createPlan(scenario, request.run).runs }
  const second = check({ ...scenario, knownDefects }, { ...request, run, budget, isEndless: false })
  // `met` lists the known bugs that a check has hit, and `hit` comes first. If that bug stays the reported violation,
  // it is taken off the list.
  const hits = [hit, ...(first.met ?? []), ...(second.met ?? [])]
  const met = hits.filter(({ id }, index) => hits.findIndex((one) => one.id === id) === index)
  const seconds = first.seconds + second.seconds
  if (second.verdict === "violated") return { ...second, met, seconds }
  const withAll = { ...first.scenario, knownDefects }
  return { ...first, scenario: withAll, met: met.slice(1), seconds, unlistedBug, afterKnownBug: second }
}

/** An exhaustive search may never end once the bug is fixed, and shards and saved searches belong to one model. */
const canGoOn = ({ report, stopped }: CheckResult, { strict, shard, known }: CheckOptions): boolean =>
  report.engine === "random" && !strict && [shard, known, stopped].every((one) => one === undefined)

function listUnlistedBugs(
  { file, system, config, knownDefects, unexcusedDefects = [] }: Scenario,
  root: string,
): readonly KnownBug[] {
  if (!existsSync(join(root, "spec/bugs"))) return []
  const listed = [...knownDefects, ...unexcusedDefects].map(({ id }) => id)
  return readKnownBugs(parseText("{}", file), "release", { system, config, root }).filter(
    ({ id }) => !listed.includes(id),
  )
}

/** The violation of a check as the hit of one of these bugs, if the fix of one removes it. */
function findHit(
  { scenario, report: { violation }, properties, changed = [] }: CheckResult,
  knownDefects: readonly KnownBug[],
  host: CheckHost,
): MetDefect | undefined {
  if (violation === undefined || violation.property === "no-deadlock" || knownDefects.length === 0) return undefined
  const plan = createPlan({ ...scenario, knownDefects }, { propertyNames: [violation.property] })
  const { knownBug } = blame(newSearchContext(plan, host.isInterrupted), { spec: scenarioSpec(), violation })
  const bug = knownDefects.find(({ id }) => id === knownBug)
  const { config, model } = scenario
  return bug && { id: bug.id, says: bug.says, config, model, properties, violation, settings: changed }
}
