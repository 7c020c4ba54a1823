// Judges a running cluster that replicates with majorities, whatever its protocol is.
//
// It needs no model. From the crashes and network partitions so far, it knows which nodes form a connected majority.
// Only those may acknowledge a write, and once they have settled, they must. `QuorumHistory` checks the values.

import { isQuorum } from "../../model/quorum/index.ts"
import { upTo } from "../../model/up-to.ts"
import { groupBy } from "../../support/collections.ts"
import { QuorumHistory } from "../judge/quorum-history.ts"
import type { AdapterRule } from "../protocol/rules.ts"
import type { ComparisonRow, ImplementationRun, LeadershipClaim, WriteResult } from "../protocol/types.ts"
import { formatValues } from "../protocol/values.ts"
import type { AdapterCalls } from "./calls.ts"
import {
  describeAdapterEvent,
  listEventNodes,
  noActiveFaults,
  type ResolvedEvent,
  updateFaults,
  whyEventImpossible,
} from "./events.ts"
import type { SubjectOracle } from "./oracle.ts"

interface FinishedWrite {
  readonly value: number
  readonly node: number
  readonly result: WriteResult
}

/** What a quorum showed after an event. */
interface QuorumObservation {
  readonly writes: readonly FinishedWrite[]
  readonly claims: readonly LeadershipClaim[] | undefined
  /** By running node. */
  readonly logs: ReadonlyMap<number, readonly number[]>
}

/**
 * Follows an implementation with the model of a majority quorum. It knows the connected majority and the committed log, and no
 * messages. So it accepts any protocol, any leader in that majority, and either fate of a timed-out write.
 */
export class QuorumOracle implements SubjectOracle {
  readonly timeline: ComparisonRow[] = []
  leader: number | null = null
  readonly #nodes: readonly number[]
  readonly #calls: AdapterCalls
  readonly #history = new QuorumHistory()
  #writeCount = 0
  #faults = noActiveFaults
  #isSettled = true

  constructor({ nodes }: ImplementationRun, calls: AdapterCalls) {
    this.#nodes = upTo(nodes)
    this.#calls = calls
  }

  start(): Promise<AdapterRule | undefined> {
    return this.#compare("start", [])
  }

