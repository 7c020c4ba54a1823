import type { Components } from "../../../engine/model.ts"
import type { BrokerId } from "../../broker/state.ts"
import type { PublishedConfig } from "./config.ts"

/** One record in a log. No other record has its id. */
export interface PublishedLogEntry {
  readonly id: number
  readonly epoch: number
}

/** The leader, or null if there is none, and the in-sync replicas in order of their ids. */
export interface LeaderAndIsr {
  readonly leader: BrokerId | null
  readonly isr: readonly BrokerId[]
}

/** A replica, with the leader and ISR that it has last received. The epoch is −1 before the first request. */
export interface PublishedReplica extends LeaderAndIsr {
  readonly log: readonly PublishedLogEntry[]
  readonly highWatermark: number
  readonly leaderEpoch: number
}

/** What ZooKeeper stores. The epoch is −1 before the first election. */
interface Quorum extends LeaderAndIsr {
  readonly leaderEpoch: number
}

/** A partition in the published specifications of replication. The next leader epoch is the stored one plus one. */
export interface PublishedState {
  readonly replicas: Readonly<Record<BrokerId, PublishedReplica>>
  readonly quorum: Quorum
  /** The LeaderAndIsr request of each leader epoch. It can arrive late, several times, or never. */
  readonly requests: Readonly<Record<number, LeaderAndIsr>>
  readonly nextRecordId: number
}

/** The values that actions choose from, in a fixed order. */
export interface ReplicationChoices {
  readonly replicas: readonly BrokerId[]
  /** Every two replicas, once in each role. */
  readonly pairs: readonly LeaderFollowerPair[]
  readonly leaderEpochs: readonly number[]
}

export interface LeaderFollowerPair {
  readonly leader: BrokerId
  readonly follower: BrokerId
}

/** Every field of a replica and every request is a component. */
export const publishedComponents: Components<PublishedState> = {
  replicas: "eachField",
  quorum: "each",
  requests: "each",
  nextRecordId: "one",
}

export const replicaIds = (replicas: number): BrokerId[] => Array.from({ length: replicas }, (_, index) => index + 1)

/** All values within the bounds. */
export function listChoices({ replicas, maxLeaderEpoch }: PublishedConfig): ReplicationChoices {
  const ids = replicaIds(replicas)
  return {
    replicas: ids,
    pairs: ids.flatMap((leader) => ids.filter((id) => id !== leader).map((follower) => ({ leader, follower }))),
    leaderEpochs: Array.from({ length: maxLeaderEpoch + 1 }, (_, epoch) => epoch),
  }
}

/** Logs are empty, there is no leader, and all replicas are in sync. */
export function initialPartition({ replicas }: PublishedConfig): PublishedState {
  const ids = replicaIds(replicas)
  const replica: PublishedReplica = { log: [], highWatermark: 0, leaderEpoch: -1, leader: null, isr: [] }
  return {
    replicas: Object.fromEntries(ids.map((id) => [id, replica])),
    quorum: { leader: null, isr: ids, leaderEpoch: -1 },
    requests: {},
    nextRecordId: 0,
  }
}

/** A replica of a state, or of a draft of a state. */
export const replicaIn = <R>({ replicas }: { readonly replicas: Readonly<Record<BrokerId, R>> }, id: BrokerId): R =>
  replicas[id] as R
