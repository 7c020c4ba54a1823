import { dropFetches } from "../../../src/model/broker/actions/brokers/lifecycle.ts"
import type { BrokerId, PartitionName } from "../../../src/model/broker/ids.ts"
import { isUp } from "../../../src/model/broker/liveness.ts"
import type { FetchMessage } from "../../../src/model/broker/messages.ts"
import { brokerProcess, replicaName } from "../../../src/model/broker/names.ts"
import { postponesTruncation } from "../../../src/model/broker/replica/fetch-result.variants.ts"
import type { ReplicaPair } from "../../../src/model/broker/replica/state.ts"
import { memoizeOne } from "../../../src/model/memoized.ts"
import { type LinkName, linkName } from "../../../src/model/network/state.ts"
import type { ServedModel } from "../model/cluster.ts"
import { runRounds, type SettleOutcome } from "./rounds.ts"
import { tryStep } from "./steps.ts"

/** A follower that catches up needs a round for each fetch, and one for its response. */
const roundsPerFetch = 2

/** The name of the action that handles a message. It is cached, so that the string is not built for each message. */
const handlerOf = memoizeOne((kind: FetchMessage["kind"]) => `Handle${kind}` as const)

/** Takes the steps between leaders and followers, for one partition at a time. */
export class ReplicationDriver {
  /** Paused replication: the brokers whose own fetches do not arrive (`follower`), and those that no fetch reaches (`leader`). */
  readonly held = { follower: new Set<BrokerId>(), leader: new Set<BrokerId>() }
  /** The members of each ISR that are behind a leader, and cannot catch up now. */
  readonly lagging = new Map<PartitionName, readonly ReplicaPair[]>()
  readonly #cluster: ServedModel
  readonly #links: readonly { readonly from: BrokerId; readonly to: BrokerId; readonly link: LinkName }[]
  readonly #running = new Set<BrokerId>()

  constructor(cluster: ServedModel) {
    const { brokers } = cluster.kraft.kafka
    this.#cluster = cluster
    this.#links = brokers.flatMap((from) =>
      brokers
        .filter((to) => to !== from)
        .map((to) => ({ from, to, link: linkName(brokerProcess(from), brokerProcess(to)) })),
    )
  }

  /**
   * Each partition has its own fetch channels here, so that it can settle alone. This moves the messages that a
   * broker's step has put into the model's shared channels, and drops the fetches of brokers that have stopped.
   */
  followBrokers(): void {
    const { state, kraft, fetches } = this.#cluster
    for (const { link } of this.#links)
      for (const message of state.fetchChannels[link]?.splice(0) ?? [])
        fetches.get(message.partition)?.[link]?.push(message)
    for (const broker of kraft.kafka.brokers)
      if (isUp(state, broker)) this.#running.add(broker)
      else if (this.#running.delete(broker))
        for (const channels of fetches.values()) dropFetches(kraft.kafka, channels, broker)
  }

  /**
   * Replicates one partition until no step is left. After an append, only messages need to move. `isDisturbed` marks
   * any other change, after which brokers may also have to send a request again.
   */
  settle(partition: PartitionName, isDisturbed: boolean): SettleOutcome {
    const { state, kraft, fetches } = this.#cluster
    const replicas = kraft.kafka.brokers.map((broker) => state.replicas[replicaName(broker, partition)])
    const longest = replicas.reduce((most, one) => Math.max(most, one ? one.log.length - one.logStart : 0), 0)
    const common = state.fetchChannels
    // The model's steps read `fetchChannels`, so this partition's own channels take that place meanwhile.
    state.fetchChannels = fetches.get(partition) ?? common
    try {
      return runRounds(
        () => this.#deliver(partition) || (isDisturbed && this.#retry(partition)),
        () => [replicas, state.fetchChannels],
        roundsPerFetch * longest * replicas.length,
      )
    } finally {
      state.fetchChannels = common
      this.#noteLag(partition)
    }
  }

  #noteLag(partition: PartitionName): void {
    const { state, kraft } = this.#cluster
    const lagging: ReplicaPair[] = []
    for (const leader of kraft.kafka.brokers) {
      const replica = state.replicas[replicaName(leader, partition)]
      for (const follower of replica?.leadership?.isr ?? [])
        if (follower !== leader && replica?.leadership?.followers[follower] !== replica?.log.length)
          lagging.push({ leader, follower, partition })
    }
    if (lagging.length > 0) this.lagging.set(partition, lagging)
    else this.lagging.delete(partition)
  }

  #deliver(partition: PartitionName): boolean {
    let hasMoved = false
    for (const { from, to, link } of this.#links) {
      const channel = this.#cluster.state.fetchChannels[link] ?? []
      // The loop runs backwards, because a step removes its message from the channel, which shifts only the later ones.
      for (let at = channel.length - 1; at >= 0; at -= 1) {
        const message = channel[at] as FetchMessage
        // A message with a `result` is a response, and goes from the leader to the follower.
        const pair =
          "result" in message ? { follower: to, leader: from, partition } : { follower: from, leader: to, partition }
        if (this.held.follower.has(pair.follower) || this.held.leader.has(pair.leader)) continue
        if (tryStep(this.#cluster, handlerOf(message.kind), pair)) hasMoved = true
      }
    }
    return hasMoved
  }

  #retry(partition: PartitionName): boolean {
    const cluster = this.#cluster
    const { brokers, behaviour } = cluster.kraft.kafka
    return brokers.some(
      (broker) =>
        (postponesTruncation(behaviour) && tryStep(cluster, "TruncateDiverged", { follower: broker, partition })) ||
        tryStep(cluster, "RetryFetch", { follower: broker, partition }) ||
        tryStep(cluster, "RetryAlterPartition", { broker, partition }),
    )
  }
}
