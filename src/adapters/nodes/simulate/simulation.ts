// Sends steps to the nodes of one run, and checks the safety rules after each.
//
// Invariants: the steps of a batch are chosen before any of them runs, so sending them one by one gives the same run. A client's request
// has a batch of its own, so the history knows exactly which responses came before it. The local queues that are not held run empty
// after each batch.

import { cached } from "../../../support/collections.ts"
import { invariant } from "../../../support/errors.ts"
import { truncateLine } from "../../../support/text.ts"
import { Membership } from "../../judge/membership.ts"
import { QuorumHistory, type RequestStart } from "../../judge/quorum-history.ts"
import { RaftInvariants } from "../../judge/raft-invariants.ts"
import { type AdapterConnection, AdapterError, callAdapter, formatFound } from "../../protocol/connection.ts"
import type { NodeEvent, NodeSettings, NodeStatus } from "../../protocol/node-types.ts"
import { parseOutput, type StepOutput, toStatus } from "../../protocol/step-output.ts"
import {
  canRepeatMessages,
  describeStep,
  describeSteps,
  memberOperations,
  type NodeStep,
} from "../../protocol/steps.ts"
import type { ReadResult, WriteResult } from "../../protocol/types.ts"
import { type AdapterRunLimits, addCount, newRunCounts } from "../../result/finished-run.ts"
import type { SentMessage } from "./moving-messages.ts"
import { Network } from "./network.ts"
import { LocalQueues } from "./queues.ts"
import { StepLog } from "./step-log.ts"

export interface SimulatedNode {
  readonly id: number
  status: NodeStatus
  /** Whether it has been `recovering` ever since its last boot. Only then does it count as failed. */
  isRecovering: boolean
  /** Whether it has been `recovering` ever since a restart, as opposed to its first boot. */
  hasLostState: boolean
  /** Serials of messages: the newest that it has received, and the first that its last step could send. */
  newestReceived: number
  firstOfLastStep: number
}

export interface ClientRequest {
  readonly id: number
  readonly op: "write" | "read"
  readonly node: number
  /** The status of that node when it got the request. */
  readonly status: NodeStatus
  readonly start: RequestStart
  result?: WriteResult | ReadResult
  /** The status of that node when it responded. */
  lastStatus?: NodeStatus
}

/** What one event has led to. */
export interface EventRecord {
  /** Undefined for the start. */
  readonly event: NodeEvent | undefined
  readonly deliveries: { readonly message: SentMessage; readonly isRepeat: boolean }[]
  readonly winners: { readonly node: number; readonly epoch: number }[]
  readonly begun: ClientRequest[]
  readonly finished: ClientRequest[]
  /** The nodes whose clocks have advanced. */
  readonly ticked: Set<number>
  readonly statuses: NodeStatus[]
  /** The steps that have asked for a transfer or for other members, also those of a recovery. */
  readonly asked: NodeStep[]
  /** The queues that were held when the event began, with their items then. */
  readonly held: readonly { readonly node: number; readonly name: string; readonly labels: readonly string[] }[]
  /** The items that have entered a held queue, each with the message that has caused it. */
  readonly stuck: {
    readonly node: number
    readonly name: string
    readonly label: string
    readonly cause?: SentMessage | undefined
  }[]
  /** Set if its hops have ended while more messages were under way than one hop delivers. That may be the start of a flood. */
  hasBacklog?: true
  /** Set for a recovery that has waited in vain: the positions of the deliveries when that wait began, and halfway through it. */
  stall?: { readonly firstDelivery: number; readonly middleDelivery: number }
}

const labelLengthMax = 60

/** Queues count as endless once they have run so many items in a row. */
const queuedItemsMax = 100_000

function parseLabel(given: string): { readonly label: string; readonly type: string } {
  const label = truncateLine(given.trim().replace(/\s+/g, " "), labelLengthMax) || "message"
  const [type = ""] = label.split(" ", 1)
  return { label, type }
}

const isOneLeadership = (first: NodeStatus, last: NodeStatus): boolean =>
  first.role === "leader" && last.role === "leader" && first.epoch === last.epoch

/**
 * The nodes of one run, and everything around them: the network, their local queues, and their clients.
 *
 * Every step of a run goes through `take`, which sends it to the adapter, notes its result, and gives that to the safety
 * rules. So a rule is violated in exactly the step that breaks it, and the run ends there with a `RuleViolation`.
 * The generator and the recovery read this object to decide what happens next, and the timeline is built from its
 * `records`.
 *
 * Invariants:
 * - `nodes[id - 1]` has the last status of that node. A node restarts at once after a crash, so each node always runs.
 * - `records[0]` is the start, and each further record belongs to one event that was performed.
 * - A request's id is its position in `requests`, counted from 1. It is also the value of a write.
 */
