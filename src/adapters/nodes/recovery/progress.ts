// What each recovery asks for: a write is acknowledged, the members commit it and agree on the voters, and perhaps a leader stays.

import { formatCount } from "../../../support/text.ts"
import { RuleViolation } from "../../protocol/rules.ts"
import { formatValues } from "../../protocol/values.ts"
import type { SimulatedNode } from "../simulate/simulation.ts"
import { describeVoterDispute, hasOtherVoters } from "../simulate/voters.ts"
import type { Goal, OpenRule, Recovery } from "./recovery.ts"

/** A change of the voters may be under way, but not for so many election timeouts at a node that keeps committing. */
const disagreementTimeoutsMax = 10

/** Libraries check their quorum once in one or two election timeouts. */
const stepDownTimeoutsMax = 10

/**
 * The goal of a recovery that the cluster works again. After each tick, `findOpenRule` returns the first liveness rule
 * that is not met yet, or undefined once all are. An open rule becomes a violation when the patience ends, or at once
 * if it `isFinal`. Its `violation` returns undefined where the state is legal however long it lasts.
 */
export class Progress implements Goal {
  readonly #recovery: Recovery
  readonly #electionTicks: number
  /** For how many election timeouts a leader has to stay. */
  readonly #stay: number | undefined
  /** The voters in the last status of a leader. */
  #voters: readonly number[] | undefined
  /** A voter that has caught up and has other voters than the leader: both nodes and their voters, and since when. */
  #disagreement: { readonly key: string; readonly sinceTick: number; readonly earlierWrites: number } | undefined
  /** The present leader with its epoch, and the tick since which it has stayed. It is set only while all other rules are met. */
  #reign: { readonly key: string; readonly sinceTick: number } | undefined
  #firstReignAt: number | undefined

  constructor(recovery: Recovery, stay?: number) {
    const { settings, limits } = recovery.simulation
    this.#recovery = recovery
    this.#electionTicks = settings.electionTicks
    this.#stay = recovery.event.idle && !limits.skipRules?.includes("leader-stays") ? stay : undefined
  }

  /**
   * Whether a node gets no more steps. While a leader has to stay, non-voters stop, because Raft lets a removed node
   * disturb it.
   */
  stops(id: number): boolean {
    return this.#reign !== undefined && this.#voters?.includes(id) === false && id !== this.#recovery.findLeader()?.id
  }

