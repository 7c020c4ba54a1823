import * as fc from "fast-check"
import { faultKinds } from "../catalogue.ts"
import { type Events, used } from "../judge/events.ts"
import { isDependency, isOfRecord, isOfRequest, lackOf } from "../plans.ts"
import type { FaultKind, FaultPlan, PlannedFault } from "../types.ts"

/** What an application does, as far as faults depend on it. */
export interface Habits {
  /** The names of its requests, `dependency` and `compaction`. */
  readonly triggers: readonly string[]
  readonly callsWork: boolean
}

export function habitsIn(events: Events): Habits {
  const seen = used(events, "trigger").filter((api) => api !== "ApiVersions")
  // One run is too short to show the requests that timers send.
  const timed = [
    ...(seen.includes("JoinGroup") ? ["Heartbeat"] : []),
    ...(seen.includes("OffsetFetch") && !seen.includes("TxnOffsetCommit") ? ["OffsetCommit"] : []),
  ]
  return { triggers: [...new Set([...seen, ...timed])].sort(), callsWork: used(events, "calls").includes("work") }
}

/** Why a kind of fault does not apply to the application. */
export function obstacleTo(kind: FaultKind, { triggers, callsWork }: Habits): string | undefined {
  if (!isOfRecord(kind) || callsWork) return lackOf(kind, triggers)
  if (kind === "poison") return "the application does not call QUORATE_WORK_URL"
  return triggers.includes("Produce") ? undefined : "the application neither produces nor calls QUORATE_WORK_URL"
}

/** A fault at a trigger that comes whenever the application works. */
export function sureFault(kind: FaultKind, { triggers }: Habits, count: number): PlannedFault {
  const among = (...names: string[]): string => names.find((name) => triggers.includes(name)) ?? "record"
  if (faultKinds[kind].family === "dependency") return { kind, at: triggers.find(isDependency) ?? "dependency", count }
  // A kill before the first commit shows where a consumer without offsets begins.
  if (kind === "kill") return { kind, at: among("Produce", "dependency"), count: 1 }
  // The cleaner needs several records with one key.
  if (kind === "compact") return { kind, at: "record", count: 12 + count }
  if (kind === "expire-transaction") return { kind, at: "EndTxn", count: 1 }
  if (isOfRecord(kind)) return { kind, at: "record", count }
  if (isOfRequest(kind)) return { kind, at: among("Produce", "Fetch"), count }
  return { kind, at: among("Produce", "dependency"), count }
}

/** Faults that go well together. A restart would hide what an earlier fault did, so it comes first. */
const groups: readonly (readonly FaultKind[])[] = [
  ["dependency-drop", "dependency-lose-response", "dependency-down"],
  ["fail"],
  ["kill", "lose-answer", "move-leaders"],
  ["stop", "second-instance"],
  ["crash-broker", "delay-answer", "outage"],
  ["expire-transaction", "expire-member", "pause", "lose-request"],
  ["hold-followers", "move-coordinators", "delay-request"],
  ["restart-broker", "lose-disk", "broker-down"],
]

/** A few plans that together have each of the kinds. */
export function coveringPlans(kinds: readonly FaultKind[], habits: Habits, seed: number): readonly FaultPlan[] {
  const counts = fc.sample(fc.noBias(fc.integer({ min: 1, max: 3 })), { seed, numRuns: kinds.length })
  const planOf = (some: readonly FaultKind[]): FaultPlan =>
    some.filter((kind) => kinds.includes(kind)).map((kind) => sureFault(kind, habits, counts[kinds.indexOf(kind)] ?? 1))
  // A commit during a slow step says that the step is done. A kill shows whether that is so.
  const kill: FaultPlan =
    kinds.includes("kill") && habits.triggers.includes("OffsetCommit")
      ? [{ kind: "kill", at: "OffsetCommit", count: 3 }]
      : []
  // A restart after compaction restores state from what is left.
  const sequels: Partial<Record<FaultKind, FaultPlan>> = {
    slow: kill,
    "dependency-slow": kill,
    compact: planOf(["kill"]),
  }
  const others = kinds
    .filter((kind) => !groups.flat().includes(kind))
    .map((kind) => [...planOf([kind]), ...(sequels[kind] ?? [])])
  const [first = [], second = [], ...rest] = groups.map(planOf)
  const further = habits.triggers
    .filter(isDependency)
    .slice(1)
    .map((at) => [...first, ...planOf(["dependency-slow"])].map((fault) => ({ ...fault, at })))
  return [first, ...further, second, ...others, ...rest].filter(({ length }) => length > 0)
}

const on = (trigger: string, kind: FaultKind, count = 1): PlannedFault => ({ kind, at: trigger, count })

/** Faults while a consumer starts or recovers. Random plans seldom hit these moments, and know only the requests of a run without faults. */
const recoveries: readonly FaultPlan[] = [
  [on("Metadata", "outage", 3)],
  [on("record", "move-leaders", 4), on("Metadata", "outage")],
  [on("record", "move-leaders", 8), on("OffsetForLeaderEpoch", "lose-disk")],
  [on("record", "compact", 12), on("record", "stop")],
  [on("record", "stop", 4), on("Metadata", "compact")],
]

export const recoveryPlans = (kinds: readonly FaultKind[], { triggers }: Habits): readonly FaultPlan[] =>
  recoveries.filter((plan) => triggers.includes("Fetch") && plan.every(({ kind }) => kinds.includes(kind)))