export class Simulation {
  readonly settings: NodeSettings
  readonly has: AdapterConnection["has"]
  readonly network: Network
  readonly queues = new LocalQueues()
  readonly usedQueues = new Set<string>()
  readonly history: QuorumHistory
  readonly raftInvariants: RaftInvariants
  readonly membership: Membership
  readonly limits: AdapterRunLimits
  readonly counts = newRunCounts()
  readonly nodes: SimulatedNode[] = []
  readonly records: EventRecord[] = []
  readonly requests: ClientRequest[] = []
  /** The node that took the last step. */
  lastActive = 1
  /** The node of the first step in the last batch. If a batch of one step fails, it is the node that has failed. */
  lastAsked = 1
  stepCount = 0
  readonly stepLog: StepLog | undefined
  /** Set to learn which step of a batch fails. */
  splitsBatches = false
  /** Set while a batch of several steps has no response. */
  isInBatch = false
  /**
   * The requests that a follower may have passed on since the last repeated message. Quorate cannot read messages, so
   * any repeat may duplicate such a write, and the history must then allow its value twice.
   */
  readonly #forwarded: number[] = []
  readonly #labels = new Map<string, ReturnType<typeof parseLabel>>()
  readonly #connection: AdapterConnection
  #record: EventRecord

  constructor(connection: AdapterConnection, limits: AdapterRunLimits) {
    this.limits = limits
    this.history = new QuorumHistory(limits.skipRules)
    this.stepLog = limits.forgetsSteps ? undefined : new StepLog()
    this.settings = connection.settings as NodeSettings
    this.raftInvariants = new RaftInvariants(this.settings, limits.skipRules)
    this.membership = new Membership(limits.skipRules)
    this.has = connection.has
    this.network = new Network(this.settings.orderedLinks === true, canRepeatMessages(this.settings))
    this.#connection = connection
    this.#record = this.beginEvent(undefined)
    for (const name of ["elections", "acknowledgedWrites", "overlappingWrites", "finishedReads", "snapshots"])
      this.counts.seen.set(name, 0)
  }

