/**
 * Text for the timeline of a counterexample: the names of records, such as `r1`, and how a step has changed a log.
 * `was` and `is` are the replica before and after the step.
 */
import type { Replica, ReplicaLogEntry } from "../state.ts"
import { diffLogs } from "./log.ts"

/** A record as the properties name it. The timeline of transactions gives their entries a `label`. */
export function formatRecord({ value, label }: { readonly value: number; readonly label?: string }): string {
  if (label !== undefined) return label
  if (value > 0) return `r${value}`
  return value < 0 ? `t${-value}` : "a control record"
}

/** The records of a log, without those that were deleted. */
export const formatRecords = (log: Replica["log"]): string => entriesOf(log).map(formatRecord).join(" ")

/** How a log has changed. If the broker was down, missing records were lost, not truncated. `response` is that of its leader. */
export function describeLogChange(
  was: Replica | null,
  is: Replica,
  wasUp: boolean,
  response: string,
): readonly string[] {
  const { log: old = [], logStart = 0 } = was ?? {}
  const deleted = formatRecords(old.slice(logStart, is.logStart))
  const above = is.logStart > is.highWatermark ? `, above its high watermark ${is.highWatermark}` : ""
  if (wasUp && was?.isOffline && !is.isOffline) return ["replaces its offline replica with a new, empty one"]
  if (is.logStart > logStart && deleted !== "" && is.log.length >= old.length)
    return [`deletes ${deleted} at the start of its log${above}`]
  if (is.logStart > logStart) return [`restarts its log at offset ${is.logStart}${above}`]
  const { cut, added } = diffLogs(entriesOf(old), entriesOf(is.log), formatRecord)
  return [
    ...(cut === ""
      ? []
      : [wasUp && was ? `truncates ${cut} from its log${explainTruncation(was, is, response)}` : `has lost ${cut}`]),
    ...(added === "" ? [] : [is.leadership === null ? `replicates ${added}` : `appends ${added}`]),
  ]
}

/** A replica that truncates as soon as it learns of an epoch has not asked its leader. */
function explainTruncation(was: Replica, is: Replica, response: string): string {
  if (is.leadership !== null) return " while it leads"
  if (response !== "") return `, as its leader says: ${response}`
  const isAtOnce = is.leaderEpoch !== was.leaderEpoch || !was.inUse
  return isAtOnce && is.log.length === is.highWatermark ? `, back to its high watermark ${is.highWatermark}` : ""
}

const entriesOf = (log: Replica["log"]): readonly ReplicaLogEntry[] => log.filter((entry) => entry !== null)
