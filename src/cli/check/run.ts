import type { Report, Verdict } from "../../engine/index.ts"
import { type RunSettings, type Scenario, withoutExcuses } from "../../spec/scenario.ts"
import type { Io } from "../io.ts"
import { runBeyondDefects } from "./beyond-defects.ts"
import { isNone } from "./chosen-properties.ts"
import { goalVerdict } from "./goal.ts"
import type { Outcome } from "./outcome.ts"
import { runMixed } from "./run-mixed.ts"
import type { CheckRequest } from "./run-options.ts"
import type { ShardJson } from "./shard-json.ts"
import { type Unused, unusedIn } from "./unused.ts"
import { newCheckWatch, type Stopped } from "./watch.ts"

/** A finished check: the scenario, the settings, and the result. */
export interface Checked extends Outcome {
  readonly settings: RunSettings
  /** The verdict of the report, or `undecided` if the run was stopped too early. */
  readonly verdict: Verdict | "reached"
  /** Whether it looked for a goal, and judged no promise. */
  readonly isGoalSearch: boolean
  readonly stopped: Stopped | undefined
  /** Absent after a violation, in a shard, and where the check has decided nothing. */
  readonly unused?: Unused | undefined
  readonly seconds: number
}

/** The work that shards have done. */
interface Merged {
  readonly shards: Iterable<ShardJson>
  /** Whether runs are missing because of `--budget`. */
  readonly isTimeOver: boolean
}

/** Checks a scenario as the settings say, within the limits on time and memory, until the user interrupts it. */
export function run(io: Io, given: Scenario, settings: RunSettings, request: CheckRequest, merged?: Merged): Checked {
  const scenario = request.strict ? withoutExcuses(given) : given
  const watch = newCheckWatch(io, settings, request)
  const running = { io, settings, request, watch, shards: merged?.shards }
  const isMixed = settings.engine !== "exhaustive" && settings.strategy === "mixed"
  const outcome = isMixed ? runMixed(scenario, running) : runBeyondDefects(scenario, running)
  const wasCut = merged?.isTimeOver === true && watch.stopped() === undefined
  const stopped = wasCut ? "time" : watch.stopped()
  const report = wasCut ? withTimeOver(outcome.report) : outcome.report
  const isGoalSearch = request.goal !== undefined
  const verdict = isGoalSearch ? goalVerdict(report, stopped !== undefined) : verdictOf(report, stopped, request)
  const isPass = report.violation === undefined && verdict !== "undecided" && request.shard === undefined
  const unused = isPass && !isNone(request.properties) ? unusedIn(outcome, io.isInterrupted) : undefined
  return { ...outcome, unused, settings, report, verdict, isGoalSearch, stopped, seconds: watch.end() }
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
function verdictOf(report: Report, stopped: Stopped | undefined, { properties, deadlock }: CheckRequest): Verdict {
  const isUnjudgedByWish = report.engine === "random" && isNone(properties) && !deadlock
  const verdict = isUnjudgedByWish && report.verdict === "unreached" ? "passed" : report.verdict
  if (verdict === "violated" || stopped === undefined) return verdict
  const hasRun = report.engine === "exhaustive" || report.runs > 0
  return stopped === "time" && hasRun ? verdict : "undecided"
}
