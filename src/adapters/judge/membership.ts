// Who belongs to a cluster, by the requests that a run has made. A library cannot drop a node just by leaving it out of its status.
//
// Invariant: nothing here depends on when a library applies a change, or on whether it has refused one.

import type { NodeStatus } from "../protocol/node-types.ts"
import { RuleViolation } from "../protocol/rules.ts"
import { type NodeStep, toVoterChange } from "../protocol/steps.ts"
import { formatValues } from "../protocol/values.ts"

export class Membership {
  /** The first voters, and each node that a request has named as a new voter. */
  readonly #possibleVoters = new Set<number>()
  readonly #requestedLearners = new Set<number>()
  readonly #requestedRemovals = new Set<number>()
  /** The first voters, and the nodes whose addition is committed. */
  readonly #joined = new Set<number>()
  readonly #firstVoters: number[] = []
  readonly #checksVoters: boolean

  constructor(skipRules: readonly string[] = []) {
    this.#checksVoters = !skipRules.includes("voters-follow-requests")
  }

  addFirstVoter(id: number): void {
    this.#firstVoters.push(id)
    this.#possibleVoters.add(id)
    this.#joined.add(id)
  }

  seeRequest(step: NodeStep): void {
    const { add, remove } = toVoterChange(step)
    for (const id of add) this.#possibleVoters.add(id)
    for (const id of remove) this.#requestedRemovals.add(id)
    if (step.op === "addLearner") this.#requestedLearners.add(step.target ?? 0)
  }

  /**
   * Takes the status that a leader had when it got a write, which it has since acknowledged in the same epoch. Every
   * entry before that write is then committed, so the members in the status have joined.
   */
  seeCommit({ voters = [], learners = [] }: NodeStatus): void {
    for (const id of voters) this.#joined.add(id)
    // Only a requested learner counts. A library may also list a node as a learner while it catches up for `addVoter`, and
    // forget that node when the leader changes.
    for (const id of learners) if (this.#requestedLearners.has(id)) this.#joined.add(id)
  }

  /** The nodes that have surely joined, and that nobody has asked to remove. */
  listSureMembers(): readonly number[] {
    return [...this.#joined].filter((id) => !this.#requestedRemovals.has(id))
  }

  /** Throws a `RuleViolation`. A deposed leader may lack an added voter, so only the first ones are required. */
  checkLeader(leader: number, voters: readonly number[]): void {
    if (!this.#checksVoters || voters.length === 0) return
    const lost = this.#firstVoters.find((id) => !voters.includes(id) && !this.#requestedRemovals.has(id))
    const odd = lost ?? voters.find((id) => !this.#possibleVoters.has(id))
    if (odd === undefined) return
    const problem = `no request has ${lost === undefined ? "added" : "removed"}`
    const detail = `Leader ${leader} has the voters ${formatValues(voters)}, but ${problem} ${odd}.`
    throw new RuleViolation("voters-follow-requests", detail, problem)
  }
}
