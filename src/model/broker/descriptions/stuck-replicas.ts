import type { Where } from "../../../engine/index.ts"
import { connected } from "../../network/channels.ts"
import { formatBrokerIds, selectWhere } from "../../timeline-parts.ts"
import { isUp } from "../liveness.ts"
import { brokerProcess, replicaName, topicOf } from "../names.ts"
import type { BrokerId, DataPlane, Replica } from "../state.ts"
import type { CommittedPartition, StoredMetadata } from "../stored-metadata.ts"
import { brokerIds } from "./focus.ts"
import { isSameSet } from "./leaders.ts"
import { findStoredPartition } from "./stored.ts"

/**
 * Explains a liveness violation about a partition, after the faults have healed and the cluster has settled. The
 * sentences say what is wrong with the stored ISR, and give the most basic problem of each running broker.
 */
export function explainStuckReplicas(
  state: DataPlane,
  metadata: StoredMetadata,
  { partition }: Where,
): readonly string[] {
  const stored = findStoredPartition(metadata, String(partition))
  if (stored === undefined) return []
  const { isr, replicas, leader } = stored
  const { minInsyncReplicas = 1 } = metadata.topics[topicOf(stored.partition)] ?? {}
  const down = isr.filter((broker) => !isUp(state, broker))
  const away = stored.target.filter((broker) => !isUp(state, broker) && !isr.includes(broker))
  const foreign = isr.filter((broker) => !replicas.includes(broker))
  const running = brokerIds(state).filter((broker) => isUp(state, broker))
  return [
    ...selectWhere(
      [down.length > 0, `The ISR has ${formatBrokerIds(down)}, which ${down.length > 1 ? "are" : "is"} down.`],
      [away.length > 0, `Of the replicas, ${formatBrokerIds(away)} ${away.length > 1 ? "are" : "is"} down.`],
      [foreign.length > 0, `The ISR has ${formatBrokerIds(foreign)}, but the replicas are ${replicas}.`],
      [
        leader !== null && isr.length < minInsyncReplicas,
        `The ISR is smaller than min.insync.replicas ${minInsyncReplicas}.`,
      ],
    ),
    ...running.flatMap((broker) =>
      findProblems(state, stored, broker)
        .slice(0, 1)
        .map((text) => `Broker ${broker} ${text}.`),
    ),
  ]
}

/** What is wrong with a running broker, the most basic first. */
function findProblems(state: DataPlane, stored: CommittedPartition, broker: BrokerId): readonly string[] {
  const { partition, leader, leaderEpoch, topicId, replicas } = stored
  const replica = state.replicas[replicaName(broker, partition)]
  if (!replicas.includes(broker))
    return selectWhere([
      replica?.leadership || replica?.fetcher,
      "is no longer assigned the partition, but has not stopped its replica",
    ])
  if (!replica) return [`has no log of ${partition}`]
  const basic = selectWhere(
    [replica.isOffline, "has its replica on a failed disk"],
    [replica.topicId !== topicId, `has a log with topic id ${replica.topicId}, but the stored id is ${topicId}`],
  )
  if (leader === null)
    return [...basic, `is running ${stored.isr.includes(broker) ? "and is in" : "outside"} the ISR, and is not elected`]
  return [
    ...basic,
    ...selectWhere(
      [!replica.inUse || replica.leaderEpoch < 0, "has not been made leader or follower since it started"],
      [
        replica.leaderEpoch !== leaderEpoch,
        `is in leader epoch ${replica.leaderEpoch}, but the stored one is ${leaderEpoch}`,
      ],
    ),
    ...(broker === leader
      ? findLeaderProblems(replica, stored, state.brokers[broker]?.isrUpdates[partition]?.inFlight != null)
      : findFollowerProblems(state, replica, broker, leader, partition)),
  ]
}

function findLeaderProblems(
  { leadership, partitionEpoch, replicas, highWatermark, log }: Replica,
  stored: CommittedPartition,
  isAsking: boolean,
): readonly string[] {
  if (leadership === null) return ["does not know that it leads"]
  const { isr, pending } = leadership
  const { partitionEpoch: newest = partitionEpoch } = stored
  return selectWhere(
    [pending && isAsking, `keeps requesting the ISR ${pending?.isr}`],
    [pending, `still waits for its change to the ISR ${pending?.isr}, and requests no other`],
    [!isSameSet(isr, stored.isr), `believes that the ISR is ${isr}`],
    [!isSameSet(replicas, stored.replicas), `believes that the replicas are ${replicas}`],
    [newest !== partitionEpoch, `knows partition epoch ${partitionEpoch}, but the stored one is ${newest}`],
    [highWatermark < log.length, `leaves its high watermark at ${highWatermark}, below its log end ${log.length}`],
  )
}

function findFollowerProblems(
  state: DataPlane,
  { fetcher, log, highWatermark }: Replica,
  broker: BrokerId,
  leader: BrokerId,
  partition: string,
): readonly string[] {
  const source = state.replicas[replicaName(leader, partition)]
  if (!source?.leadership) return []
  const isIdle = fetcher === null || fetcher.state === "fenced" || fetcher.state === "failed"
  return selectWhere(
    [isIdle, "does not fetch, and waits for a new leader epoch"],
    [!connected(state.links, brokerProcess(broker), brokerProcess(leader)), "cannot reach the leader"],
    [fetcher?.state === "truncating", "never learns where to truncate"],
    [log.length !== source.log.length, `has log end offset ${log.length}, but the leader has ${source.log.length}`],
    [
      highWatermark !== source.highWatermark,
      `has high watermark ${highWatermark}, but the leader has ${source.highWatermark}`,
    ],
  )
}
