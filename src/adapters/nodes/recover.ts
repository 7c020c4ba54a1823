// The liveness rules. Once the faults stop within a majority, it acknowledges a write, and each of its voters commits that write.
// Those voters then come to the leader's set of voters, and a leader stays.

import { formatCount, formatNumber } from "../../support/text.ts"
import { addCount } from "../finished-run.ts"
import { type AdapterRule, RuleViolation } from "../rules.ts"
import { formatValues } from "../values.ts"
import { listGroup } from "./events.ts"
import { exchangeMessages } from "./perform.ts"
import type { ClientRequest, SimulatedNode, Simulation } from "./simulation.ts"
import type { NodeEvent } from "./types.ts"
import { describeVoterDispute, hasOtherVoters, listFirstVoters } from "./voters.ts"

/** A correct library can lose 30 random elections in a row. */
const electionTimeoutsMax = 100

/** What a skipped rule asks for may never come, so a recovery does not wait long for it. */
const skippedTimeoutsMax = 4

/** Nodes that flood each other make each tick slow. They get fewer timeouts, once they have used so many steps for each tick of one. */
const floodStepsPerTick = 10_000

/** A change of the voters may be under way, but not for so many election timeouts at a node that keeps committing. */
const disagreementTimeoutsMax = 10

/** How long a cluster that has met the other rules may go on changing its leader. */
const stayTimeoutsMax = 50

/** The first rule that a cluster does not meet yet. */
interface OpenRule {
  readonly rule: AdapterRule
  /** Set where waiting longer would not help. */
  readonly isFinal?: boolean
  /** Undefined if the rule allows this state for any time. */
  violation(waited: string): RuleViolation | undefined
}

/** Throws the `RuleViolation` of the first rule that the nodes of the event do not meet in time. */
export async function recover(simulation: Simulation, event: NodeEvent): Promise<void> {
  const { electionTicks } = simulation.timing
  const { shouldStop, skipRules = [] } = simulation.limits
  const stepsMax = simulation.stepCount + floodStepsPerTick * electionTicks
  const recovery = new Recovery(simulation, event)
  let open: OpenRule | undefined
  do {
    await recovery.advance()
    open = recovery.findOpenRule()
    if (open === undefined || shouldStop()) return
    if (skipRules.includes(open.rule) && recovery.ticks >= skippedTimeoutsMax * electionTicks) return
  } while (!open.isFinal && recovery.ticks < electionTimeoutsMax * electionTicks && simulation.stepCount < stepsMax)
  const violation = open.violation(`After ${formatNumber(recovery.ticks)} ticks without a fault`)
  if (violation !== undefined && !skipRules.includes(open.rule)) throw violation
}

class Recovery {
  ticks = 0
  readonly #simulation: Simulation
  readonly #event: NodeEvent
  readonly #group: readonly number[]
  readonly #writes: ClientRequest[] = []
  #lastWriteAt = Number.NEGATIVE_INFINITY
  /** Those of the group that the last leader counted as voters. */
  #voters: readonly number[]
  /** A voter that has caught up and has other voters than the leader: both nodes and their voters, and since when. */
  #disagreement: { readonly key: string; readonly sinceTick: number; readonly earlierWrites: number } | undefined
  /** The leader that has stayed since all else was met. */
  #reign: { readonly key: string; readonly sinceTick: number } | undefined
  #firstReignAt: number | undefined

