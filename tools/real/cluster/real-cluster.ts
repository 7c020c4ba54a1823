import type { ClusterShape, LockstepMove, RecordedRound, ServerEvent } from "../../../src/driver/instance/recording.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import type { RealKafkaCluster } from "../../real-servers/kafka-cluster.ts"
import { startupPolling } from "../../real-servers/waiting.ts"
import { MetadataBarrier } from "./barrier.ts"
import { resolveEarlyTimeouts } from "./early-timeouts.ts"
import { findDisagreement, findStaleMetadata } from "./metadata.ts"
import { findUnfinishedReplication } from "./replication.ts"
import { type RequestsByTopic, type ResponsesByTopic, send } from "./requests.ts"
import { hasQuorum, type ServerStatuses, whyUnrunnable } from "./runnable.ts"
import { ServerMonitor } from "./server-monitor.ts"
import { RealServers, type WaitForStop } from "./servers.ts"
import { lagDetectionFactor, lagMsOf, type RealClusterOptions, sessionMsOf } from "./settings.ts"
import { type SettleCandidate, SettleDetector } from "./settle-detector.ts"
import { type ClusterSnapshot, fetchMetadata, takeSnapshot, withLogs } from "./snapshot.ts"

/** Extra time for an ISR change to become visible after the leader has noticed a slow follower. */
const isrChangeMs = 2000

/** After a network partition, a server may first wait for a request that was lost, and then back off. */
const reconnectMs = 20_000

/** The part of a round that shows the cluster. */
export type ObservedCluster = Pick<RecordedRound, "topics" | "controller" | "quorumLeader" | "lockedOut">

/**
 * A real cluster that runs moves one at a time, for `replay --real` and for new recordings. `perform` does a whole
 * round: `act` for a server event or `send` for requests, and then `rest`, which waits until the cluster has settled.
 *
 * Invariants:
 * 1. Callers signal and start servers only through this class, so that `statuses` stays true.
 * 2. `rest` returns a state only if it stayed the same while the servers emptied their queues.
 * 3. If a healthy broker lost its session or left an ISR during a round, `rest` throws `InconclusiveRoundError`. So a
 *    busy machine is not reported as a difference from the model.
 */
export class RealCluster {
  readonly shape: ClusterShape
  readonly #servers: RealServers
  readonly #monitor: ServerMonitor
  readonly #barrier: MetadataBarrier
  readonly #detector: SettleDetector
  #snapshot: ClusterSnapshot = { topics: new Map(), brokerMetadata: new Map(), unfinished: [] }
  #isClosed = false

  private constructor(shape: ClusterShape, servers: RealServers, sessionMs: number) {
    this.shape = shape
    this.#servers = servers
    this.#monitor = new ServerMonitor(servers)
    this.#barrier = new MetadataBarrier(servers.kafka)
    const stuckMs = lagDetectionFactor * lagMsOf(shape, sessionMs) + isrChangeMs + (shape.hasRelays ? reconnectMs : 0)
    this.#detector = new SettleDetector({ stuckMs, giveUpMs: startupPolling.seconds * 1000 + stuckMs })
  }

  /** Returns once all servers run and have settled. None of them outlives this process. */
  static async start(shape: ClusterShape, options: RealClusterOptions = {}): Promise<RealCluster> {
    const cluster = new RealCluster(shape, await RealServers.start(shape, options), sessionMsOf(shape, options))
    try {
      // A session that was lost during the start does no harm, since there is no topic yet.
      await cluster.#detector.find(() => cluster.#candidate())
      cluster.#monitor.beginRound()
      await cluster.rest()
      return cluster
    } catch (error) {
      await cluster.close()
      throw error
    }
  }

  /** The brokers, with their ports, settings and logs. Use `act` to kill, pause or start one. */
  get kafka(): RealKafkaCluster {
    return this.#servers.kafka
  }

  /** With `whyUnrunnable`, this says which moves can come next. */
  get statuses(): ServerStatuses {
    return this.#servers.statuses
  }

  /** The work that Kafka left undone in the last round, although it had the time. */
  get stuck(): readonly string[] {
    return this.#detector.stuck
  }

