import type { Report, Verdict } from "../../engine/index.ts"
import { type RunSettings, type Scenario, withoutExemptions } from "../../formats/spec/scenario.ts"
import { mapLazily } from "../../support/collections.ts"
import { runBeyondKnownBugs } from "./beyond-known-bugs.ts"
import { decideGoalVerdict } from "./goal.ts"
import type { CheckHost } from "./host.ts"
import type { CheckOptions } from "./options.ts"
import { isNone, resolveRunSettings } from "./options.ts"
import type { CheckResult } from "./outcome.ts"
import { findIdleRules } from "./replaced-rules.ts"
import { runMixed } from "./run-mixed.ts"
import type { ShardJson } from "./shard-json.ts"
import { decodeJobResult, decodeRunTally } from "./shard-json.ts"
import { findUnusedInput } from "./unused.ts"
import { newCheckWatch, type ProgressLine, type StopReason } from "./watch.ts"

/** The work that shards have done. */
export interface MergedShards {
  readonly settings: RunSettings
  readonly shards: Iterable<ShardJson>
  /** Whether runs are missing because of `--budget`. */
  readonly isTimeOver: boolean
  /** The replaced rules whose result differed from the original's in some shard. */
  readonly rulesThatDiffered: readonly string[]
}

/** Checks a scenario within the limits on time and memory. The command, `merge` and the library all call this. */
export function check(
  given: Scenario,
  request: CheckOptions,
  host: CheckHost,
  progress: ProgressLine,
  merged?: MergedShards,
): CheckResult {
  const settings = merged?.settings ?? resolveRunSettings(given, request)
  const scenario = request.strict ? withoutExemptions(given) : given
  const watch = newCheckWatch(host, settings, request, progress)
  const shards = merged && {
    tallies: mapLazily(merged.shards, decodeRunTally),
    results: mapLazily(merged.shards, decodeJobResult),
  }
  const context = { host, settings, request, watch, shards }
  const isMixed = settings.engine !== "exhaustive" && settings.strategy === "mixed"
  const outcome = isMixed ? runMixed(scenario, context) : runBeyondKnownBugs(scenario, context)
  const wasCut = merged?.isTimeOver === true && watch.stopped() === undefined
  const stopped = wasCut ? "time" : watch.stopped()
  const report = wasCut ? withTimeOver(outcome.report) : outcome.report
  const isGoalSearch = request.goal !== undefined
  const idleRules = findIdleRules(outcome, merged?.rulesThatDiffered)
  const ofEngine = isGoalSearch
    ? decideGoalVerdict(report, stopped !== undefined)
    : decideVerdict(report, stopped, request)
  const verdict = idleRules.length > 0 && !isGoalSearch && ofEngine !== "violated" ? "undecided" : ofEngine
  const isPass = report.violation === undefined && verdict !== "undecided" && request.shard === undefined
  const unused = isPass && !isNone(request.properties) ? findUnusedInput(outcome, host.isInterrupted) : undefined
  return { ...outcome, unused, idleRules, settings, report, verdict, isGoalSearch, stopped, seconds: watch.end() }
}

/** The report of shards that `--budget` has stopped. Without a step they have decided nothing. */
function withTimeOver(report: Report): Report {
  const isEmpty = report.engine === "random" && report.steps === 0 && report.violation === undefined
  return {
    ...report,
    verdict: isEmpty ? "undecided" : report.verdict,
    bounds: [{ bound: "stopped" }, ...report.bounds],
  }
}

/** A run that was interrupted, or ran out of memory, or of time before its first run ended, has decided nothing. */
function decideVerdict(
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
