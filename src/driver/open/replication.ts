import type { ReplicaPair } from "../../model/broker/actions/participants.ts"
import type { BrokerId, PartitionName } from "../../model/broker/ids.ts"
import type { FetchMessage } from "../../model/broker/messages.ts"
import { brokerProcess, replicaName } from "../../model/broker/names.ts"
import { postponesTruncation } from "../../model/broker/replica/fetch-result.variants.ts"
import { memoizeOne } from "../../model/memoized.ts"
import { type LinkName, linkName } from "../../model/network/state.ts"
import type { OpenCluster } from "../../model/open/cluster.ts"
import { type Outcome, runRounds } from "./rounds.ts"
import { attempt } from "./steps.ts"

const handlerOf = memoizeOne((kind: FetchMessage["kind"]) => `Handle${kind}` as const)

/** Takes the steps between leaders and followers, for one partition at a time. */
export class Replication {
  /** Followers whose fetches do not arrive. */
  readonly heldBack = new Set<BrokerId>()
  /** Leaders at which no fetch arrives. */
  readonly unheard = new Set<BrokerId>()
  /** The members of each ISR that are behind a leader, and cannot catch up now. */
  readonly lagging = new Map<PartitionName, readonly ReplicaPair[]>()
  readonly #open: OpenCluster
  readonly #links: readonly { readonly from: BrokerId; readonly to: BrokerId; readonly link: LinkName }[]

  constructor(open: OpenCluster) {
    const { brokers } = open.kraft.kafka
    this.#open = open
    this.#links = brokers.flatMap((from) =>
      brokers
        .filter((to) => to !== from)
        .map((to) => ({ from, to, link: linkName(brokerProcess(from), brokerProcess(to)) })),
    )
  }

  /** After an append, only messages need to move. After any other change, brokers may also have to send a request again. */
  settle(partition: PartitionName, isDisturbed: boolean): Outcome {
    const { state, kraft } = this.#open
    const lagging: ReplicaPair[] = []
    let longest = 0
    for (const broker of kraft.kafka.brokers)
      longest = Math.max(longest, state.replicas[replicaName(broker, partition)]?.log.length ?? 0)
    const outcome = runRounds(
      () => this.#deliver(partition) || (isDisturbed && this.#retry(partition)),
      () => this.#stateOf(partition),
      2 * longest * kraft.kafka.brokers.length,
    )
    for (const leader of kraft.kafka.brokers) {
      const replica = state.replicas[replicaName(leader, partition)]
      for (const follower of replica?.leadership?.isr ?? [])
        if (follower !== leader && replica?.leadership?.followers[follower] !== replica?.log.length)
          lagging.push({ leader, follower, partition })
    }
    if (lagging.length > 0) this.lagging.set(partition, lagging)
    else this.lagging.delete(partition)
    return outcome
  }

  #stateOf(partition: PartitionName): unknown {
    const { state, kraft } = this.#open
    return [
      kraft.kafka.brokers.map((broker) => state.replicas[replicaName(broker, partition)]),
      Object.values(state.fetchChannels).map((channel) => channel.filter((one) => one.partition === partition)),
    ]
  }

  #deliver(partition: PartitionName): boolean {
    let hasMoved = false
    for (const { from, to, link } of this.#links) {
      const channel = this.#open.state.fetchChannels[link] ?? []
      // A step removes its message, which moves only the later ones.
      for (let at = channel.length - 1; at >= 0; at -= 1) {
        const message = channel[at]
        if (message?.partition !== partition) continue
        const pair =
          "result" in message ? { follower: to, leader: from, partition } : { follower: from, leader: to, partition }
        if (
          !this.heldBack.has(pair.follower) &&
          !this.unheard.has(pair.leader) &&
          attempt(this.#open, handlerOf(message.kind), pair)
        )
          hasMoved = true
      }
    }
    return hasMoved
  }

  #retry(partition: PartitionName): boolean {
    const open = this.#open
    const { brokers, behaviour } = open.kraft.kafka
    return brokers.some(
      (broker) =>
        (postponesTruncation(behaviour) && attempt(open, "TruncateDiverged", { follower: broker, partition })) ||
        attempt(open, "RetryFetch", { follower: broker, partition }) ||
        attempt(open, "RetryAlterPartition", { broker, partition }),
    )
  }
}
