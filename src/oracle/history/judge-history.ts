// The entry point of the history checker. It reads the header of a history, and passes the history to the system that
// the header names. README.md explains the design and its terms.

import { invariant } from "../../support/errors.ts"
import { checkOptionNames } from "../../support/known-options.ts"
import { formatSuggestion } from "../../support/nearest.ts"
import { type SchemaShape, shapeOf } from "../../support/shape.ts"
import type { HistorySystem } from "./judged-system.ts"
import { kafkaHistories } from "./kafka/index.ts"
import { badHistory, type History, readHeader } from "./read/history.ts"
import { unlessStopped } from "./read/limits.ts"
import type { HistoryEvent } from "./read/line.ts"
import { lineSchema } from "./read/line-schema.ts"
import { registerHistories } from "./register/index.ts"
import type { HistoryReport, HistoryViolation, ToldOperation } from "./report.ts"
import { createHistoryReport, type JudgeHistoryOptions } from "./report-on.ts"
import { buildTimeline, type HistoryTimeline } from "./timeline.ts"
import { zooKeeperHistories } from "./zookeeper/index.ts"

/** Each system has events and settings of its own, which only its own functions see. */
const systems = [kafkaHistories, zooKeeperHistories, registerHistories] as unknown as readonly HistorySystem<
  HistoryEvent,
  unknown
>[]

/** What a timeline needs to know of a verdict. */
type TimelineVerdict = Pick<HistoryReport, "system" | "stoppedAt"> & {
  readonly violation?: Pick<HistoryViolation, "line"> & {
    readonly matters: readonly Pick<ToldOperation, "lines">[]
  }
}

/** The operations of a history that was checked, as bars in time. */
export function createTimeline(history: History, { system, violation, stoppedAt }: TimelineVerdict): HistoryTimeline {
  if (stoppedAt === 0) return { bars: [], remarks: [], hidden: 0 }
  const known = systems.find(({ name }) => name === system)
  invariant(known !== undefined, "a history that was checked has a known system")
  const lines = [violation?.line ?? stoppedAt ?? [], ...(violation?.matters ?? []).map((one) => one.lines)].flat()
  return buildTimeline(known, history, lines)
}

/** Any line of a history that can be checked. Only the published schema needs it. */
export const historyLine = (): ReturnType<typeof lineSchema> => lineSchema(systems)

/** The keys that the `config` of each system can have. */
export const settingsBySystem: ReadonlyMap<string, Readonly<Record<string, SchemaShape>>> = new Map(
  systems.map(({ name, settings }) => [name, shapeOf(settings).properties ?? {}]),
)

/**
 * Checks whether a correct system could have returned the responses in a recorded history, as `quorate judge` does.
 *
 * @example
 * const { verdict, violation } = judgeHistory(historyInFile("history.ndjson"))
 * if (verdict === "violated") console.log(violation?.line, violation?.allowed)
 */
export function judgeHistory(history: History, options: JudgeHistoryOptions = {}): HistoryReport {
  checkOptionNames("judgeHistory", options, { config: true, shouldStop: true, onVerdict: true })
  const report = unlessStopped(() => reportBySystem(history, options))
  if (report !== undefined) return report
  options.onVerdict?.("undecided")
  const nothing = { explained: 0, operations: 0, parts: 0, witness: [], undecided: [], leftOut: [] }
  return { system: "unknown", verdict: "undecided", ...nothing, stoppedAt: 0 }
}

function reportBySystem(history: History, options: JudgeHistoryOptions): HistoryReport {
  const header = readHeader(history)
  const system = systems.find(({ name }) => name === header.system)
  if (system !== undefined) return createHistoryReport(system, history, header, options)
  const valid = formatSuggestion(
    header.system,
    systems.map(({ name }) => name),
  )
  throw badHistory(history, 1, `system: expected a known system, found ${header.system}${valid}`)
}
