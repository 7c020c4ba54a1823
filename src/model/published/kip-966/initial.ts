import type { Kip966Config } from "./config.ts"
import { blankFetcher, blankFollower, blankMetadata } from "./replica.ts"
import {
  brokerIds,
  type Kip966Broker,
  type Kip966BrokerId,
  type Kip966Partition,
  type Kip966State,
  type ReplicaMetadata,
} from "./state.ts"

/** The leader at first. */
const first: Kip966BrokerId = 1

/**
 * A partition without records, with broker 1 as its leader. Replicas outside the ISR are fenced, and have not read the
 * record with the present ISR.
 */
export function initialKip966(config: Kip966Config): Kip966State {
  const ids = brokerIds(config)
  const replicas = ids.slice(0, config.replicas ?? config.brokers)
  const isr = replicas.slice(0, config.initialIsr)
  const partition: Kip966Partition = {
    replicas,
    isr,
    elr: [],
    lastKnownElr: [],
    leader: first,
    leaderEpoch: 1,
    partitionEpoch: isr.length === replicas.length ? 1 : 2,
    adding: [],
    removing: [],
  }
  const unfenced = ids.filter((id) => isr.includes(id) || !replicas.includes(id))
  return {
    partition,
    metadataLog: [partition],
    unfenced,
    registrations: Object.fromEntries(ids.map((id) => [id, { brokerEpoch: id, incarnationId: id }])),
    brokers: Object.fromEntries(
      ids.map((id) => [id, initialBroker(id, ids, partition, unfenced.includes(id) ? [partition] : [])]),
    ),
    messages: {},
    discarded: {},
    counters: {
      incarnation: ids.length + 1,
      brokerEpoch: ids.length,
      noDataLossShutdown: 0,
      dataLossShutdown: 0,
      fenceBroker: 0,
      leaderShrinkIsr: 0,
      reassignment: 0,
    },
    seen: { sent: [], acked: [], refused: [], trueHwm: 1, consumed: [] },
  }
}

function initialBroker(
  id: Kip966BrokerId,
  ids: readonly Kip966BrokerId[],
  partition: Kip966Partition,
  metadataLog: readonly Kip966Partition[],
): Kip966Broker {
  const others = ids.filter((other) => other !== id)
  const isReplica = partition.replicas.includes(id)
  const role = id === first ? "Leader" : "Follower"
  const follows = { partition: { fetchOffset: 1, lastFetchedEpoch: 0, delayed: false }, pendingResponse: false }
  return {
    status: "RUNNING",
    brokerEpoch: id,
    incarnationId: id,
    registered: true,
    metadataLog,
    metadata: isReplica ? initialMetadata(partition, partition.isr.includes(id)) : blankMetadata,
    partitionStatus: isReplica ? role : null,
    log: [],
    hwm: 1,
    fetchers: Object.fromEntries(others.map((other) => [other, other === first ? follows : blankFetcher])),
    leso: id === first ? 1 : null,
    replicaState: Object.fromEntries(others.map((other) => [other, blankFollower])),
    pendingAp: { epoch: 0, request: null },
    firstWritten: null,
  }
}

/** Replicas outside the ISR still know the time when all replicas were in it. */
function initialMetadata(partition: Kip966Partition, isInSync: boolean): ReplicaMetadata {
  const { replicas, leader, leaderEpoch } = partition
  const isr = isInSync ? partition.isr : replicas
  const partitionEpoch = isInSync ? partition.partitionEpoch : 1
  return { replicas, isr, maximalIsr: isr, leader, leaderEpoch, partitionEpoch }
}
