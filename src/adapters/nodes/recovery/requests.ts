// The requests that a recovery finishes after its write: reads, a transfer of the leadership, and changes of the members.
//
// Invariant: a library may refuse or ignore any one request. The client retries at longer and longer intervals, and one success is enough.

import { formatCount } from "../../../support/text.ts"
import type { NodeEvent, NodeStatus } from "../../protocol/node-types.ts"
import { type AdapterRule, RuleViolation } from "../../protocol/rules.ts"
import { toVoterChange } from "../../protocol/steps.ts"
import { addCount } from "../../result/finished-run.ts"
import { listMemberRequests, type MemberRequest, toMemberStep } from "../simulate/members.ts"
import { describeRequest } from "../simulate/request-text.ts"
import type { ClientRequest, SimulatedNode } from "../simulate/simulation.ts"
import { listRequestedRemovals } from "../simulate/voters.ts"
import type { Goal, OpenRule, Recovery } from "./recovery.ts"

interface RetriedRequest {
  readonly rule: AdapterRule
  /** Its name among the counts of a report. */
  readonly countedAs?: string
  send(leader: SimulatedNode): Promise<void>
  /** What has not happened yet, without the numbers that differ from run to run. Undefined once it is done. */
  findMissing(leader: SimulatedNode): string | undefined
}

/** Undefined if the cluster leaves nothing to ask for. */
export function newRequestGoal(recovery: Recovery, op: NonNullable<NodeEvent["finishes"]>[number]): Goal | undefined {
  const leader = recovery.findLeader()
  if (leader === undefined) return undefined
  if (op === "read") return new Retries(recovery, readEverywhere(recovery))
  if (op === "transferLeadership") {
    const transfer = handOver(recovery, leader)
    return transfer && new Retries(recovery, transfer)
  }
  // Some libraries refuse to remove their leader.
  const request = listMemberRequests(recovery.simulation, op, leader.id).find(
    (one) => !toVoterChange(one).remove.includes(leader.id),
  )
  return request && new Retries(recovery, changeMembers(recovery, request))
}

class Retries implements Goal {
  readonly #recovery: Recovery
  readonly #request: RetriedRequest
  #attempts = 0
  #nextAttemptAt = 0

  constructor(recovery: Recovery, request: RetriedRequest) {
    this.#recovery = recovery
    this.#request = request
  }

