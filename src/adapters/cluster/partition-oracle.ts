// Compares an implementation of a Kafka partition with the model, event by event.
//
// The model may allow several outcomes of an event, for example because either of two replicas may become the leader.
// The implementation is right as long as at least one of them agrees with all that it has shown.

import { invariant } from "../../support/errors.ts"
import { formatNumber } from "../../support/text.ts"
import type { AdapterRule } from "../protocol/rules.ts"
import type { ComparisonRow, ImplementationRun, WriteResult } from "../protocol/types.ts"
import { formatValues } from "../protocol/values.ts"
import type { AdapterCalls } from "./calls.ts"
import {
  describeAdapterEvent,
  isCutEvent,
  listEventNodes,
  noActiveFaults,
  type ResolvedEvent,
  updateFaults,
  whyEventImpossible,
} from "./events.ts"
import { type SubjectOracle, TooManyOutcomes } from "./oracle.ts"
import {
  getPartitionModel,
  type PartitionModel,
  readCommitted,
  referenceDefaults,
  type SettledPartition,
  toWriteResult,
} from "./partition-model.ts"
import {
  countAgreements,
  findViolatedRule,
  getOutcomeKey,
  listOutcomes,
  type ObservedEvent,
  type PartitionObservation,
} from "./partition-outcomes.ts"

/** Each unobserved choice multiplies the model's states. This many for one event take about a minute. */
const outcomesMax = 1000

/** An event that the model has followed, and the alternatives that it has not tried yet. */
interface FollowedEvent {
  readonly observed: ObservedEvent
  /** The keys of the fitting outcomes that were tried already. */
  readonly visited: Set<string>
  untried: Iterator<SettledPartition>
  outcome?: SettledPartition
}

/**
 * Follows an implementation with the model of a Kafka partition. A choice can stay hidden for several events, as the fate of a
 * timed-out write does. So the model backtracks, and there is a difference only if no sequence of legal outcomes fits.
 */
export class PartitionOracle implements SubjectOracle {
  readonly #model: PartitionModel
  readonly #calls: AdapterCalls
  #followed: FollowedEvent[] = []
  #current: SettledPartition
  #faults = noActiveFaults
  #minIsr: number
  #writeCount = 0

  constructor(run: ImplementationRun, calls: AdapterCalls) {
    this.#model = getPartitionModel(run)
    this.#calls = calls
    this.#current = this.#model.initial
    this.#minIsr = run.minInsyncReplicas ?? referenceDefaults.minInsyncReplicas
  }

  get timeline(): readonly ComparisonRow[] {
    return this.#followed.map(toRow)
  }

  get leader(): number | null {
    return this.#current.view.leader
  }

  start(): Promise<AdapterRule | undefined> {
    return this.#compare(undefined, undefined)
  }

