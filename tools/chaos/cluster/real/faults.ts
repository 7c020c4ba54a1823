/*
 * The broker faults on real brokers. Leaders and coordinators move by a reassignment and a preferred election. A crash
 * first stops replication from the broker, and the broker restarts once the controller has fenced it. Relays between
 * the brokers hold the followers' fetches. A fault lasts until all replicas are in sync again.
 */

import { startupPolling } from "../../../real-servers/waiting.ts"
import type { MessageFields, RunningTimeout, StoredRecord, Undo } from "../../../serve/index.ts"
import { findError } from "../../../wire/kafka/errors.ts"
import type { ChaosRunContext } from "../../core/run-context.ts"
import type { ClusterFaults, ClusterPartition, FaultPhase, ObservedRequest } from "../interface.ts"
import { isCoordinatorTopic } from "../internal-topics.ts"
import type { DirectClient } from "./client.ts"
import { BrokerTrouble } from "./client.ts"
import type { ProxiedRequest } from "./connection.ts"
import type { RealMetadata } from "./metadata.ts"
import type { BrokerProxies } from "./proxies.ts"
import { lowerSizeLimit } from "./size-limit.ts"
import type { StartedBrokers } from "./start.ts"
import type { RealClusterView } from "./view.ts"

/** The application's traffic waits while leaders move, so that it meets the fault where the model has it. A longer wait would be a fault too. */
const freezeMsMax = 2000

/** Makes faults on real brokers, with signals, relays and admin requests. */
export class RealFaults implements ClusterFaults {
  readonly #context: ChaosRunContext
  readonly #client: DirectClient
  readonly #metadata: RealMetadata
  readonly #view: RealClusterView
  readonly #proxies: BrokerProxies
  /**
   * How many faults are at each stage. `injecting`: not in place yet. `changingBroker`: a broker is stopping or
   * restarting. `recovering`: waiting until the brokers are in sync. The last two hold back fetches of followers, and
   * writes.
   */
  readonly #counts = { injecting: 0, changingBroker: 0, recovering: 0, holdingReplication: 0, holdingWrites: 0 }
  /** Resolves when the cluster has noticed the last crash. */
  #failover: Promise<unknown> = Promise.resolve()

  constructor(
    context: ChaosRunContext,
    { client, metadata }: StartedBrokers,
    view: RealClusterView,
    proxies: BrokerProxies,
  ) {
    this.#context = context
    this.#client = client
    this.#metadata = metadata
    this.#view = view
    this.#proxies = proxies
  }

  phase(): FaultPhase {
    const { injecting, changingBroker, recovering } = this.#counts
    if (injecting > 0) return "injecting"
    return changingBroker + recovering > 0 ? "recovering" : "steady"
  }

  isReplicationHeld(): boolean {
    return this.#counts.holdingReplication > 0
  }

  areWritesHeld(): boolean {
    return this.#counts.holdingWrites > 0
  }

  /** Trouble with the brokers leaves the run undecided. */
  readonly report = (error: unknown): undefined => {
    if (error instanceof BrokerTrouble) this.#context.journal.add("harnessError", { message: error.message })
    else if (!this.#client.isStopped) this.#context.fail(error)
  }

  crash(broker: number): Undo {
    return this.#kill(broker, false)
  }

  loseDisk(broker: number): void {
    const restart = this.#kill(broker, true)
    restart()
  }

  shutDown(broker: number): Undo {
    const metadata = this.#metadata
    metadata.down.add(broker)
    const stopped = this.#client.servers.processes.stop(`${broker}`).then(() => this.#proxies.cut(broker))
    const hasHandedOver = async () =>
      (await metadata.refresh()) && metadata.partitions.every(({ leader }) => leader !== broker)
    void this.#freeze(() => this.#client.until(`broker ${broker} to hand over its partitions`, hasHandedOver))
    return this.#prepareRestart(
      broker,
      this.#during("changingBroker", () => stopped),
      false,
    )
  }

  holdLeader(leader: number): Undo {
    const release = this.#holdFetches(this.#othersOf(leader).map((follower) => ({ follower, leader })))
    // If the leader has crashed, its last responses must not reach the followers after all.
    return () => void this.#failover.then(release)
  }

  holdBack(follower: number): Undo {
    return this.#holdFetches(this.#othersOf(follower).map((leader) => ({ follower, leader })))
  }

  cutClients(broker: number): Undo {
    return this.#proxies.cut(broker)
  }

  moveLeaders(partitions: readonly ClusterPartition[]): Promise<unknown> {
    return this.#freeze(() => this.#metadata.moveLeaders(partitions))
  }

