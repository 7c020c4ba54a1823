// The nodes outside a recovery's majority, while some of their links stay cut. They run only as far as the adapter claims to tolerate them.
//
// Without check-quorum, a leader that only sends may block all elections. Without pre-vote, a candidate may depose each leader. Raft needs
// both to stay available (Howard and Abraham, "Raft does not Guarantee Liveness in the face of Network Faults", 2020).

import { formatCount } from "../../../support/text.ts"
import type { NodeEvent } from "../../protocol/node-types.ts"
import { RuleViolation } from "../../protocol/rules.ts"
import type { ClientRequest, EventRecord, SimulatedNode, Simulation } from "../simulate/simulation.ts"
import { isSureMinority } from "../simulate/voters.ts"

/**
 * How often an isolated node may raise its epoch. It may still act on a message from before the cut, such as a
 * leadership transfer.
 */
const newEpochsMax = 1

/** The followers that lack a write which a majority has, so that no pre-vote of theirs may succeed. */
interface StaleFollowers {
  readonly ids: readonly number[]
  readonly write: number
  /** The newest epoch of any node when the write was acknowledged. */
  readonly epoch: number
  /** The position of the first delivery that is still to be looked at. Infinity once a newer epoch has begun, which ends the check. */
  next: number
}

export class PartialPartition {
  readonly #simulation: Simulation
  readonly #cut: NonNullable<NodeEvent["cut"]>
  /** The nodes outside the majority that still run. */
  #outsiders: readonly SimulatedNode[]
  /** The outsiders that hear from no majority. */
  readonly #isolated: readonly SimulatedNode[]
  /**
   * The epochs that each outsider which hears from nobody has had. A node that is a candidate at the start is left out,
   * because it has passed its pre-vote, and some libraries do not repeat the pre-vote for later attempts.
   */
  readonly #epochs = new Map<SimulatedNode, Set<number>>()
  readonly #checksEpochs: boolean
  #stale: StaleFollowers | undefined

  constructor(simulation: Simulation, group: readonly number[], cut: NodeEvent["cut"]) {
    const { nodes, settings, limits } = simulation
    this.#simulation = simulation
    this.#cut = cut ?? []
    this.#outsiders = cut === undefined ? [] : nodes.filter(({ id }) => !group.includes(id))
    const listHeard = ({ id }: SimulatedNode): readonly number[] =>
      nodes.map((one) => one.id).filter((from) => from === id || !this.isCut(from, id))
    this.#isolated = this.#outsiders.filter((node) => {
      const heard = listHeard(node)
      const { voters = [] } = node.status
      const hasOwnMajority = 2 * voters.filter((id) => heard.includes(id)).length > voters.length
      return !hasOwnMajority && isSureMinority(simulation, heard)
    })
    this.#checksEpochs = settings.preVote === true && !limits.skipRules?.includes("pre-vote-keeps-epoch")
    if (!this.#checksEpochs) return
    for (const node of this.#isolated)
      if (node.status.role !== "candidate" && listHeard(node).length === 1)
        this.#epochs.set(node, new Set([node.status.epoch]))
  }

  isCut(from: number, to: number): boolean {
    return this.#cut.some((link) => link[0] === from && link[1] === to)
  }

  /**
   * The outsiders that still get steps. A leader runs only if the adapter claims `checkQuorum`, and any other node only
   * with `preVote`. An outsider stops for good once its role is not covered.
   */
  listRunning(): readonly number[] {
    const { preVote, checkQuorum } = this.#simulation.settings
    this.#outsiders = this.#outsiders.filter(({ status }) => (status.role === "leader" ? checkQuorum : preVote))
    return this.#outsiders.map(({ id }) => id)
  }

  /** A leader that check-quorum has yet to depose. */
  findIsolatedLeader(): SimulatedNode | undefined {
    return this.#isolated.find((node) => node.status.role === "leader" && this.listRunning().includes(node.id))
  }

  /**
   * Takes a write of this recovery that a leader has acknowledged. The followers that do not hear that leader cannot
   * have the write.
   */
  seeAcknowledgement({ id, node, status }: ClientRequest, { deliveries }: EventRecord): void {
    if (!this.#checksEpochs || this.#stale?.write === id) return
    const { nodes } = this.#simulation
    // If there is a newer epoch, its leader may have replicated the write to them.
    if (nodes.some((one) => one.status.epoch > status.epoch)) return
    const stale = this.#outsiders.filter((one) => one.status.role === "follower" && this.isCut(node, one.id))
    this.#stale = { ids: stale.map((one) => one.id), write: id, epoch: status.epoch, next: deliveries.length }
  }

  /** Runs after each tick. Throws if a node that cannot win an election has raised its epoch in spite of pre-vote. */
  checkEpochs(record: EventRecord): void {
    this.#checkStaleFollowers(record)
    for (const [{ id, status }, epochs] of this.#epochs) {
      const raised = epochs.add(status.epoch).size - 1
      if (raised > newEpochsMax)
        throw new RuleViolation(
          "pre-vote-keeps-epoch",
          `Node ${id} hears from no other node, but has raised its epoch ${formatCount(raised, "time")}, to ${status.epoch}.`,
        )
    }
  }

  /** The first message of a newer epoch shows who has begun it. */
  #checkStaleFollowers({ deliveries }: EventRecord): void {
    const stale = this.#stale
    if (stale === undefined || stale.next > deliveries.length) return
    const first = deliveries.slice(stale.next).find(({ message }) => message.epoch > stale.epoch)?.message
    stale.next = first === undefined ? deliveries.length : Number.POSITIVE_INFINITY
    if (first === undefined || !stale.ids.includes(first.from)) return
    throw new RuleViolation(
      "pre-vote-keeps-epoch",
      `Node ${first.from} lacks the acknowledged write ${stale.write}, but has raised its epoch to ${first.epoch}.`,
    )
  }
}