  constructor(simulation: Simulation, event: NodeEvent) {
    this.#simulation = simulation
    this.#event = event
    this.#group = listGroup(simulation, event)
    this.#voters = this.#group
    const firstVoters = listFirstVoters(simulation)
    if (2 * firstVoters.filter((id) => this.#group.includes(id)).length <= firstVoters.length)
      addCount(simulation.counts.seen, "recoveriesThatNeedChangedVoters")
  }

  /** One tick, with a write if one is due. */
  async advance(): Promise<void> {
    const simulation = this.#simulation
    // A removed node may disturb a leader, which plain Raft allows. So it stops while the leader has to stay.
    const running =
      this.#reign === undefined ? this.#group : [...new Set([...this.#voters, this.#findLeader()?.id ?? []].flat())]
    await simulation.tick(running)
    await exchangeMessages(simulation, running)
    const leader = this.#findLeader()
    const pause = (this.#writes.length * simulation.timing.electionTicks) / 2
    if (leader && this.ticks - this.#lastWriteAt >= pause && this.#needsWrite(leader)) {
      this.#lastWriteAt = this.ticks
      this.#writes.push(await simulation.request("write", leader.id))
      await exchangeMessages(simulation, running)
    }
    this.ticks += 1
  }

  /** A write can be lost with its leader, and a new leader may learn what is committed only from a write of its own. */
  #needsWrite({ status }: SimulatedNode): boolean {
    if (this.#reign !== undefined) return false
    if (!this.#event.idle || this.#simulation.timing.commitsWithNextWrite || this.#disagreement) return true
    return !this.#writes.some((write) => write.result === "acknowledged" && write.status.epoch === status.epoch)
  }

  #findLeader(): SimulatedNode | undefined {
    return this.#simulation.listLeaders().find(({ id }) => this.#group.includes(id))
  }

  findOpenRule(): OpenRule | undefined {
    const leader = this.#findLeader()
    const due = this.#writes.find(({ result }) => result === "acknowledged")
    if (due === undefined) return this.#awaitAcknowledgement()
    this.#voters = this.#group.filter((id) => (leader?.status.voters ?? this.#voters).includes(id))
    const working = this.#voters.map((id) => this.#simulation.node(id)).filter(({ status }) => !status.recovering)
    const behind = working.find(({ status }) => !status.committed.includes(due.id))
    const open = behind ? this.#awaitCatchUp(behind) : leader && this.#awaitVoters(leader, working)
    if (open === undefined) return this.#awaitStay(leader)
    this.#reign = undefined
    return open
  }

  #awaitAcknowledgement(): OpenRule {
    const rule = "majority-acknowledges-writes"
    const violation = (waited: string): RuleViolation => {
      const { length } = this.#writes
      const outcome = length === 0 ? "there is no leader" : `none of ${length} writes to a leader is acknowledged`
      const dispute = describeVoterDispute(this.#simulation, this.#group)
      // A former leader may get some writes before it steps down, so only the end tells one stall from another.
      const problem = `${this.#findLeader() ? "A" : "No"} leader is left.${dispute}`
      return new RuleViolation(rule, `${waited}, ${outcome}.${dispute}`, problem)
    }
    return { rule, violation }
  }

  #awaitCatchUp({ id, status }: SimulatedNode): OpenRule {
    const rule = "every-node-catches-up"
    const violation = (waited: string): RuleViolation =>
      new RuleViolation(
        rule,
        `${waited}, node ${id} has committed ${formatValues(status.committed)}, but ${formatValues(this.#simulation.history.acknowledged)} is acknowledged.`,
      )
    return { rule, violation }
  }

  #awaitVoters(leader: SimulatedNode, working: readonly SimulatedNode[]): OpenRule | undefined {
    const expected = leader.status.voters ?? []
    const odd = working.find(({ id, status }) => expected.includes(id) && hasOtherVoters(status, expected))
    if (odd === undefined) return undefined
    const key = `${odd.id} ${odd.status.voters} ${leader.id} ${expected}`
    if (this.#disagreement?.key !== key)
      this.#disagreement = { key, sinceTick: this.ticks, earlierWrites: this.#writes.length }
    const { sinceTick, earlierWrites } = this.#disagreement
    const keepsCommitting = this.#writes.slice(earlierWrites).some(({ id }) => odd.status.committed.includes(id))
    const isFinal =
      keepsCommitting && this.ticks - sinceTick >= disagreementTimeoutsMax * this.#simulation.timing.electionTicks
    return { rule: "voters-agree", isFinal, violation: () => (isFinal ? newVotersViolation(odd, leader) : undefined) }
  }

  #awaitStay(leader: SimulatedNode | undefined): OpenRule | undefined {
    const { count } = this.#event
    const rule = "leader-stays"
    if (count === undefined || !this.#event.idle || this.#simulation.limits.skipRules?.includes(rule)) return undefined
    const key = leader && `${leader.id} ${leader.status.epoch}`
    if (key !== this.#reign?.key) this.#reign = key === undefined ? undefined : { key, sinceTick: this.ticks }
    this.#firstReignAt ??= this.ticks
    const { electionTicks } = this.#simulation.timing
    const stayed = this.ticks - (this.#reign?.sinceTick ?? this.ticks)
    if (stayed >= count * electionTicks) return undefined
    const timeouts = formatCount(count, "election timeout")
    const isFinal = this.ticks - this.#firstReignAt >= (count + stayTimeoutsMax) * electionTicks
    const violation = (waited: string): RuleViolation | undefined =>
      isFinal
        ? new RuleViolation(rule, `${waited}, no leader has stayed for ${timeouts} without a write.`, "")
        : undefined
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
