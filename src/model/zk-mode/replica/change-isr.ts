import type { Draft } from "immer"
import { brokerProcess, replicaName } from "../../broker/names.ts"
import { buildIsrChange } from "../../broker/replica/isr-change.ts"
import type { StoredIsr } from "../../broker/replica/stored-isr.ts"
import type { BrokerId, Leadership, PartitionName } from "../../broker/state.ts"
import { canRequest } from "../../zookeeper/index.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"
import type { ZooKeeperPurpose } from "../zookeeper-purpose.ts"
import { submitIsrChange } from "./alter-partition-manager.ts"
import { writeIsr, writesIsrItself } from "./isr-in-zookeeper.ts"

/**
 * ZooKeeper has the ISR. Leaders write it there, or ask the controller to. A follower may join if the leader's metadata
 * lists it as live.
 */
export const isrInZooKeeper: StoredIsr = {
  canChange: canChangeIsr,
  isWaiting: isWaitingForZooKeeper,
  change: changeIsr,
  isEligible: ({ metadata }, leader, follower) => metadata[leader]?.brokers.includes(follower) === true,
}

/**
 * Whether a leader can change the ISR now. There is one change at a time. A leader that writes to ZooKeeper itself
 * needs a session. One that asks the controller must first have the response to its previous request, even if that response
 * no longer matters.
 */
function canChangeIsr(
  kafka: ZkKafka,
  state: Pick<ClusterState, "zkClients" | "brokers">,
  broker: BrokerId,
  partition: PartitionName,
  { pending }: Leadership,
): boolean {
  if (pending !== null) return false
  if (writesIsrItself(kafka)) return canRequest(state, brokerProcess(broker))
  return (state.brokers[broker]?.isrUpdates[partition]?.unsent ?? null) === null
}

/**
 * Whether a leader serves no clients of a partition. Before KIP-497 it kept the partition's lock while it wrote the
 * ISR, and appends and reads need that lock (Partition.maybeShrinkIsr). The write lasts while its request has no
 * response, or while the broker has no connection.
 */
function isWaitingForZooKeeper(
  kafka: ZkKafka,
  { zkClients, replicas }: Pick<ClusterState, "zkClients" | "replicas">,
  broker: BrokerId,
  partition: PartitionName,
): boolean {
  if (kafka.behaviour.isrWriteLock === "released" || !writesIsrItself(kafka)) return false
  if ((replicas[replicaName(broker, partition)]?.leadership?.pending ?? null) === null) return false
  const client = zkClients[brokerProcess(broker)]
  const isWrite = (purpose: ZooKeeperPurpose) => purpose.kind === "isrChange" && purpose.partition === partition
  return client?.phase !== "connected" || client.pending.some(({ purpose }) => isWrite(purpose as ZooKeeperPurpose))
}

/** Requests a new ISR, which is pending until the response arrives (Partition.prepareIsrExpand, prepareIsrShrink). */
function changeIsr(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  broker: BrokerId,
  partition: PartitionName,
  isr: readonly BrokerId[],
): void {
  const replica = draft.replicas[replicaName(broker, partition)]
  if (!replica?.leadership) return
  replica.leadership.pending = { isr: [...isr] }
  if (writesIsrItself(kafka)) writeIsr(kafka, draft, broker, partition, isr)
  else submitIsrChange(draft, broker, partition, buildIsrChange(kafka, draft, broker, replica, isr))
}