  /** Whether a node gets no more steps. A removed voter is stopped, because Raft allows it to disturb the leader. */
  stops(id: number): boolean {
    const leader = this.#recovery.findLeader()
    if (leader === undefined || leader.id === id || leader.status.voters?.includes(id) !== false) return false
    return listRequestedRemovals(this.#recovery.simulation.records).includes(id)
  }

  async act(leader: SimulatedNode): Promise<void> {
    const { ticks, simulation } = this.#recovery
    if (ticks < this.#nextAttemptAt || this.#request.findMissing(leader) === undefined) return
    this.#attempts += 1
    this.#nextAttemptAt = ticks + (this.#attempts * simulation.settings.electionTicks) / 2
    await this.#request.send(leader)
    await this.#recovery.exchangeMessages()
  }

  findOpenRule(): OpenRule | undefined {
    const { rule, countedAs } = this.#request
    const leader = this.#recovery.findLeader()
    const missing = leader === undefined ? "there is no leader" : this.#request.findMissing(leader)
    if (missing === undefined) {
      if (countedAs !== undefined) addCount(this.#recovery.simulation.counts.seen, countedAs)
      return undefined
    }
    const attempts = formatCount(this.#attempts, "attempt")
    return { rule, violation: (waited) => new RuleViolation(rule, `${waited} and ${attempts}, ${missing}.`, missing) }
  }
}

/** How many reads a node gets in one attempt. The first has to succeed, and the others stand for further clients. */
const readsAtOnce = 3

const hasValues = ({ result }: ClientRequest): boolean => typeof result === "object"

const isLearner = (id: number, { learners = [] }: NodeStatus): boolean => learners.includes(id)

/**
 * Reads at the leader, and at each member that is connected to it. The leader has to serve its read. A follower has to
 * do so too, unless it rejects the read, but only if the adapter claims `followerReads` or some follower has served a
 * read in this run. Learners are treated like followers, but only a read that a learner has served counts for them.
 */
function readEverywhere(recovery: Recovery): RetriedRequest {
  const { simulation } = recovery
  const firstReads: ClientRequest[] = []
  const listUnserved = (leader: SimulatedNode): readonly SimulatedNode[] => {
    const { voters = recovery.group, learners = [] } = leader.status
    const others = recovery.listConnected([...voters, ...learners], leader).filter((node) => node !== leader)
    return [leader, ...others].filter(({ id }) => !firstReads.some((read) => read.node === id && hasValues(read)))
  }
  const mustServe = ({ id, status }: SimulatedNode): boolean =>
    firstReads.findLast(({ node }) => node === id)?.result !== "rejected" &&
    (simulation.settings.followerReads ||
      simulation.requests.some(
        (read) =>
          hasValues(read) &&
          read.lastStatus?.role === "follower" &&
          read.status.role === "follower" &&
          read.lastStatus.epoch === read.status.epoch &&
          isLearner(read.node, read.status) === isLearner(id, status),
      ))
  return {
    rule: "reads-finish",
    async send(leader) {
      for (const { id } of listUnserved(leader)) {
        const first = await simulation.request("read", id)
        firstReads.push(first)
        if (first.result === undefined)
          for (let more = 1; more < readsAtOnce; more += 1) await simulation.request("read", id)
      }
      // If the messages that confirm the reads arrive in reverse order, one response may confirm several reads.
      if (recovery.event.reordersReads) await recovery.reorderMessages()
    },
    findMissing(leader) {
      const node = listUnserved(leader).find((one) => one === leader || mustServe(one))
      if (node === undefined) return undefined
      const role = node === leader ? "leader" : isLearner(node.id, node.status) ? "learner" : "follower"
      return `${role} ${node.id} has not returned values for the first read of any attempt`
    },
  }
}

/** Some libraries take the target only as a hint, so any other leader will do. */
function handOver(recovery: Recovery, first: SimulatedNode): RetriedRequest | undefined {
  const targets = recovery.listConnected(first.status.voters ?? recovery.group, first).filter((node) => node !== first)
  // The id of the event varies the target from run to run, and keeps it the same in a replay.
  const target = targets[recovery.event.id % targets.length]?.id
  if (target === undefined) return undefined
  return {
    rule: "transfers-finish",
    countedAs: "finishedTransfers",
    send: ({ id }) => recovery.simulation.ask({ op: "transferLeadership", node: id, target }),
    findMissing: (leader) => (leader === first ? `leader ${first.id} has not handed over to ${target}` : undefined),
  }
}

/** Some libraries only promote learners. So one attempt in this many adds the new voter as a learner instead. */
const attemptsWithoutLearners = 4

function changeMembers({ simulation }: Recovery, request: MemberRequest): RetriedRequest {
  const { add, remove } = toVoterChange(request)
  const isDone = ({ voters = [], learners = [] }: NodeStatus): boolean =>
    request.op === "addLearner"
      ? [...learners, ...voters].includes(request.target ?? 0)
      : add.every((id) => voters.includes(id)) && !remove.some((id) => voters.includes(id))
  let attempts = 0
  const hint = (): string =>
    request.op === "addLearner" && !simulation.records.some(({ statuses }) => statuses.some(({ learners }) => learners))
      ? ", and no status of this run has had learners"
      : ""
  return {
    rule: "voter-changes-finish",
    countedAs: "finishedVoterChanges",
    async send({ id, status: { voters = [], learners = [] } }) {
      attempts += 1
      if (attempts % attemptsWithoutLearners === 0 && simulation.has("addLearner")) {
        const target = add.find((one) => !voters.includes(one) && !learners.includes(one))
        if (target !== undefined) return simulation.ask({ op: "addLearner", node: id, target })
      }
      // An earlier request may have done a part.
      const rest = {
        add: add.filter((one) => !voters.includes(one)),
        remove: remove.filter((one) => voters.includes(one)),
      }
      return simulation.ask(toMemberStep({ ...request, ...rest, node: id }))
    },
    // If a node that is to be removed has become the leader, the request is given up, because some libraries refuse to
    // remove their leader.
    findMissing: ({ id, status }) =>
      isDone(status) || remove.includes(id)
        ? undefined
        : `leader ${id} has failed to ${describeRequest(request)}${hint()}`,
  }
}
