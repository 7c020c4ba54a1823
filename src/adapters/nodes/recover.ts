// The liveness rules: once the faults stop within a majority, it acknowledges a write, and each of its voters commits that write.
// Those voters then come to the leader's set of voters.

import { formatNumber } from "../../support/text.ts"
import { addCount } from "../finished-run.ts"
import { RuleViolation } from "../rules.ts"
import { formatValues } from "../values.ts"
import { exchangeMessages } from "./perform.ts"
import type { ClientRequest, SimulatedNode, Simulation } from "./simulation.ts"
import { describeVoterDispute, hasOtherVoters, listFirstVoters } from "./voters.ts"

/** A correct library can lose 30 random elections in a row. */
const electionTimeoutsMax = 100

/** Nodes that flood each other make each tick slow. They get fewer timeouts, once they have used so many steps for each tick of one. */
const floodStepsPerTick = 10_000

/** A change of the voters may be under way, but not for so many election timeouts at a node that keeps committing. */
const disagreementTimeoutsMax = 10

/** A voter that has caught up, and has other voters than the leader. */
interface Disagreement {
  /** The node, its voters, and those of the leader. */
  readonly key: string
  readonly sinceTick: number
  readonly earlierWrites: number
}

export async function recover(simulation: Simulation, group: readonly number[]): Promise<void> {
  const { electionTicks } = simulation.timing
  const firstVoters = listFirstVoters(simulation)
  if (2 * firstVoters.filter((id) => group.includes(id)).length <= firstVoters.length)
    addCount(simulation.counts.seen, "recoveriesThatNeedChangedVoters")
  const stepsMax = simulation.stepCount + floodStepsPerTick * electionTicks
  const writes: ClientRequest[] = []
  const findLeader = (): SimulatedNode | undefined => simulation.listLeaders().find(({ id }) => group.includes(id))
  let voters = group
  let behind: SimulatedNode | undefined
  let disagreement: Disagreement | undefined
  let lastWriteAt = Number.NEGATIVE_INFINITY
  let ticks = 0
  for (; ticks < electionTimeoutsMax * electionTicks && simulation.stepCount < stepsMax; ticks += 1) {
    await simulation.tick(group)
    await exchangeMessages(simulation, group)
    const leader = findLeader()
    // The client tries again, because a write can be lost with its leader, and some followers learn of a commit only with the next one.
    if (leader && ticks - lastWriteAt >= (writes.length * electionTicks) / 2) {
      lastWriteAt = ticks
      writes.push(await simulation.request("write", leader.id))
      await exchangeMessages(simulation, group)
    }
    const due = writes.find(({ result }) => result === "acknowledged")
    if (due === undefined) continue
    voters = group.filter((id) => (leader?.status.voters ?? voters).includes(id))
    behind = voters.map((id) => simulation.node(id)).find(({ status }) => !status.committed.includes(due.id))
    if (behind !== undefined) continue
    const expected = leader?.status.voters ?? []
    const odd = simulation.nodes.find(
      ({ id, status }) => voters.includes(id) && expected.includes(id) && hasOtherVoters(status, expected),
    )
    if (leader === undefined || odd === undefined) return
    const key = `${odd.id} ${odd.status.voters} ${leader.id} ${expected}`
    if (disagreement?.key !== key) disagreement = { key, sinceTick: ticks, earlierWrites: writes.length }
    const keepsCommitting = writes.slice(disagreement.earlierWrites).some(({ id }) => odd.status.committed.includes(id))
    if (keepsCommitting && ticks - disagreement.sinceTick >= disagreementTimeoutsMax * electionTicks)
      throw newVotersViolation(odd, leader)
  }
  if (behind === undefined && disagreement !== undefined) return
  const waited = `After ${formatNumber(ticks)} ticks without a fault`
  if (behind === undefined) {
    const outcome =
      writes.length === 0 ? "there is no leader" : `none of ${writes.length} writes to a leader is acknowledged`
    const dispute = describeVoterDispute(simulation, group)
    // A former leader may get some writes before it steps down, so only the end tells one stall from another.
    const problem = `${findLeader() ? "A" : "No"} leader is left.${dispute}`
    throw new RuleViolation("majority-acknowledges-writes", `${waited}, ${outcome}.${dispute}`, problem)
  }
  throw new RuleViolation(
    "every-node-catches-up",
    `${waited}, node ${behind.id} has committed ${formatValues(behind.status.committed)}, but ${formatValues(simulation.history.acknowledged)} is acknowledged.`,
  )
}

function newVotersViolation({ id, status }: SimulatedNode, leader: SimulatedNode): RuleViolation {
  const format = (voters: readonly number[] = []): string =>
    voters.length === 0 ? "no voters" : `the voters ${formatValues(voters.toSorted((a, b) => a - b))}`
  return new RuleViolation(
    "voters-agree",
    `Node ${id} commits new writes, but still has ${format(status.voters)}. Its leader ${leader.id} has ${format(leader.status.voters)}.`,
  )
}
