// Lists the states in which a correct partition may be after an event, and compares each with what the implementation
// showed. An implementation may differ from Kafka where that is safe: in which ISR member leads, in when a cut-off
// follower leaves the ISR, and in whether a failed write was stored.

import { separatesBrokers } from "../../driver/instance/cuts.ts"
import { sameData } from "../../engine/data.ts"
import { committedVersion } from "../../model/kraft/metadata-log.ts"
import type { KraftCluster } from "../../model/kraft/state.ts"
import type { AdapterRule } from "../protocol/rules.ts"
import type { WriteResult } from "../protocol/types.ts"
import { startsWithValues } from "../protocol/values.ts"
import type { ResolvedEvent } from "./events.ts"
import { type PartitionModel, readCommitted, type SettledPartition, toWriteResult } from "./partition-model.ts"

/** What an implementation showed after an event. Undefined where the adapter cannot say. */
export interface PartitionObservation {
  readonly result?: WriteResult | undefined
  readonly leader?: number | null | undefined
  readonly isr?: readonly number[] | undefined
  readonly committed?: readonly number[] | undefined
}

export interface ObservedEvent {
  /** Undefined for the start of the cluster. */
  readonly event: ResolvedEvent | undefined
  readonly value: number
  readonly seen: PartitionObservation
}

/** The response to a write that has had no effect, although Kafka would have appended it. */
const dropped = "dropped"

/** The legal outcomes of an event, Kafka's own first. Each is computed only when it is needed. */
export function* listOutcomes(
  model: PartitionModel,
  from: SettledPartition,
  observed: ObservedEvent,
): IterableIterator<SettledPartition> {
  const { leader } = observed.seen
  // The nodes that may win an election: the observed leader, or any node if the adapter does not show its leader.
  const favourites = model.nodes.filter((node) => leader === undefined || leader === node)
  for (const outcome of listDirectOutcomes(model, from, observed, favourites)) {
    yield outcome
    const { view } = outcome
    for (const node of favourites.filter((one) => one !== view.leader))
      if (view.leader === null) yield model.electPeriodically(outcome, node)
      else if (view.isr.includes(node)) yield model.moveLeader(outcome, node)
  }
}

/** The outcomes of the event itself, without a later change of the leader. `value` is the record that a write sends. */
function* listDirectOutcomes(
  model: PartitionModel,
  from: SettledPartition,
  { event, value, seen }: ObservedEvent,
  favourites: readonly number[],
): Iterable<SettledPartition> {
  if (event === undefined) return yield from
  const usual = model.apply(from, event, value)
  yield usual
  if (usual.view.leader !== from.view.leader)
    for (const favourite of favourites) yield model.apply(from, event, value, { favourite })
  // Kafka commits the records that wait for a larger ISR only at the next change. It is as safe to do so as soon as min ISR
  // is lowered.
  if (event.op === "setMinIsr") yield model.apply(from, event, value, { rule: "kafka.lowerMinIsr=atOnce" })
  if (!("node" in event) || seen.result === undefined) return yield* listEarlyShrinks(model, usual)
  // A write that times out need not have been stored, and a leader that has lost its controller may stop serving.
  const mayFail = toWriteResult(usual.response) === "unknown" || event.node !== from.view.leader
  const mayBeDropped = mayFail && seen.result !== "acknowledged"
  if (mayBeDropped) yield { ...from, response: dropped }
  for (const shrunk of listEarlyShrinks(model, from)) {
    yield model.apply(shrunk, event, value)
    if (mayBeDropped) yield { ...shrunk, response: dropped }
  }
}

/**
 * Kafka removes a follower that is cut off once it lacks a record. It is as safe to remove it before that, and in any
 * order. So this removes each subset of those followers (a bit of `mask` for each), and then the rest. Two changes give
 * every possible ELR.
 */
function* listEarlyShrinks(model: PartitionModel, from: SettledPartition): Iterable<SettledPartition> {
  const { leader, isr } = from.view
  const silent = isr.filter((node) => leader !== null && separatesBrokers(from.cut, leader, node))
  for (let mask = 2 ** silent.length - 1; mask > 0; mask -= 1) {
    const first = silent.filter((_, at) => (mask & (1 << at)) !== 0)
    const shrunk = model.removeFollowers(from, first)
    yield shrunk
    const rest = silent.filter((node) => shrunk.view.isr.includes(node))
    if (rest.length > 0) yield model.removeFollowers(shrunk, rest)
  }
}

/** The rule by which an observation differs from an outcome, in the order of the fields. Undefined if they agree. */
export function findViolatedRule(outcome: SettledPartition, seen: PartitionObservation): AdapterRule | undefined {
  return compareResult(outcome, seen) ?? compareLeader(outcome, seen) ?? compareReplication(outcome, seen)
}

/** How many of those comparisons succeed. */
export const countAgreements = (outcome: SettledPartition, seen: PartitionObservation): number =>
  [compareResult, compareLeader, compareReplication].filter((compare) => !compare(outcome, seen)).length

function compareResult({ response }: SettledPartition, { result }: PartitionObservation): AdapterRule | undefined {
  const expected = toWriteResult(response)
  if (result === undefined || result === expected) return undefined
  if (expected === "acknowledged") return "leader-accepts-writes"
  if (result === "unknown") return undefined
  if (result === "rejected") return "only-writes-are-committed"
  if (response === "NOT_ENOUGH_REPLICAS") return "writes-need-min-isr"
  return expected === "unknown" ? "acknowledgements-wait-for-the-isr" : "only-the-leader-accepts-writes"
}

function compareLeader({ view }: SettledPartition, { leader }: PartitionObservation): AdapterRule | undefined {
  if (leader === undefined || leader === view.leader) return undefined
  if (leader === null) return "partition-has-a-leader"
  return view.elr.length > 0 ? "eligible-replicas-lead-first" : "leader-is-in-sync"
}

/** Without a leader, nobody serves records, and even Kafka's releases differ in the ISR that they show. */
function compareReplication(
  outcome: SettledPartition,
  { isr, committed }: PartitionObservation,
): AdapterRule | undefined {
  const { view } = outcome
  if (view.leader === null) return undefined
  if (isr?.some((node) => !view.isr.includes(node))) return "isr-drops-failed-replicas"
  if (isr && !sameData(isr, view.isr)) return "isr-has-caught-up-replicas"
  if (committed === undefined) return undefined
  const expected = readCommitted(outcome)
  // `view.end` is the leader's response to ListOffsets. A new leader responds with the error OFFSET_NOT_AVAILABLE until its
  // high watermark is certain, and may show fewer records until then.
  const mayLag = typeof view.end !== "number"
  const agrees = mayLag ? startsWithValues(expected, committed) : sameData(expected, committed)
  return agrees ? undefined : "committed-is-what-the-isr-has"
}

/** Equal for outcomes that differ only in epochs and in the order of replicas, which no observation shows. */
export function getOutcomeKey({ situation, view }: SettledPartition): string {
  const state = situation.state as KraftCluster
  const replicas = Object.values(state.replicas).map((replica) => [
    replica?.log.map((entry) => entry?.value),
    replica?.highWatermark,
    replica?.leadership?.isr.toSorted(),
    replica?.leadership?.pending?.isr.toSorted(),
  ])
  const lastLeaders = Object.values(committedVersion(state).metadata.partitions).map(({ lastLeader }) => lastLeader)
  return JSON.stringify([view.leader, view.isr, view.elr, view.end, lastLeaders, replicas])
}