  /**
   * Leaves out the events whose outcome a race between timers would decide. It also keeps min ISR within the number of
   * replicas, because Kafka would silently limit it.
   */
  allows(event: ResolvedEvent): boolean {
    const { down, cutOff } = this.#faults
    const { view } = this.#current
    const runningCount = this.#model.nodes.length - down.length
    if (whyEventImpossible(this.#faults, event) !== undefined) return false
    if (event.op === "write" || event.op === "writeAcks1" || event.op === "heal") return true
    if (cutOff.length > 0) return false
    if (event.op === "restart") return true
    if (runningCount === 0 || listEventNodes(event).some((node) => down.includes(node))) return false
    if (event.op === "reassign") return down.length === 0 && view.leader !== null && event.nodes.length >= this.#minIsr
    if (event.op === "setMinIsr") return event.count <= view.replicas.length && event.count !== this.#minIsr
    return !isCutEvent(event) || (runningCount > 1 && listEventNodes(event).length === 1)
  }

  async perform(event: ResolvedEvent): Promise<AdapterRule | undefined> {
    if (event.op.startsWith("write")) this.#writeCount += 1
    if (event.op === "setMinIsr") this.#minIsr = event.count
    this.#faults = updateFaults(this.#faults, event)
    const [result] = await this.#calls.perform(event, this.#writeCount)
    return this.#compare(event, result)
  }

  async #compare(event: ResolvedEvent | undefined, result: WriteResult | undefined): Promise<AdapterRule | undefined> {
    const calls = this.#calls
    const leader = await this.#awaitLeader(event, result)
    const replication = leader !== null && { isr: await calls.readIsr(), committed: await calls.readCommitted() }
    const observed = { event, value: this.#writeCount, seen: { result, leader, ...replication } }
    // A copy for the timeline, because a search that fails overwrites the outcomes of earlier events.
    const path = this.#followed.map((one) => ({ ...one }))
    this.#followed.push({ observed, visited: new Set(), untried: listOutcomes(this.#model, this.#current, observed) })
    const outcome = this.#findNext(this.#followed.length - 1)
    if (outcome !== undefined) {
      this.#current = outcome
      return undefined
    }
    // No sequence of outcomes fits. The outcome that agrees most with the observation names the violated rule.
    const closest = [...listOutcomes(this.#model, this.#current, observed)].reduce((best, one) =>
      countAgreements(one, observed.seen) > countAgreements(best, observed.seen) ? one : best,
    )
    this.#followed = [...path, { observed, outcome: closest, visited: new Set(), untried: [].values() }]
    return findViolatedRule(closest, observed.seen)
  }

  /** Settles again if there is no leader, although the model has one in every outcome. */
  async #awaitLeader(
    event: ResolvedEvent | undefined,
    result: WriteResult | undefined,
  ): Promise<number | null | undefined> {
    const calls = this.#calls
    const leader = await calls.readLeader()
    if (leader !== null) return leader
    const observed = { event, value: this.#writeCount, seen: { result, leader } }
    for (const { view } of listOutcomes(this.#model, this.#current, observed)) if (view.leader === null) return null
    await calls.settleUntil(async () => (await calls.readLeader()) !== null)
    return calls.readLeader()
  }

  /**
   * The next outcome of the event at `index` that fits all observations up to it. When its alternatives are used up, the
   * event before it moves on to its own next outcome, and this event starts again from there.
   */
  #findNext(index: number): SettledPartition | undefined {
    const followed = this.#followed[index]
    if (followed === undefined) return undefined
    const { observed, visited } = followed
    while (visited.size < outcomesMax) {
      const { done, value: outcome } = followed.untried.next()
      if (done) {
        const before = this.#findNext(index - 1)
        if (before === undefined) return undefined
        followed.untried = listOutcomes(this.#model, before, observed)
      } else if (!findViolatedRule(outcome, observed.seen) && !visited.has(getOutcomeKey(outcome))) {
        visited.add(getOutcomeKey(outcome))
        followed.outcome = outcome
        return outcome
      }
    }
    throw new TooManyOutcomes(
      `an event had over ${formatNumber(outcomesMax)} legal outcomes. Add observations, or lower the depth`,
    )
  }
}

function toRow({ observed, outcome }: Pick<FollowedEvent, "observed" | "outcome">): ComparisonRow {
  invariant(outcome, "an event of the timeline has no outcome")
  const { event, value, seen } = observed
  const { leader, isr, elr } = outcome.view
  const replication = leader !== null && { isr, committed: readCommitted(outcome) }
  const model = formatSide({ result: seen.result && toWriteResult(outcome.response), leader, ...replication })
  return {
    event: event ? describeAdapterEvent(event, value) : "start",
    implementation: formatSide(seen),
    model: elr.length > 0 ? `${model}, ELR [${elr}]` : model,
  }
}

function formatSide({ result, leader, isr, committed }: PartitionObservation): string {
  const parts = [
    result,
    leader === null ? "no leader" : leader && `leader ${leader}`,
    isr && `ISR [${isr}]`,
    committed && `committed ${formatValues(committed)}`,
  ]
  return parts.filter(Boolean).join(", ")
}
