// The safety rules of a replicated log, for both kinds of adapters. They use only what nodes and clients show, and nothing of any protocol.
//
// Invariants: the caller reports things in the order in which they happened. Values are unique, so the committed log is the only order
// that a linearization can have, and no search is needed. Each method throws a `RuleViolation`, unless its rule is skipped.

import { invariant } from "../../support/errors.ts"
import { type AdapterRule, RuleViolation } from "../protocol/rules.ts"
import type { WriteResult } from "../protocol/types.ts"
import { formatValues, startsWithValues } from "../protocol/values.ts"

/** What had finished when a request began. */
export interface RequestStart {
  readonly acknowledgedCount: number
  readonly longestRead: readonly number[]
}

interface WriteRecord extends RequestStart {
  result?: WriteResult
  mayRepeat?: boolean
}

export class QuorumHistory {
  /** The longest log that a node has shown. */
  committed: readonly number[] = []
  /** In the order of their acknowledgements. */
  readonly acknowledged: number[] = []
  #longestRead: readonly number[] = []
  readonly #writes = new Map<number, WriteRecord>()
  readonly #leaderOfEpoch = new Map<number, number>()
  readonly #skipRules: readonly string[]

  constructor(skipRules: readonly string[] = []) {
    this.#skipRules = skipRules
  }

  hasLed(node: number, epoch: number): boolean {
    return this.#leaderOfEpoch.get(epoch) === node
  }

  seeLeader(node: number, epoch: number): void {
    const first = this.#leaderOfEpoch.get(epoch) ?? node
    this.#leaderOfEpoch.set(epoch, node)
    if (first !== node) this.#violate("one-leader-per-epoch", `Nodes ${first} and ${node} both lead in epoch ${epoch}.`)
  }

  /** A node may lag. After a restart, even a leader may learn what is committed only from its next write. */
  seeCommitted(node: number, log: readonly number[]): void {
    if (startsWithValues(this.committed, log)) return
    const shown = `Node ${node} has committed ${formatValues(log)}`
    const invalid = this.#explainInvalidValue(log)
    if (invalid) this.#violate("only-writes-are-committed", `${shown}, but ${invalid}.`)
    const overtaken = this.#explainOvertaking(log)
    if (overtaken) this.#violate("acknowledged-writes-survive", `${shown}, but ${overtaken}.`)
    if (!startsWithValues(log, this.committed))
      this.#violate("committed-logs-agree", `${shown}, but ${formatValues(this.committed)} was committed before.`)
    this.committed = log
    if (!agree(log, this.#longestRead))
      this.#violate("reads-are-linearizable", `${shown}, but a read has returned ${formatValues(this.#longestRead)}.`)
  }

  /** For two statuses of a node, with no restart between them. */
  seeGrowth(node: number, before: readonly number[], log: readonly number[]): void {
    if (log.length < before.length)
      this.#violate("commits-only-grow", `Node ${node} goes back from ${formatValues(before)} to ${formatValues(log)}.`)
  }

  /** What has finished so far. A write takes the same note when it begins. */
  beginRead(): RequestStart {
    return { acknowledgedCount: this.acknowledged.length, longestRead: this.#longestRead }
  }

  endRead(start: RequestStart, node: number, values: readonly number[]): void {
    const problem = this.#explainWrongRead(start, values)
    if (problem)
      this.#violate("reads-are-linearizable", `A read at node ${node} returns ${formatValues(values)}, but ${problem}.`)
    if (values.length > this.#longestRead.length) this.#longestRead = values
  }

  beginWrite(value: number): void {
    invariant(!this.#writes.has(value), "two writes have the same value")
    this.#writes.set(value, this.beginRead())
  }

  /** The network has repeated a message that may forward this write. Each copy is then a request of its own. */
  allowRepeat(value: number): void {
    const write = this.#writes.get(value)
    if (write) write.mayRepeat = true
  }

  endWrite(value: number, result: WriteResult): void {
    const write = this.#writes.get(value)
    invariant(write && write.result === undefined, "a write has ended that was not under way")
    write.result = result
    if (result === "acknowledged") this.acknowledged.push(value)
    if (result === "rejected" && !write.mayRepeat && this.committed.includes(value))
      this.#violate("only-writes-are-committed", `Write ${value} is rejected, but it is committed.`)
  }

  #violate(rule: AdapterRule, detail: string): void {
    if (!this.#skipRules.includes(rule)) throw new RuleViolation(rule, detail)
  }

  #explainInvalidValue(log: readonly number[]): string | undefined {
    const earlier = new Set<number>()
    for (const value of log) {
      const write = this.#writes.get(value)
      if (write === undefined) return `nobody wrote ${value}`
      if (write.mayRepeat) continue
      if (write.result === "rejected") return `write ${value} was rejected`
      if (earlier.has(value)) return `${value} was written only once`
      earlier.add(value)
    }
    return undefined
  }

  /** Finds a write in the log that is not preceded by every write which was acknowledged before it began. */
  #explainOvertaking(log: readonly number[]): string | undefined {
    const earlier = new Set<number | undefined>()
    let presentCount = 0
    for (const value of log) {
      while (earlier.has(this.acknowledged[presentCount])) presentCount += 1
      if (presentCount < (this.#writes.get(value)?.acknowledgedCount ?? 0))
        return `write ${this.acknowledged[presentCount]} was acknowledged before write ${value} began`
      earlier.add(value)
    }
    return undefined
  }

  #explainWrongRead({ acknowledgedCount, longestRead }: RequestStart, values: readonly number[]): string | undefined {
    const missed = this.acknowledged.slice(0, acknowledgedCount).find((value) => !values.includes(value))
    if (missed !== undefined) return `write ${missed} was acknowledged before it began`
    if (!startsWithValues(values, longestRead)) return `an earlier read returned ${formatValues(longestRead)}`
    if (!agree(values, this.#longestRead)) return `another read returned ${formatValues(this.#longestRead)}`
    if (!agree(values, this.committed)) return `${formatValues(this.committed)} is committed`
    return this.#explainInvalidValue(values) ?? this.#explainOvertaking(values)
  }
}

const agree = (a: readonly number[], b: readonly number[]): boolean => startsWithValues(a, b) || startsWithValues(b, a)