  beginEvent(event: NodeEvent | undefined): EventRecord {
    const statuses = this.nodes.map(({ status }) => status)
    const held = this.queues.listHeld().map(({ node, name, labels }) => ({ node, name, labels: [...labels] }))
    const lists = { deliveries: [], winners: [], begun: [], finished: [], asked: [], stuck: [] }
    this.#record = { event, ...lists, ticked: new Set(), statuses, held }
    this.records.push(this.#record)
    return this.#record
  }

  noteBacklog(): void {
    this.#record.hasBacklog = true
  }

  node(id: number): SimulatedNode {
    return this.nodes[id - 1] as SimulatedNode
  }

  /** Newest epoch first. */
  listLeaders(): readonly SimulatedNode[] {
    return this.nodes.filter(({ status }) => status.role === "leader").sort((a, b) => b.status.epoch - a.status.epoch)
  }

  /** The requests that a node has got in its present epoch, and has not responded to. */
  listOpenRequests(id: number): readonly ClientRequest[] {
    const { epoch } = this.node(id).status
    return this.requests.filter(
      ({ node, result, status }) => node === id && result === undefined && status.epoch === epoch,
    )
  }

  tick(ids: readonly number[], count = 1): Promise<void> {
    const ticking = this.settings.synchronizedClocks ? this.nodes.map(({ id }) => id) : ids
    const steps: NodeStep[] = []
    for (const node of ticking) this.#record.ticked.add(node)
    for (let round = 0; round < count; round += 1) for (const node of ticking) steps.push({ op: "tick", node })
    return this.take(steps)
  }

  deliver(messages: readonly SentMessage[]): Promise<void> {
    return this.take(
      messages.map(({ to, from, body }) => ({ op: "receive", node: to, from, message: body })),
      messages,
    )
  }

  async request(op: ClientRequest["op"], node: number): Promise<ClientRequest> {
    const { status } = this.node(node)
    const request = { id: this.requests.length + 1, op, node, status, start: this.history.beginRead() }
    if (op === "write") {
      this.history.beginWrite(request.id)
      const overlaps = status.role === "leader" && this.listOpenRequests(node).some((other) => other.op === "write")
      if (overlaps) addCount(this.counts.seen, "overlappingWrites")
    }
    this.requests.push(request)
    this.#record.begun.push(request)
    await this.take([{ op, node, request: request.id }])
    if (status.role !== "leader" && !this.#record.finished.includes(request)) this.#forwarded.push(request.id)
    return request
  }

  /** Asks a leader for a transfer, or for other members. A node that the step adds starts first. */
  async ask(step: NodeStep): Promise<void> {
    await this.bootUpTo(Math.max(step.target ?? 0, ...(step.add ?? [])))
    this.#record.asked.push(step)
    this.membership.seeRequest(step)
    await this.take([step])
  }

  /** Starts the first voters. */
  start(ids: readonly number[]): Promise<void> {
    for (const id of ids) this.membership.addFirstVoter(id)
    return this.take(ids.map((node) => ({ op: "boot", node })))
  }

  async bootUpTo(last: number): Promise<void> {
    while (this.nodes.length < last) await this.take([{ op: "boot", node: this.nodes.length + 1 }])
  }

  /** Takes the steps as one batch, and then runs the local queues. `messages` has the message that each step delivers. */
  take(steps: readonly NodeStep[], messages: readonly SentMessage[] = []): Promise<void> {
    const taking = this.#takeBatch(steps, messages)
    return this.has("dequeue") ? taking.then(() => this.runQueues()) : taking
  }

  async runQueues(): Promise<void> {
    // `stepCount` keeps the number of steps before the first item.
    for (const { stepCount } = this; ;) {
      const steps = this.queues.listDueSteps()
      if (steps[0] === undefined) return
      if (this.stepCount - stepCount > queuedItemsMax)
        throw new AdapterError(describeStep(steps[0]), "the queues never run empty, because their items add new ones")
      await this.#takeBatch(steps, [])
    }
  }

  async #takeBatch(steps: readonly NodeStep[], messages: readonly SentMessage[]): Promise<void> {
    const [first] = steps
    if (first === undefined) return
    invariant(steps.length === 1 || !steps.some((step) => "request" in step), "a client's request shares its batch")
    if (this.splitsBatches && steps.length > 1) {
      for (const [at, step] of steps.entries()) await this.#takeBatch([step], messages.slice(at, at + 1))
      return
    }
    const describe = (): string =>
      describeSteps(
        steps,
        messages.map(({ label }) => label),
      )
    // The first delivery is noted before the call, so that the timeline shows its message even if that step fails.
    this.#noteDelivery(messages[0])
    this.lastAsked = first.node
    this.isInBatch = steps.length > 1
    const outputs = await callAdapter(
      this.#connection,
      { op: "steps", fields: { steps }, describe },
      this.limits.timeout,
    )
    this.isInBatch = false
    if (!Array.isArray(outputs) || outputs.length !== steps.length)
      throw new AdapterError(
        describe(),
        `expected an array with one result for each step (${steps.length}), found ${formatFound(outputs)}`,
      )
    for (const [at, step] of steps.entries()) {
      if (at > 0) this.#noteDelivery(messages[at])
      this.stepCount += 1
      addCount(this.counts.operations, step.name ?? step.op)
      if (step.queue !== undefined) this.queues.get(step.node, step.queue).labels.shift()
      if (step.op === "crash" || step.op === "powerLoss") this.queues.clear(step.node)
      else if (step.op === "tick" && outputs[at] === null) this.#followIdleTick(step)
      else this.#follow(step, parseOutput(step, outputs[at]), messages[at])
    }
  }

  /** An adapter may return null for a tick that has changed nothing. */
  #followIdleTick(step: NodeStep): void {
    this.node(step.node).firstOfLastStep = this.network.sentCount
    this.#log(step, undefined, undefined)
  }

