// The time, the network and the writing client of one recovery. Its goals say what has to happen meanwhile.
//
// Invariant: the nodes of the event's group always reach each other. No queue of a running node is held.

import type { NodeEvent } from "../../protocol/node-types.ts"
import type { AdapterRule, RuleViolation } from "../../protocol/rules.ts"
import { listGroup } from "../simulate/events.ts"
import type { OpenLinks } from "../simulate/moving-messages.ts"
import type { ClientRequest, EventRecord, SimulatedNode, Simulation } from "../simulate/simulation.ts"
import { PartialPartition } from "./partial-partition.ts"
import { Traffic } from "./traffic.ts"

/** A slow clock gets one tick in so many. */
const slowClockFactor = 3

export const hasAcknowledgement = ({ finished }: EventRecord): boolean =>
  finished.some(({ result }) => result === "acknowledged")

/** The first rule that a cluster does not meet yet. */
export interface OpenRule {
  readonly rule: AdapterRule
  /** Set where waiting longer would not help. */
  readonly isFinal?: boolean
  /** Undefined if the rule allows this state for any time. */
  violation(waited: string): RuleViolation | undefined
}

/** What a part of a recovery waits for. */
export interface Goal {
  findOpenRule(): OpenRule | undefined
  /** Whether a node is stopped meanwhile. Plain Raft allows a removed node to disturb a leader. */
  stops(id: number): boolean
  /** Whether the client writes now. Undefined leaves that to `#needsWrite`. */
  wantsWrites?(): boolean | undefined
  /** Sends the requests that are due. */
  act?(leader: SimulatedNode): Promise<void>
}

/**
 * One `recover` event. `recover.ts` calls `advance` until the current goal is met or the patience ends. `partition`
 * decides which nodes outside the group also run, which some do only if the event has cut links.
 */
export class Recovery {
  readonly simulation: Simulation
  readonly event: NodeEvent
  readonly record: EventRecord
  /** In election timeouts. */
  readonly patience: number
  readonly partition: PartialPartition
  ticks = 0
  writes: ClientRequest[] = []
  #lastWriteAt = Number.NEGATIVE_INFINITY
  #group: readonly number[]
  readonly #hasAllNodes: boolean
  readonly #traffic: Traffic
  #running: readonly number[] = []
  readonly #links: OpenLinks = (from, to) =>
    this.#running.includes(from) && this.#running.includes(to) && !this.partition.isCut(from, to)

  constructor(simulation: Simulation, event: NodeEvent, record: EventRecord, patience: number) {
    this.simulation = simulation
    this.event = event
    this.record = record
    this.patience = patience
    this.#traffic = new Traffic(simulation, record, patience)
    this.#group = listGroup(simulation, event)
    this.#hasAllNodes = this.#group.length === simulation.nodes.length
    this.partition = new PartialPartition(simulation, this.#group, event.cut)
  }

  /** A recovery of all nodes also has those that it adds. */
  get group(): readonly number[] {
    const { nodes } = this.simulation
    if (this.#hasAllNodes && this.#group.length < nodes.length) this.#group = nodes.map(({ id }) => id)
    return this.#group
  }

  releaseQueues(): Promise<void> {
    const running = [...this.group, ...this.partition.listRunning()]
    const { queues } = this.simulation
    for (const queue of queues.listHeld()) if (running.includes(queue.node)) queues.release(queue)
    return this.simulation.runQueues()
  }

  /** One tick, with a write if one is due. */
  async advance(goal: Goal): Promise<void> {
    const { simulation } = this
    this.#running = [...this.group, ...this.partition.listRunning()].filter((id) => !goal.stops(id))
    await simulation.tick(this.#running.filter((id) => !this.#missesTick(id)))
    await this.exchangeMessages()
    const writer = this.findLeader()
    // The pause grows with each write, so that a long stall does not fill the logs.
    const pause = (this.writes.length * simulation.settings.electionTicks) / 2
    if (writer && this.ticks - this.#lastWriteAt >= pause && (goal.wantsWrites?.() ?? this.#needsWrite(writer))) {
      this.#lastWriteAt = this.ticks
      this.writes.push(await simulation.request("write", writer.id))
      await this.exchangeMessages()
    }
    const leader = goal.act && this.findLeader()
    if (leader) await goal.act?.(leader)
    this.ticks += 1
    if (this.event.cut === undefined) return
    this.partition.checkEpochs(this.record)
    const acknowledged = this.writes.findLast(({ result }) => result === "acknowledged")
    if (acknowledged) this.partition.seeAcknowledgement(acknowledged, this.record)
  }

  /**
   * Whether the clock of the node `event.slowClock` is still slow. Raft needs timely heartbeats, so that ends with the
   * first acknowledged write.
   */
  get hasSlowClock(): boolean {
    return this.event.slowClock !== undefined && !hasAcknowledgement(this.record)
  }

  #missesTick(id: number): boolean {
    if (id !== this.event.slowClock || this.ticks % slowClockFactor === 0) return false
    return this.hasSlowClock && this.simulation.node(id).status.role !== "leader"
  }

  exchangeMessages(hops?: number): Promise<void> {
    return this.#traffic.exchange(this.#links, hops)
  }

  /** The next messages arrive in order, and those that they cause in reverse order. */
  async reorderMessages(): Promise<void> {
    await this.exchangeMessages(1)
    await this.simulation.deliver(this.simulation.network.takeHop(this.#links, undefined).toReversed())
  }

  /** The next goal needs a write of its own. */
  forgetWrites(): void {
    this.writes = []
  }

  hasAcknowledgedIn({ status }: SimulatedNode): boolean {
    return this.writes.some((write) => write.result === "acknowledged" && write.status.epoch === status.epoch)
  }

  /**
   * With `idle`, the client stops once the present leader's epoch has an acknowledged write. An older one is not
   * enough, because a new leader may learn what is committed only from a write of its own.
   */
  #needsWrite(leader: SimulatedNode): boolean {
    return !this.event.idle || this.simulation.settings.commitsWithNextWrite === true || !this.hasAcknowledgedIn(leader)
  }

  findLeader(): SimulatedNode | undefined {
    const others = this.partition.listRunning()
    return this.simulation.listLeaders().find(({ id }) => this.group.includes(id) || others.includes(id))
  }

  /** Those of some nodes that are in the group, and that reach a leader both ways. */
  listConnected(ids: readonly number[], leader: SimulatedNode | undefined): readonly SimulatedNode[] {
    const isLinked = (id: number): boolean =>
      leader === undefined || !(this.partition.isCut(id, leader.id) || this.partition.isCut(leader.id, id))
    return this.group.filter((id) => ids.includes(id) && isLinked(id)).map((id) => this.simulation.node(id))
  }
}