  moveCoordinators(): Promise<unknown> {
    return this.#freeze(() =>
      this.#metadata.moveLeaders(this.#metadata.partitions.filter(({ topic }) => isCoordinatorTopic(topic))),
    )
  }

  async compact(topic: string): Promise<readonly StoredRecord[]> {
    const removed = await this.#holdWrites(
      ({ api }) => api === "Produce" || api === "EndTxn",
      async () => {
        await this.#client.until(`the records of ${topic}`, () => this.#view.logs.refresh())
        return this.#view.cleaner.compact(topic)
      },
    )
    return removed ?? []
  }

  rejectWrite(request: ObservedRequest): Promise<unknown> {
    const { body, topicName, chunk, outcome } = request as ProxiedRequest
    const topics = (body.topicData as MessageFields[]).map(topicName)
    // The size limit is lowered for the whole topic, so the writes of other chunks wait until it is restored. This
    // write's response waits too, because a retry would be rejected as well. A chunk is the requests that the proxy has
    // read together.
    return this.#holdWrites(
      (other) => other.api === "Produce" && (other.chunk === chunk) === (other.response !== undefined),
      async () => {
        const lowered = Promise.all(topics.map((topic) => lowerSizeLimit(this.#client, this.#metadata, topic)))
        request.hold(lowered)
        const restores = await lowered
        const response = await outcome
        await Promise.all(restores.map((restore) => restore()))
        if (body.acks !== 0 && findError(response) !== "MESSAGE_TOO_LARGE")
          throw new BrokerTrouble("the write that was to fail as too large had another outcome")
      },
    )
  }

  async expire(isChosen: (timeout: RunningTimeout) => boolean): Promise<void> {
    const chosen = this.#view.timeouts().filter(isChosen)
    const keepsAlive = ({ body, response }: ProxiedRequest): boolean =>
      response === undefined &&
      chosen.some(({ kind, id }) =>
        kind === "transaction" ? body.transactionalId === id : body.groupId === id && "memberId" in body,
      )
    const release = this.#proxies.hold(keepsAlive)
    await this.waitForExpiry(({ key }) => chosen.some((one) => one.key === key))
    release()
  }

  waitForExpiry(isChosen: (timeout: RunningTimeout) => boolean): Promise<unknown> {
    const view = this.#view
    return this.#during("injecting", async () => {
      await this.#client.until("the coordinators", () => view.refresh())
      const longestMs = Math.max(
        0,
        ...view
          .timeouts()
          .filter(isChosen)
          .map(({ ms = 0 }) => ms),
      )
      await this.#client.until(
        "a timeout to expire",
        () => !view.timeouts().some(isChosen),
        longestMs / 1000 + startupPolling.seconds,
      )
    })
  }

  settle(): Promise<unknown> {
    const counts = this.#counts
    return this.#during("recovering", async () => {
      await this.#client.until(
        "other faults",
        () => counts.changingBroker + counts.holdingReplication === 0,
        Number.POSITIVE_INFINITY,
      )
      await this.#metadata.refresh()
      await this.#client.until(
        "the brokers to recover",
        async () => this.#metadata.isSettled && (await this.#view.refresh()) && this.#metadata.isSettled,
      )
    })
  }

  #othersOf(broker: number): readonly number[] {
    return this.#client.servers.plan.brokers.filter((one) => one !== broker)
  }

  #kill(broker: number, losesDisk: boolean): Undo {
    this.#metadata.down.add(broker)
    const reconnect = this.#proxies.cut(broker)
    const fenced = this.#during("changingBroker", async () => {
      await this.#client.servers.processes.kill(`${broker}`)
      await this.#client.until(`broker ${broker} to be fenced`, () => !this.#metadata.unfenced.includes(broker))
      return reconnect
    })
    this.#failover = fenced
    return this.#prepareRestart(broker, fenced, losesDisk)
  }

  /**
   * Returns the undo of a crash or a shutdown, which restarts the broker. `ended` resolves when the broker is gone,
   * with the function that lets clients connect again, or with undefined if that has failed.
   */
  #prepareRestart(broker: number, ended: Promise<Undo | undefined>, losesDisk: boolean): Undo {
    const client = this.#client
    const { servers } = client
    let hasBegun = false
    const serves = async (): Promise<boolean> => {
      if (!servers.isRunning(broker))
        throw new BrokerTrouble(`broker ${broker} did not restart: ${servers.processes.lastLines(`${broker}`)}`)
      return (await client.ask(broker, "Metadata", { topics: [] })) !== undefined
    }
    return () => {
      if (hasBegun) return
      hasBegun = true
      void this.#during("changingBroker", async () => {
        const reconnect = await ended
        if (reconnect === undefined || client.isStopped) return
        if (losesDisk) servers.replaceDisk(broker)
        servers.restart(broker)
        await client.until(`broker ${broker} to restart`, serves)
        reconnect()
        this.#metadata.down.delete(broker)
      })
    }
  }

  #holdFetches(pairs: readonly { readonly follower: number; readonly leader: number }[]): Undo {
    const { links } = this.#client.servers
    let isHeld = true
    this.#counts.holdingReplication += 1
    for (const { follower, leader } of pairs) links.holdFetches(follower, leader)
    return () => {
      if (!isHeld) return
      isHeld = false
      this.#counts.holdingReplication -= 1
      for (const { follower, leader } of pairs) links.releaseFetches(follower, leader)
    }
  }

  #holdWrites<Result>(
    isChosen: (request: ProxiedRequest) => boolean,
    inject: () => Promise<Result>,
  ): Promise<Result | undefined> {
    const release = this.#proxies.hold(isChosen)
    return this.#during("holdingWrites", () => this.#during("injecting", inject)).finally(release)
  }

  /** Holds back all of the application's traffic while `inject` runs, for at most `freezeMsMax`. */
  #freeze(inject: () => Promise<unknown>): Promise<unknown> {
    const release = this.#proxies.hold(() => true)
    this.#context.clock.after(freezeMsMax, release)
    return this.#during("injecting", inject).finally(release)
  }

  /** Counts a fault as being at `stage` while `work` runs. Undefined if the work has failed, which is reported. */
  async #during<Result>(
    stage: "injecting" | "changingBroker" | "recovering" | "holdingWrites",
    work: () => Promise<Result>,
  ): Promise<Result | undefined> {
    this.#counts[stage] += 1
    const result = await work().catch(this.report)
    this.#counts[stage] -= 1
    return result
  }
}