  /** Runs a move, and waits until the cluster has settled. Throws `InconclusiveRoundError` if it was disturbed. */
  async perform(move: LockstepMove): Promise<RecordedRound> {
    const obstacle = whyUnrunnable(this.statuses, move)
    if (obstacle !== undefined) throw new QuorateError("USAGE", `This move cannot be played: ${obstacle}.`)
    if (move.server !== undefined) {
      await this.act(move.server)
      return { server: move.server, ...(await this.rest()) }
    }
    const { requests } = move
    const answers = await this.send(requests)
    const observed = await this.rest()
    return { requests, answers: resolveEarlyTimeouts(answers, requests, this.#snapshot), ...observed }
  }

  /** Signals or starts a server without waiting for the cluster to settle, so a pause can end within its session. */
  async act(event: ServerEvent): Promise<void> {
    await this.#servers.act(event)
    this.#monitor.note(event)
  }

  /** Begins a controlled shutdown. The broker serves clients until it ends, which can need all pauses to end. */
  beginStop(id: number): WaitForStop {
    this.#monitor.note({ is: "stop", role: "broker", id })
    return this.#servers.beginStop(id)
  }

  /** Sends requests to the leaders and the controller of the last snapshot, and waits only for the responses. */
  send(requests: RequestsByTopic): Promise<ResponsesByTopic> {
    return send(this.#servers, this.#snapshot, requests)
  }

  /** The cluster now, settled or not, without its paused brokers. Undefined if the others do not respond. */
  async look(): Promise<ObservedCluster | undefined> {
    const snapshot = this.#servers.canDescribe ? await takeSnapshot(this.#servers) : undefined
    if (typeof snapshot !== "object") return undefined
    this.#snapshot = snapshot
    return toObserved(snapshot)
  }

  /**
   * Waits until the cluster has settled, which includes that each paused broker has lost its session. Throws
   * `InconclusiveRoundError` if it never settles, or was disturbed.
   */
  async rest(): Promise<ObservedCluster> {
    this.#snapshot = (await this.#detector.find(() => this.#candidate())).snapshot
    const lockedOut = this.#monitor.endRound(this.#snapshot.topics)
    const quorumLeader = this.shape.hasRelays && (await this.quorumLeader())
    return {
      ...(this.#servers.canDescribe && toObserved(this.#snapshot)),
      ...(quorumLeader !== undefined && { quorumLeader }),
      ...(lockedOut.length > 0 && { lockedOut }),
    }
  }

  /**
   * Waits until nothing is `missing` from the cluster, or until it has stood still for `stuckMs`. Paused brokers are
   * left out, and may keep their sessions. Their open fetches have ended when this returns.
   */
  async until(missing: (observed: ObservedCluster) => readonly string[], stuckMs: number): Promise<ObservedCluster> {
    const detector = new SettleDetector({ stuckMs, giveUpMs: startupPolling.seconds * 1000 + stuckMs })
    const { snapshot } = await detector.find(async () => {
      if (this.#isClosed) throw new Error("The cluster is closed.")
      const snapshot = await takeSnapshot(this.#servers)
      if (typeof snapshot === "string") return snapshot
      const observed = toObserved(snapshot)
      return {
        snapshot,
        text: JSON.stringify(observed),
        unfinished: missing(observed),
        flush: () => this.#barrier.drain(snapshot),
      }
    })
    this.#snapshot = snapshot
    return toObserved(snapshot)
  }

  /** The server of the quorum that leads. Undefined during an election, and without a quorum. */
  quorumLeader(): Promise<number | undefined> {
    return this.#servers.quorumLeader()
  }

  /** Ends all servers. It may be called at any time. */
  close(): Promise<void> {
    this.#isClosed = true
    return this.#servers.close()
  }

  async #candidate(): Promise<(SettleCandidate & { readonly snapshot: ClusterSnapshot }) | string> {
    if (this.#isClosed) throw new Error("The cluster is closed.")
    const servers = this.#servers
    await this.#monitor.checkProcesses()
    const snapshot = await takeStableSnapshot(servers, this.#snapshot)
    if (typeof snapshot === "string") return snapshot
    const replication = await findUnfinishedReplication(servers, snapshot)
    const { cut } = servers.statuses
    const unfinished = [
      ...this.#monitor.openSessions(),
      ...snapshot.unfinished,
      ...findStaleMetadata(snapshot, cut),
      ...replication,
    ]
    return {
      snapshot,
      unfinished,
      text: JSON.stringify(toObserved(snapshot)),
      // A broker without a session may still fetch, and no unfinished work shows that.
      flush: () => (cut?.from === "quorum" ? this.#barrier.drain(snapshot) : this.#barrier.pass(snapshot)),
    }
  }
}

function toObserved({ topics, controller }: ClusterSnapshot): ObservedCluster {
  return { topics: Object.fromEntries(topics), ...(controller !== undefined && { controller }) }
}

/** Takes a snapshot once the servers agree on who is up and who leads them. A string says why they do not yet. */
async function takeStableSnapshot(servers: RealServers, before: ClusterSnapshot): Promise<ClusterSnapshot | string> {
  if (hasQuorum(servers.statuses) && (await servers.quorumLeader()) === undefined)
    return "the quorum has no stable leader"
  if (!servers.canDescribe) {
    // If nobody can name the leaders, they stay the same. Their followers go on fetching.
    const topics = await withLogs(servers, before.topics)
    return typeof topics === "string" ? topics : { topics, brokerMetadata: new Map(), unfinished: [] }
  }
  // Most of a round is the wait for a start or for the end of a session. So a cheap request comes first.
  const members = await fetchMetadata(servers, [])
  const snapshot = typeof members === "string" ? members : (findDisagreement(members) ?? (await takeSnapshot(servers)))
  return typeof snapshot === "string"
    ? snapshot
    : (findDisagreement(snapshot.brokerMetadata, snapshot.controller) ?? snapshot)
}
