// Decides the verdict of a check. It is that of the engine, unless a doubt withdraws a pass. A doubt is a reason why
// the runs say too little, such as a named property whose situation never occurred, or a setting without effect.

import type { Report, Verdict } from "../../engine/index.ts"
import type { Scenario } from "../../formats/spec/scenario.ts"
import { tryOverrides } from "../../formats/spec/variations.ts"
import { listClusterSettings } from "../../search/clusters/build.ts"
import {
  type Doubt,
  doubtClusterSource,
  doubtUnexercised,
  exerciseAdvice,
  findIdleSettings,
  findUnexercised,
  selectDemanded,
} from "../../search/doubts.ts"
import { doubtVariedProperties, doubtWrittenValues } from "../../search/written-values.ts"
import { listNamedProperties } from "./chosen-properties.ts"
import { type CheckOptions, isNone } from "./options.ts"
import type { CheckResult, EngineResult } from "./outcome.ts"
import type { StopReason } from "./watch.ts"

/** A run that was interrupted, or ran out of memory, or of time before its first run ended, has decided nothing. */
export function readEngineVerdict(
  report: Report,
  stopped: StopReason | undefined,
  { properties, deadlock }: CheckOptions,
): Verdict {
  const checksNothing = report.engine === "random" && isNone(properties) && !deadlock
  const verdict = checksNothing && report.verdict === "unreached" ? "passed" : report.verdict
  if (verdict === "violated" || stopped === undefined) return verdict
  const hasRun = report.engine === "exhaustive" || report.runs > 0
  return stopped === "time" && hasRun ? verdict : "undecided"
}

/** The user's properties that no run could read. */
export function listUnreadProperties(
  { properties }: EngineResult,
  report: Report,
  own: readonly string[],
): readonly string[] {
  const isUnjudged = (name: string): boolean =>
    report.verdict === "passed" && report.properties.some((one) => one.name === name && one.verdict === "not-judged")
  return own.filter((name) => properties.every((one) => one.name !== name) || isUnjudged(name))
}

type Findings = Pick<
  CheckResult,
  "report" | "searched" | "properties" | "unexercised" | "idleRules" | "newLosses" | "unreadProperties"
>

export function findDoubts(scenario: Scenario, request: CheckOptions, found: Findings): readonly Doubt[] {
  const { searched, idleRules, newLosses, unreadProperties } = found
  return [
    ...doubtClusterSource(scenario),
    ...idleRules.map((name): Doubt => ({ kind: "idleRule", name })),
    ...newLosses.map((name): Doubt => ({ kind: "newLoss", name })),
    ...unreadProperties.map((name): Doubt => ({ kind: "unreadProperty", name })),
    ...findSettingsIdleEverywhere(scenario, searched),
    ...findEmptyPasses(scenario, request, found),
    ...findUnusedValues(scenario, request, found),
  ]
}

/**
 * Doubts about properties that passed although their situation never occurred. A shard has only a part of the runs, so
 * `merge` decides that for it.
 */
function findEmptyPasses(scenario: Scenario, request: CheckOptions, found: Findings): readonly Doubt[] {
  const { report, properties, unexercised = [] } = found
  if (report.engine === "exhaustive")
    return doubtUnexercised(properties, unexercised, exerciseAdvice[report.verdict === "holds" ? "states" : "depth"])
  if (report.verdict !== "passed" || request.shard !== undefined) return []
  if (request.incident !== undefined) return doubtUnexercised(properties, unexercised, exerciseAdvice.events)
  const named = selectDemanded(scenario.system, properties, listNamedProperties(scenario, request))
  const advice = request.trace === undefined ? exerciseAdvice.runs : exerciseAdvice.events
  return findUnexercised(
    properties,
    report.properties,
    named.map(({ name }) => name),
    advice,
  )
}

/**
 * Doubts about values that the user has written, but that had no effect in any run, for example because the
 * alternatives under `vary` replaced them. Here too, `merge` decides for a shard.
 */
function findUnusedValues(scenario: Scenario, request: CheckOptions, found: Findings): readonly Doubt[] {
  const { system, config, chosen: { values = [] } = {} } = scenario
  const { report, searched, properties } = found
  const hasRun = report.engine === "exhaustive" || report.runs > 0
  if (!hasRun || report.violation !== undefined || request.shard !== undefined) return []
  const varied = searched?.report.varied
  if (varied === undefined) return doubtWrittenValues(system, config, values)
  const used = varied.written.flatMap(({ setting, runs }) => (runs > 0 ? setting : []))
  const named = listNamedProperties(scenario, request)
  const demanded = selectDemanded(system, properties, named).map(({ name }) => name)
  return [
    ...doubtWrittenValues(system, config, values, ({ text }) => used.includes(text)),
    ...doubtVariedProperties(varied, [...named, ...demanded]),
  ]
}

/**
 * The wrong rules that have no effect in the scenario's own cluster, nor in any alternative of `vary` that had a run.
 */
function findSettingsIdleEverywhere(scenario: Scenario, searched: EngineResult["searched"]): readonly Doubt[] {
  const { system, config } = scenario
  let idle = findIdleSettings(system, config)
  for (const cluster of Object.keys(searched?.tally.clusters ?? {})) {
    if (idle.length === 0) break
    // The key of a cluster has the index of its alternative in each list of `vary`.
    const picks = cluster === "" ? [] : cluster.split(",").map(Number)
    const varied = tryOverrides(system, config, listClusterSettings(scenario, { picks, fixedBugs: [] }))
    const idleThere = findIdleSettings(system, varied ?? config)
    idle = idle.filter((doubt) => idleThere.some(({ name }) => name === doubt.name))
  }
  return idle
}
