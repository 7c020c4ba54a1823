import type { Report, Verdict } from "../../engine/index.ts"
import { type RunSettings, type Scenario, withoutExcuses } from "../../formats/spec/scenario.ts"
import { mapped } from "../../support/collections.ts"
import { runBeyondDefects } from "./beyond-defects.ts"
import { goalVerdict } from "./goal.ts"
import type { Host } from "./host.ts"
import type { CheckOptions } from "./options.ts"
import { isNone, settingsFor } from "./options.ts"
import type { Checked } from "./outcome.ts"
import { findIdleRules } from "./replaced-rules.ts"
import { runMixed } from "./run-mixed.ts"
import type { ShardJson } from "./shard-json.ts"
import { resultIn, tallyIn } from "./shard-json.ts"
import { unusedIn } from "./unused.ts"
import { newCheckWatch, type ProgressLine, type Stopped } from "./watch.ts"

/** The work that shards have done. */
export interface Merged {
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
  host: Host,
  progress: ProgressLine,
  merged?: Merged,
): Checked {
  const settings = merged?.settings ?? settingsFor(given, request)
  const scenario = request.strict ? withoutExcuses(given) : given
  const watch = newCheckWatch(host, settings, request, progress)
  const shards = merged && { tallies: mapped(merged.shards, tallyIn), results: mapped(merged.shards, resultIn) }
  const running = { host, settings, request, watch, shards }
  const isMixed = settings.engine !== "exhaustive" && settings.strategy === "mixed"
  const outcome = isMixed ? runMixed(scenario, running) : runBeyondDefects(scenario, running)
  const wasCut = merged?.isTimeOver === true && watch.stopped() === undefined
  const stopped = wasCut ? "time" : watch.stopped()
  const report = wasCut ? withTimeOver(outcome.report) : outcome.report
  const isGoalSearch = request.goal !== undefined
  const idleRules = findIdleRules(outcome, merged?.rulesThatDiffered)
  const ofEngine = isGoalSearch ? goalVerdict(report, stopped !== undefined) : verdictOf(report, stopped, request)
  const verdict = idleRules.length > 0 && !isGoalSearch && ofEngine !== "violated" ? "undecided" : ofEngine
  const isPass = report.violation === undefined && verdict !== "undecided" && request.shard === undefined
  const unused = isPass && !isNone(request.properties) ? unusedIn(outcome, host.isInterrupted) : undefined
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
function verdictOf(report: Report, stopped: Stopped | undefined, { properties, deadlock }: CheckOptions): Verdict {
  const isUnjudgedByWish = report.engine === "random" && isNone(properties) && !deadlock
  const verdict = isUnjudgedByWish && report.verdict === "unreached" ? "passed" : report.verdict
  if (verdict === "violated" || stopped === undefined) return verdict
  const hasRun = report.engine === "exhaustive" || report.runs > 0
  return stopped === "time" && hasRun ? verdict : "undecided"
}
