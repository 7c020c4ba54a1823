// The liveness rules. Once the faults stop within a majority, it acknowledges a write, and each of its voters commits that write.
// Those voters then come to the leader's set of voters, the other requests succeed, and a leader stays.

import { formatNumber } from "../../../support/text.ts"
import type { NodeEvent } from "../../protocol/node-types.ts"
import { RuleViolation } from "../../protocol/rules.ts"
import { addCount } from "../../result/finished-run.ts"
import type { EventRecord, Simulation } from "../simulate/simulation.ts"
import { listFirstVoters } from "../simulate/voters.ts"
import { Progress } from "./progress.ts"
import { type Goal, hasAcknowledgement, Recovery } from "./recovery.ts"
import { newRequestGoal } from "./requests.ts"

/** In election timeouts. It is so long because a correct library can lose 30 random elections in a row. */
export const fullPatience = 100

/** What a skipped rule asks for may never come, so a recovery does not wait long for it. */
const skippedTimeoutsMax = 4

/** Throws the `RuleViolation` of the first rule that the nodes of the event do not meet in time. */
export async function recover(simulation: Simulation, event: NodeEvent, record: EventRecord): Promise<void> {
  const { patience = fullPatience } = simulation.limits
  const recovery = new Recovery(simulation, event, record, patience)
  const firstVoters = listFirstVoters(simulation)
  if (2 * firstVoters.filter((id) => recovery.group.includes(id)).length <= firstVoters.length)
    addCount(simulation.counts.seen, "recoveriesThatNeedChangedVoters")
  if (event.cut !== undefined) addCount(simulation.counts.seen, "recoveriesWithCutLinks")
  await recovery.releaseQueues()
  let needsProgress = true
  for (const op of event.finishes ?? []) {
    if (needsProgress && !(await reach(recovery, new Progress(recovery)))) return
    const goal = newRequestGoal(recovery, op)
    if (goal !== undefined && !(await reach(recovery, goal))) return
    // A cluster must also work with its new leader or members.
    needsProgress = goal !== undefined && op !== "read"
    if (needsProgress) recovery.forgetWrites()
  }
  // `count` is the number of election timeouts for which a leader must stay.
  if (needsProgress || event.count !== undefined) await reach(recovery, new Progress(recovery, event.count))
}

/**
 * Advances the recovery until the goal is met. Each goal gets the whole patience. Returns false if it is given up
 * without a violation.
 */
async function reach(recovery: Recovery, goal: Goal): Promise<boolean> {
  const { simulation, patience } = recovery
  const { electionTicks } = simulation.settings
  const { shouldStop, skipRules = [] } = simulation.limits
  const firstTick = recovery.ticks
  const deliveryCounts: number[] = []
  for (;;) {
    deliveryCounts.push(recovery.record.deliveries.length)
    await recovery.advance(goal)
    const open = goal.findOpenRule()
    if (open === undefined) return true
    const timeouts = (recovery.ticks - firstTick) / electionTicks
    const isSkipped = skipRules.includes(open.rule)
    if (shouldStop() || (isSkipped && timeouts >= skippedTimeoutsMax)) return false
    if (!open.isFinal && timeouts < patience) continue
    const fault = recovery.event.cut === undefined ? "a fault" : "a new fault"
    const violation = open.violation(`After ${formatNumber(recovery.ticks - firstTick)} ticks without ${fault}`)
    if (violation === undefined || isSkipped) return false
    // The timeline describes a stall by the messages that repeat in the second half of the wait.
    const [firstDelivery = 0] = deliveryCounts
    recovery.record.stall = { firstDelivery, middleDelivery: deliveryCounts[deliveryCounts.length >> 1] ?? 0 }
    if (!recovery.hasSlowClock || !(await worksWithEqualClocks(recovery))) throw violation
    const cause = `A write is acknowledged once the clock of node ${recovery.event.slowClock} is as fast as the others.`
    throw new RuleViolation(violation.rule, `${violation.message} ${cause}`, slowClockProblem)
  }
}

export const slowClockProblem = "A slow clock stalls the cluster."

/** Goes on after a stall, only to learn its cause. So the timeline does not show it. */
async function worksWithEqualClocks({ simulation, event: { id, op, node, peers, cut } }: Recovery): Promise<boolean> {
  const event = { id, op, node, peers, cut, idle: true }
  const record = simulation.beginEvent(event)
  try {
    await recover(simulation, event, record)
  } catch (error) {
    if (!(error instanceof RuleViolation)) throw error
  }
  simulation.records.pop()
  return hasAcknowledgement(record)
}