  allows(event: ResolvedEvent): boolean {
    if (event.op === "catchUp") return this.#isSettled && this.#findMajority().includes(this.leader ?? 0)
    return whyEventImpossible(this.#faults, event) === undefined
  }

  perform(event: ResolvedEvent): Promise<AdapterRule | undefined> {
    if (event.op === "catchUp") return this.#awaitCatchUp()
    if (event.op === "linearizableRead") return this.#read(event.node)
    // A write must succeed at the leader of a settled majority. If the adapter cannot name the leader, some node of that
    // majority must accept it.
    const mustSucceed =
      this.#isSettled &&
      event.op === "write" &&
      this.#findMajority().includes(event.node) &&
      (!this.#calls.has("leaders") || event.node === this.leader)
    return mustSucceed ? this.#writePatiently(event.node, false) : this.#performOnce(event)
  }

  /** A failed write may only mean that an election is not over. So it gets one more try, after a long wait. */
  async #writePatiently(node: number, isRetry: boolean): Promise<AdapterRule | undefined> {
    const violated = await this.#writeToMajority(node, isRetry)
    if (violated !== "majority-acknowledges-writes" || !this.#calls.has("settle")) return violated
    // The condition never holds, so this waits for as long as is allowed.
    await this.#calls.settleUntil(async () => false)
    const leader = this.#findLeaderOfMajority(await this.#calls.readLeaders())
    const again = await this.#writeToMajority(leader ?? node, true)
    this.#calls.hasShortSettle ||= again === undefined
    return again
  }

  /**
   * A follower may reject a write. So a client that cannot ask for the leader tries each node. It does not settle in between,
   * because leadership could move to a node that it has already tried.
   */
  async #writeToMajority(first: number, isRetry: boolean): Promise<AdapterRule | undefined> {
    const receivers = [...new Set([first, ...(this.#calls.has("leaders") ? [] : this.#findMajority())])]
    for (const node of receivers) {
      const attempt = { isRetry: isRetry || node !== first, retriesFailure: node !== receivers.at(-1) }
      const violated = await this.#performOnce({ op: "write", node }, attempt)
      if (violated || this.#history.acknowledged.includes(this.#writeCount)) return violated
    }
    return "majority-acknowledges-writes"
  }

  /**
   * The event `catchUp`: each node of the majority must commit all acknowledged writes. If one lags, the client writes
   * once more, because in some protocols followers learn of a commit only with the next write.
   */
  async #awaitCatchUp(): Promise<AdapterRule | undefined> {
    const due = [...this.#history.acknowledged]
    const hasCaughtUp = async (): Promise<boolean> => {
      const logs = await this.#readLogs(this.#findMajority())
      return [...logs.values()].every((log) => due.every((value) => log.includes(value)))
    }
    let isDone = await hasCaughtUp()
    const violated = isDone ? undefined : await this.#writePatiently(Number(this.leader), true)
    if (violated) return violated
    const event = describeAdapterEvent({ op: "catchUp" }, 0)
    this.#calls.events.push(event)
    isDone ||= (await hasCaughtUp()) || (await this.#calls.settleUntil(hasCaughtUp))
    return (await this.#compare(event, [])) ?? (isDone ? undefined : "every-node-catches-up")
  }

  async #read(node: number): Promise<undefined> {
    const start = this.#history.beginRead()
    const result = await this.#calls.readThrough(node)
    const event = describeAdapterEvent({ op: "linearizableRead", node }, 0)
    this.#addRow(event, typeof result === "object" ? `returns ${formatValues(result)}` : String(result))
    if (typeof result === "object") this.#history.endRead(start, node, result)
    return undefined
  }

  async #performOnce(
    event: ResolvedEvent,
    { isRetry = false, retriesFailure = false } = {},
  ): Promise<AdapterRule | undefined> {
    const first = this.#writeCount + 1
    const results = await this.#calls.perform(event, first, retriesFailure)
    const writes = results.map((result, at) => ({ value: first + at, node: Number(listEventNodes(event)[at]), result }))
    this.#writeCount += writes.length
    for (const { value } of writes) this.#history.beginWrite(value)
    this.#faults = updateFaults(this.#faults, event)
    this.#isSettled = !event.skipsSettle
    return this.#compare(describeAdapterEvent(event, first) + (isRetry ? ", retry" : ""), writes)
  }

  async #compare(event: string, writes: readonly FinishedWrite[]): Promise<AdapterRule | undefined> {
    const seen = { writes, claims: await this.#awaitLeader(), logs: await this.#readLogs(this.#listRunning()) }
    try {
      return this.#checkMinority(seen) ?? this.#followLogs(seen) ?? this.#followLeaders(seen)
    } finally {
      this.#addRow(event, formatQuorum(seen))
    }
  }

  #addRow(event: string, implementation: string): void {
    const majority = this.#findMajority()
    const model = majority.length > 0 ? `majority [${majority}]` : "no majority"
    const committed = [...new Set([...this.#history.committed, ...this.#history.acknowledged])]
    this.timeline.push({ event, implementation, model: `${model}, committed ${formatValues(committed)}` })
  }

  async #awaitLeader(): Promise<QuorumObservation["claims"]> {
    let claims: QuorumObservation["claims"]
    const isReady = async (): Promise<boolean> => {
      claims = await this.#calls.readLeaders()
      return !this.#lacksLeader(claims)
    }
    if (!(await isReady())) await this.#calls.settleUntil(isReady)
    return claims
  }

  async #readLogs(nodes: readonly number[]): Promise<QuorumObservation["logs"]> {
    const logs = new Map<number, readonly number[]>()
    for (const node of nodes) {
      const log = await this.#calls.readCommitted(node)
      if (log) logs.set(node, log)
    }
    return logs
  }

  #checkMinority({ writes, logs }: QuorumObservation): AdapterRule | undefined {
    const hasSucceeded = ({ value, result }: FinishedWrite): boolean =>
      result === "acknowledged" || [...logs.values()].some((log) => log.includes(value))
    const ofMinority = writes.filter(({ node }) => !this.#findMajority().includes(node))
    return ofMinority.some(hasSucceeded) ? "minority-acknowledges-no-write" : undefined
  }

  #followLogs({ writes, logs }: QuorumObservation): AdapterRule | undefined {
    for (const { value, result } of writes) this.#history.endWrite(value, result)
    for (const [node, log] of logs) this.#history.seeCommitted(node, log)
    const isMissing = ({ value, result }: FinishedWrite): boolean =>
      result === "acknowledged" && !this.#history.committed.includes(value)
    return this.#isSettled && logs.size > 0 && writes.some(isMissing) ? "acknowledged-writes-survive" : undefined
  }

  #followLeaders({ writes, claims }: QuorumObservation): AdapterRule | undefined {
    if (claims === undefined) {
      const majority = this.#findMajority()
      // The adapter names no leaders. So the node that has acknowledged a write stands for the leader, or else a node of the
      // majority.
      this.leader = writes.find(({ result }) => result === "acknowledged")?.node ?? this.leader
      if (this.#isSettled && !majority.includes(this.leader ?? 0)) this.leader = majority[0] ?? this.leader
      return undefined
    }
    for (const { node, epoch } of claims) this.#history.seeLeader(node, epoch)
    this.leader = this.#findLeaderOfMajority(claims) ?? listNewestFirst(claims)[0] ?? null
    return this.#lacksLeader(claims) ? "majority-acknowledges-writes" : undefined
  }

  #lacksLeader(claims: QuorumObservation["claims"]): boolean {
    const needsOne = claims !== undefined && this.#isSettled && this.#findMajority().length > 0
    return needsOne && this.#findLeaderOfMajority(claims) === undefined
  }

  #findLeaderOfMajority(claims: readonly LeadershipClaim[] = []): number | undefined {
    return listNewestFirst(claims).find((node) => this.#findMajority().includes(node))
  }

  #listRunning(): readonly number[] {
    return this.#nodes.filter((node) => !this.#faults.down.includes(node))
  }

  /** The running nodes on the side that has a majority. Empty if neither has one. */
  #findMajority(): readonly number[] {
    const sides = groupBy(this.#listRunning(), (node) => this.#faults.cutOff.includes(node))
    return [...sides.values()].find((side) => isQuorum(side, this.#nodes)) ?? []
  }
}

const listNewestFirst = (claims: readonly LeadershipClaim[]): readonly number[] =>
  claims.toSorted((a, b) => b.epoch - a.epoch).map(({ node }) => node)

function formatQuorum({ writes, claims, logs }: QuorumObservation): string {
  const leaders = claims?.map(({ node, epoch }) => `leader ${node} in epoch ${epoch}`) ?? []
  const byLog = groupBy([...logs.keys()], (node) => formatValues(logs.get(node) ?? []))
  const committed = [...byLog].map(([log, nodes]) => (byLog.size === 1 ? log : `${log} at ${nodes}`)).join("; ")
  const results = writes.map(({ result }) => result)
  const parts = [...results, ...leaders, claims?.length === 0 && "no leader", committed && `committed ${committed}`]
  return parts.filter(Boolean).join(", ")
}
