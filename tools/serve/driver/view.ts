import type { Kafka } from "../../../src/model/broker/config.ts"
import type { BrokerId, PartitionName } from "../../../src/model/broker/ids.ts"
import { isServing, isUp } from "../../../src/model/broker/liveness.ts"
import type { ConsumerResult } from "../../../src/model/broker/messages.ts"
import { brokerProcess, replicaName } from "../../../src/model/broker/names.ts"
import { readRecord } from "../../../src/model/broker/replica/serve-consumer.ts"
import type { Replica } from "../../../src/model/broker/replica/state.ts"
import { reachesController } from "../../../src/model/kraft/brokers/reaches-controller.ts"
import type { Kraft } from "../../../src/model/kraft/kraft.ts"
import { newestVersion } from "../../../src/model/kraft/metadata-log.ts"
import { lastVersionOf, type Voter, type VoterId, voterIn } from "../../../src/model/kraft/quorum/voters.ts"
import type { MetadataImage } from "../../../src/model/kraft/state.ts"
import { connected } from "../../../src/model/network/channels.ts"
import type { TxnCoordinator } from "../../../src/model/transactions/state.ts"
import { outsideClient, type ServedModel } from "../model/cluster.ts"
import { isPossible, type ServedEvents } from "./steps.ts"

/** The metadata log and its readers. Each offset is one past the last batch, as in DescribeQuorum. */
export interface ServedQuorumView {
  /** The active controller. */
  readonly leader: VoterId | null
  readonly epoch: number
  readonly highWatermark: number
  readonly voters: readonly (Pick<Voter, "isUp" | "role"> & { readonly id: VoterId; readonly logEnd: number })[]
  readonly observers: readonly { readonly id: BrokerId; readonly logEnd: number }[]
}

/** All that a server can read of a served cluster. Nothing here changes it. */
export class ServedClusterView {
  /** The configuration, which the model's decisions take as an argument. */
  readonly kraft: Kraft
  readonly brokers: readonly BrokerId[]
  readonly controllers: readonly VoterId[]
  readonly #cluster: ServedModel

  constructor(cluster: ServedModel) {
    this.#cluster = cluster
    this.kraft = cluster.kraft
    this.brokers = cluster.kraft.kafka.brokers
    this.controllers = cluster.voters
  }

  /** What the active controller knows, or the last one knew. */
  get metadata(): MetadataImage {
    return newestVersion(this.#cluster.state).metadata
  }

  /** What a broker has read of it. */
  metadataAt(broker: BrokerId): MetadataImage {
    const { metadataLog, followers } = this.#cluster.state
    const position = followers[broker]?.position
    return metadataLog.versions.find(({ offset }) => offset === position)?.metadata ?? this.metadata
  }

  get nextTopicId(): number {
    return this.#cluster.state.counters.topicIds + 1
  }

  get quorum(): ServedQuorumView {
    const { state } = this.#cluster
    const { isActive, voter = null, epoch } = state.controller
    return {
      leader: isActive ? voter : null,
      epoch,
      highWatermark: state.metadataLog.committed + 1,
      voters: this.controllers.map((id) => {
        const { isUp, role } = voterIn(state, id)
        return { id, isUp, role, logEnd: lastVersionOf(state, id).offset + 1 }
      }),
      observers: this.brokers.flatMap((id) => {
        const position = state.followers[id]?.position ?? null
        return position === null ? [] : { id, logEnd: position + 1 }
      }),
    }
  }

  replica(broker: BrokerId, partition: PartitionName): Replica | null {
    return this.#cluster.state.replicas[replicaName(broker, partition)] ?? null
  }

  /** A consumer's fetch of one record. `kafka` carries its isolation level. */
  read(kafka: Kafka, broker: BrokerId, fetch: Parameters<typeof readRecord>[3]): ConsumerResult {
    return readRecord(kafka, this.#cluster.state, broker, fetch)
  }

  transactionCoordinator(broker: BrokerId): TxnCoordinator | null {
    return this.#cluster.state.coordinators[broker] ?? null
  }

  isUp(broker: BrokerId): boolean {
    return isUp(this.#cluster.state, broker)
  }

  isServing(broker: BrokerId): boolean {
    return isServing(this.#cluster.state, broker)
  }

  /** Whether clients can connect. */
  isReachable(broker: BrokerId): boolean {
    return this.isServing(broker) && connected(this.#cluster.state.links, outsideClient, brokerProcess(broker))
  }

  reachesController(broker: BrokerId): boolean {
    return reachesController(this.kraft, this.#cluster.state, broker)
  }

  /** A value that stays the same until the process of the broker stops or starts. */
  incarnationOf(broker: BrokerId): unknown {
    return this.#cluster.state.brokers[broker]
  }

  canHappen<Name extends keyof ServedEvents>(name: Name, choice: ServedEvents[Name]): boolean {
    return isPossible(this.#cluster, name, choice as never)
  }

  /**
   * The numbers of the batches that a log, a transactional write or a fetch response still names. A log is read
   * backwards, one entry for each batch.
   */
  liveBatches(): ReadonlySet<number | undefined> {
    const { replicas, calls } = this.#cluster.state
    const named = new Set<number | undefined>()
    for (const { log, logStart } of Object.values(replicas).filter((one) => one !== null))
      for (let at = log.length - 1; at >= logStart; at -= 1 + (log[at]?.offsetDelta ?? 0)) named.add(log[at]?.value)
    for (const call of Object.values(calls)) if (call?.request.kind === "Produce") named.add(call.request.written.value)
    for (const one of [...this.#cluster.fetches.values()].flatMap((channels) => Object.values(channels).flat()))
      if ("result" in one && "entry" in one.result) named.add(one.result.entry?.value)
    return named
  }
}