  /**
   * Whether the client writes now. Undefined leaves that to the recovery. It writes while a voter disagrees about the
   * voters, to show that this voter keeps committing. While a leader has to stay, it writes only where links are cut,
   * until that leader has acknowledged a write, because pre-vote may refuse a candidate only if its log is behind.
   */
  wantsWrites(): boolean | undefined {
    const recovery = this.#recovery
    if (this.#reign === undefined) return this.#disagreement === undefined ? undefined : true
    const leader = recovery.findLeader()
    return recovery.event.cut !== undefined && leader !== undefined && !recovery.hasAcknowledgedIn(leader)
  }

  findOpenRule(): OpenRule | undefined {
    const recovery = this.#recovery
    const leader = recovery.findLeader()
    const due = recovery.writes.find(({ result }) => result === "acknowledged")
    if (due === undefined) return this.#awaitAcknowledgement()
    this.#voters = leader?.status.voters ?? this.#voters
    const voters = recovery.listConnected(this.#voters ?? recovery.group, leader)
    const members = [...(leader?.status.learners ?? []), ...recovery.simulation.membership.listSureMembers()]
    const others = recovery.listConnected(members, leader).filter((node) => !voters.includes(node))
    const behind = [...voters, ...others].find(({ status }) => status.recovering || !status.committed.includes(due.id))
    const open = behind
      ? this.#awaitCatchUp(behind, leader)
      : ((leader && this.#awaitVoters(leader, voters)) ?? this.#awaitStepDown())
    if (open === undefined) return this.#awaitStay(leader)
    this.#reign = undefined
    return open
  }

  #awaitAcknowledgement(): OpenRule {
    const rule = "majority-acknowledges-writes"
    const violation = (waited: string): RuleViolation => {
      const { writes, simulation, group } = this.#recovery
      const outcome =
        writes.length === 0 ? "there is no leader" : `none of ${writes.length} writes to a leader is acknowledged`
      const dispute = describeVoterDispute(simulation, group, this.#recovery.findLeader())
      // The symptom says only whether a leader is left in the end. The number of writes would not tell one stall from
      // another, because a former leader may get some writes before it steps down.
      const problem = `${this.#recovery.findLeader() ? "A" : "No"} leader is left.${dispute}`
      return new RuleViolation(rule, `${waited}, ${outcome}.${dispute}`, problem)
    }
    return { rule, violation }
  }

  #awaitCatchUp({ id, status }: SimulatedNode, leader: SimulatedNode | undefined): OpenRule {
    const rule = "every-node-catches-up"
    const violation = (waited: string): RuleViolation => {
      if (status.recovering)
        return new RuleViolation(rule, `${waited}, node ${id} is still recovering.`, "A node keeps recovering.")
      const isLearner = leader?.status.learners?.includes(id) === true
      if (!isLearner && leader?.status.voters?.includes(id) === false) {
        const detail = `${waited}, node ${id} is behind. Leader ${leader.id} does not list it, but no request has removed it.`
        return new RuleViolation(rule, detail, "A member is dropped.")
      }
      const { acknowledged, committed } = this.#recovery.simulation.history
      const place = (value: number): number => (committed.includes(value) ? committed.indexOf(value) : committed.length)
      const inOrder = formatValues(acknowledged.toSorted((a, b) => place(a) - place(b)))
      const shown = `${isLearner ? "learner" : "node"} ${id} has committed ${formatValues(status.committed)}`
      const problem = `${isLearner ? "A learner" : "A voter"} is behind.`
      return new RuleViolation(rule, `${waited}, ${shown}, but ${inOrder} is acknowledged.`, problem)
    }
    return { rule, violation }
  }

  #awaitVoters(leader: SimulatedNode, working: readonly SimulatedNode[]): OpenRule | undefined {
    const { ticks, writes } = this.#recovery
    const expected = leader.status.voters ?? []
    const odd = working.find(({ id, status }) => expected.includes(id) && hasOtherVoters(status, expected))
    if (odd === undefined) return undefined
    const key = `${odd.id} ${odd.status.voters} ${leader.id} ${expected}`
    if (this.#disagreement?.key !== key) this.#disagreement = { key, sinceTick: ticks, earlierWrites: writes.length }
    const { sinceTick, earlierWrites } = this.#disagreement
    const keepsCommitting = writes.slice(earlierWrites).some(({ id }) => odd.status.committed.includes(id))
    const isFinal = keepsCommitting && ticks - sinceTick >= disagreementTimeoutsMax * this.#electionTicks
    return { rule: "voters-agree", isFinal, violation: () => (isFinal ? newVotersViolation(odd, leader) : undefined) }
  }

  #awaitStepDown(): OpenRule | undefined {
    const rule = "isolated-leader-steps-down"
    const { partition, ticks, simulation } = this.#recovery
    const isolated = partition.findIsolatedLeader()
    if (isolated === undefined || simulation.limits.skipRules?.includes(rule)) return undefined
    const violation = (waited: string): RuleViolation =>
      new RuleViolation(rule, `${waited}, node ${isolated.id} still leads, although it hears from no majority.`)
    return { rule, isFinal: ticks >= stepDownTimeoutsMax * this.#electionTicks, violation }
  }

  /** A cluster that has met the other rules may go on changing its leader for half of the recovery's time. */
  #awaitStay(leader: SimulatedNode | undefined): OpenRule | undefined {
    const rule = "leader-stays"
    const { ticks, patience, event } = this.#recovery
    if (this.#stay === undefined) return undefined
    const key = leader && `${leader.id} ${leader.status.epoch}`
    if (key !== this.#reign?.key) this.#reign = key === undefined ? undefined : { key, sinceTick: ticks }
    this.#firstReignAt ??= ticks
    if (ticks - (this.#reign?.sinceTick ?? ticks) >= this.#stay * this.#electionTicks) return undefined
    const time = `${formatCount(this.#stay, "election timeout")}${event.cut === undefined ? " without a write" : ""}`
    const isFinal = ticks - this.#firstReignAt >= (this.#stay + patience / 2) * this.#electionTicks
    // The last argument is the text of the symptom. It is empty, so all violations of this rule have the same symptom.
    const violation = (waited: string): RuleViolation | undefined =>
      isFinal ? new RuleViolation(rule, `${waited}, no leader has stayed for ${time}.`, "") : undefined
    return { rule, isFinal, violation }
  }
}

function newVotersViolation({ id, status }: SimulatedNode, leader: SimulatedNode): RuleViolation {
  const format = (voters: readonly number[] = []): string =>
    voters.length === 0 ? "no voters" : `the voters ${formatValues(voters.toSorted((a, b) => a - b))}`
  return new RuleViolation(
    "voters-agree",
    `Node ${id} commits new writes, but still has ${format(status.voters)}. Its leader ${leader.id} has ${format(leader.status.voters)}.`,
  )
}