  #log(step: NodeStep, output: StepOutput | undefined, received: SentMessage | undefined): void {
    if (this.stepLog === undefined) return
    const { status, firstOfLastStep } = this.node(step.node)
    const sent = this.network.listSentSince(firstOfLastStep)
    const effects = output && { enqueued: output.enqueued, responses: output.responses }
    this.stepLog.add({ row: this.records.length - 1, step, received, status, sent, output: effects })
  }

  #noteDelivery(message: SentMessage | undefined): void {
    if (message === undefined) return
    const receiver = this.node(message.to)
    const isRepeat = message.fate === "delivered"
    this.network.markDelivered(message)
    receiver.newestReceived = Math.max(receiver.newestReceived, message.serial)
    this.#record.deliveries.push({ message, isRepeat })
    addCount(this.counts.messages, message.type)
    if (message.epoch < receiver.status.epoch) addCount(this.counts.seen, "messagesOfOldEpochs")
    if (!isRepeat) return
    addCount(this.counts.seen, "repeatedMessages")
    for (const id of this.#forwarded.splice(0)) this.history.allowRepeat(id)
  }

  /**
   * Takes in the result of one step: its status, messages, queue items and responses. Then the safety rules check it.
   */
  #follow(step: NodeStep, output: StepOutput, received: SentMessage | undefined): void {
    const { sent, enqueued, responses } = output
    const id = step.node
    const status = toStatus(output)
    const { role, voters } = status
    const isBoot = step.op === "boot"
    const isRestart = isBoot && id <= this.nodes.length
    this.nodes[id - 1] ??= {
      id,
      status,
      isRecovering: false,
      hasLostState: false,
      newestReceived: -1,
      firstOfLastStep: 0,
    }
    const node = this.node(id)
    const before = node.status.committed
    const hasLostState = status.recovering === true && (isRestart || node.hasLostState)
    node.hasLostState = hasLostState
    node.isRecovering = status.recovering === true && (isBoot || node.isRecovering)
    if (role === "leader" && voters)
      addCount(this.counts.seen, "voterChanges", Number(voters.length !== node.status.voters?.length))
    node.status = status
    node.firstOfLastStep = this.network.sentCount
    this.lastActive = id
    this.#record.statuses[id - 1] = status
    for (const message of sent ?? []) this.#send(step, message)
    for (const item of enqueued ?? []) this.#enqueue(step, item, received)
    this.#log(step, output, received)
    if (role === "leader") this.#seeLeader(step, status)
    for (const response of responses ?? []) this.#respond(step, response)
    this.history.seeCommitted(id, status.committed)
    const isIdle = this.queues.isIdle(id)
    this.raftInvariants.see({ node: id, status, isBoot, hasLostState, isIdle, received, sent: sent ?? [] })
    if (!isBoot) this.history.seeGrowth(id, before, status.committed)
    if (role === "leader" && voters) this.membership.checkLeader(id, voters)
  }

  #send(step: NodeStep, { to, label: given, message }: NonNullable<StepOutput["sent"]>[number]): void {
    // A node that boots may send to nodes which have not booted yet.
    if (this.nodes[to - 1] === undefined && (step.op !== "boot" || to < 1))
      throw new AdapterError(
        describeStep(step),
        `expected a message to a node from 1 to ${this.nodes.length}, found one to ${to}`,
      )
    const { label, type } = cached(this.#labels, given, () => parseLabel(given))
    const { epoch, role } = this.node(step.node).status
    const sentIn = this.#record.event?.id ?? 0
    this.network.send({
      serial: this.network.sentCount,
      from: step.node,
      to,
      label,
      type,
      body: message,
      epoch,
      role,
      sentIn,
      fate: "underWay",
    })
  }

  #enqueue(
    step: NodeStep,
    { queue: name, label: given }: NonNullable<StepOutput["enqueued"]>[number],
    cause: SentMessage | undefined,
  ): void {
    if (!this.settings.queues?.includes(name))
      throw new AdapterError(describeStep(step), `expected a name from the setting queues, found ${formatFound(name)}`)
    const { label } = cached(this.#labels, given || "work", () => parseLabel(given || "work"))
    const { labels, isHeld } = this.queues.get(step.node, name)
    labels.push(label)
    this.usedQueues.add(name)
    if (isHeld) this.#record.stuck.push({ node: step.node, name, label, cause })
  }

  #seeLeader(step: NodeStep, { epoch, voters }: NodeStatus): void {
    if (!voters?.length && memberOperations.some(this.has))
      throw new AdapterError(
        describeStep(step),
        "expected voters in a leader's status, because the adapter can change them",
      )
    if (this.history.hasLed(step.node, epoch)) return
    this.#record.winners.push({ node: step.node, epoch })
    addCount(this.counts.seen, "elections")
    this.history.seeLeader(step.node, epoch)
  }

  #respond(step: NodeStep, { request: id, result }: NonNullable<StepOutput["responses"]>[number]): void {
    const request = this.requests[id - 1]
    const hasValues = typeof result === "object"
    if (request === undefined)
      throw new AdapterError(describeStep(step), `expected a response to a request of this run, found one to ${id}`)
    if (request.op === "write" ? hasValues : result === "acknowledged")
      throw new AdapterError(
        describeStep(step),
        `request ${id} is a ${request.op}, so its result cannot be ${formatFound(result)}`,
      )
    // A client takes only its first response. A node may respond again, as when it replays its log.
    if (request.result !== undefined) return
    request.result = result
    request.lastStatus = this.node(request.node).status
    this.#record.finished.push(request)
    if (result === "acknowledged" && isOneLeadership(request.status, request.lastStatus))
      this.membership.seeCommit(request.status)
    if (hasValues || result === "acknowledged")
      addCount(this.counts.seen, hasValues ? "finishedReads" : "acknowledgedWrites")
    if (hasValues) this.history.endRead(request.start, request.node, result)
    else if (request.op === "write") this.history.endWrite(id, result)
  }
}
