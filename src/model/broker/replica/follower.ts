import type { Draft } from "immer"
import { send } from "../../network/channels.ts"
import type { Behaviour, Kafka } from "../config.ts"
import type { PartitionState } from "../messages.ts"
import { brokerProcess, replicaName } from "../names.ts"
import type { BrokerId, DataPlane, PartitionName, Replica } from "../state.ts"
import { refuseWaiting } from "./leader.ts"
import { logEnd, truncate } from "./log.ts"

/** Whether a follower's requests carry its leader epoch, so that the leader can refuse an outdated one (KIP-320). */
const sendsLeaderEpoch = ({ truncation }: Behaviour): boolean => truncation === "kip320" || truncation === "fetch"

/** Whether a follower asks where its last epoch ends before it fetches (from KIP-101 until KIP-595). */
const truncatesBeforeFetching = ({ truncation }: Behaviour): boolean =>
  truncation === "kip101" || truncation === "kip279" || truncation === "kip320"

type LeaderAndEpoch = Pick<Replica, "leader" | "leaderEpoch">

/**
 * Makes a replica a follower in a new leader epoch: it gives up leadership and restarts its fetcher
 * (Partition.makeFollower, ReplicaManager.makeFollowers).
 */
export function becomeFollower(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  next: PartitionState,
  before: LeaderAndEpoch,
): void {
  const { behaviour } = kafka
  const replica = draft.replicas[replicaName(broker, next.partition)]
  if (!replica || keepsFetcher(behaviour, before, next)) return
  refuseWaiting(draft, broker, next.partition)
  replica.leadership = null
  if (startsAtHighWatermark(behaviour, replica)) truncate(behaviour, replica, replica.highWatermark)
  const asks = truncatesBeforeFetching(behaviour) && replica.epochs.length > 0
  const hasFailed = isThreadDead(kafka, draft, broker, { ...next, formerLeader: before.leader })
  replica.fetcher = { state: hasFailed ? "failed" : asks ? "truncating" : "fetching", awaiting: false }
  if (!hasFailed) sendNextRequest(kafka, draft, broker, next.partition)
}

/**
 * Before KIP-461 one thread fetched all partitions of a leader, and an error in one of them ended it. The manager of the fetchers
 * gave further partitions to the dead thread, until it had none left (AbstractFetcherManager.addFetcherForPartitions).
 */
function isThreadDead(
  { behaviour, partitions }: Kafka,
  { replicas }: Draft<DataPlane>,
  broker: BrokerId,
  { partition, leader, formerLeader }: Pick<PartitionState, "partition" | "leader"> & { formerLeader: BrokerId | null },
): boolean {
  if (behaviour.fetcherFailure === "onePartition") return false
  return partitions.some((other) => {
    const replica = replicas[replicaName(broker, other)]
    const fetchedFrom = other === partition ? formerLeader : replica?.leader
    return replica?.fetcher?.state === "failed" && fetchedFrom === leader
  })
}

/** Stops all fetchers of a leader's partitions after one has failed, if they share the thread that died. */
export function failTogether(kafka: Kafka, { replicas }: Draft<DataPlane>, broker: BrokerId, leader: BrokerId): void {
  if (kafka.behaviour.fetcherFailure === "onePartition") return
  for (const partition of kafka.partitions) {
    const replica = replicas[replicaName(broker, partition)]
    if (replica?.fetcher && replica.leader === leader && replica.fetcher.state !== "fenced")
      replica.fetcher = { state: "failed", awaiting: false }
  }
}

/** In versions before KIP-320 a follower kept its fetcher if the leader was still the same broker (KAFKA-7164). */
function keepsFetcher({ becomeFollower: when }: Behaviour, before: LeaderAndEpoch, next: LeaderAndEpoch): boolean {
  if (when === "eachEpoch" || before.leader !== next.leader) return false
  return when === "otherLeader" || next.leaderEpoch <= before.leaderEpoch + 1
}

/**
 * Whether a new follower truncates to its high watermark: always before KIP-101, and since then only if its log has no
 * epochs.
 */
function startsAtHighWatermark({ truncation }: Behaviour, { epochs }: Pick<Replica, "epochs">): boolean {
  return truncation === "highWatermark" || (truncation !== "none" && epochs.length === 0)
}

/** Sends the request that the fetcher of a partition needs next. */
export function sendNextRequest(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  partition: PartitionName,
): void {
  const replica = draft.replicas[replicaName(broker, partition)]
  if (!replica?.fetcher || replica.leader === null) return
  replica.fetcher.awaiting = true
  const leaderEpoch = sendsLeaderEpoch(kafka.behaviour) ? replica.leaderEpoch : null
  const lastEpoch = replica.epochs.at(-1)?.epoch ?? null
  const [from, to] = [brokerProcess(broker), brokerProcess(replica.leader)]
  const topic = kafka.sendsTopicIds ? { topicId: replica.topicId } : {}
  if (replica.fetcher.state === "truncating" && lastEpoch !== null) {
    send(draft.fetchChannels, from, to, {
      kind: "OffsetsForLeaderEpoch",
      partition,
      leaderEpoch,
      epoch: lastEpoch,
      ...topic,
    })
  } else if (replica.fetcher.state === "outOfRange") {
    send(draft.fetchChannels, from, to, { kind: "ListOffsets", partition, leaderEpoch, ...topic })
  } else {
    replica.fetcher.state = "fetching"
    const lastFetchedEpoch = kafka.behaviour.truncation === "fetch" ? lastEpoch : null
    const brokerEpoch = draft.brokers[broker]?.brokerEpoch ?? null
    const sendsBrokerEpoch = kafka.behaviour.brokerEpochInAlterPartition === "compared" && brokerEpoch !== null
    send(draft.fetchChannels, from, to, {
      kind: "Fetch",
      partition,
      offset: logEnd(replica),
      leaderEpoch,
      lastFetchedEpoch,
      ...topic,
      ...(sendsBrokerEpoch ? { brokerEpoch } : {}),
    })
  }
}
