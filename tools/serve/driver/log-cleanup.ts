import type { BrokerAndPartition } from "../../../src/model/broker/actions/participants.ts"
import type { PartitionName } from "../../../src/model/broker/ids.ts"
import { replicaName } from "../../../src/model/broker/names.ts"
import { startLogAt } from "../../../src/model/broker/replica/log.ts"
import { invariant } from "../../../src/support/errors.ts"
import { forgetProducers } from "../model/active-producers.ts"
import type { ServedModel, ServedReplica } from "../model/cluster.ts"
import { applyCleaning, type CleaningResult } from "../model/compacted-log.ts"

/**
 * The steps by which one replica drops old data. A server chooses them, because only it knows sizes, times and keys.
 */
export class LogCleanup {
  readonly #cluster: ServedModel
  readonly #markUnsettled: (partition: PartitionName) => void

  constructor(cluster: ServedModel, markUnsettled: (partition: PartitionName) => void) {
    this.#cluster = cluster
    this.#markUnsettled = markUnsettled
  }

  clean(place: BrokerAndPartition, cleaning: CleaningResult): void {
    applyCleaning(this.#replicaAt(place), cleaning)
  }

  /** If the replica is the leader, its followers do the same after their next fetch. */
  deleteBelow(place: BrokerAndPartition, offset: number): void {
    startLogAt(this.#cluster.kraft.kafka.behaviour, this.#replicaAt(place), offset)
    this.#markUnsettled(place.partition)
  }

  forgetProducers(place: BrokerAndPartition, ids: readonly string[]): void {
    forgetProducers(this.#replicaAt(place), ids)
  }

  #replicaAt({ broker, partition }: BrokerAndPartition): ServedReplica {
    const replica = this.#cluster.state.replicas[replicaName(broker, partition)]
    invariant(replica, `broker ${broker} has no replica of ${partition}`)
    return replica
  }
}
