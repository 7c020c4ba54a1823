import type { Draft } from "immer"
import { brokerProcess, replicaName } from "../../broker/names.ts"
import { advanceHighWatermark } from "../../broker/replica/high-watermark.ts"
import { isSameIsr } from "../../broker/replica/isr-change.ts"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import { request, type ZkResult } from "../../zookeeper/index.ts"
import type { ZkKafka } from "../kafka.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"
import type { ZooKeeperPurpose } from "../zookeeper-purpose.ts"

/**
 * Before KIP-497 a leader wrote a new ISR to ZooKeeper itself. The write is conditional on the version that the leader
 * knows. In the same batch the leader reads what is stored, and notifies the controller.
 */
export function writeIsr(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  broker: BrokerId,
  partition: PartitionName,
  isr: readonly BrokerId[],
): void {
  const replica = draft.replicas[replicaName(broker, partition)]
  if (!replica?.leadership) return
  const { leaderEpoch, partitionEpoch, leadership } = replica
  const path = paths.state(partition)
  const data = { leader: broker, leaderEpoch, isr: [...isr], controllerEpoch: leadership.controllerEpoch }
  const version = kafka.behaviour.isrWrite === "conditional" ? partitionEpoch : -1
  const purpose: ZooKeeperPurpose = { kind: "isrChange", partition, leaderEpoch }
  request(
    draft,
    brokerProcess(broker),
    [
      { op: "setData", path, data, version },
      { op: "getData", path },
      { op: "create", path: paths.isrChange, data: partition, sequential: true },
    ],
    purpose,
  )
}

/**
 * Handles ZooKeeper's response to that write. If the node had another version, the leader looks at what is stored. The
 * state may be its own earlier write, whose response was lost; then it counts. Otherwise a controller has written it, and
 * the change stays pending until the controller's LeaderAndIsr arrives (ReplicationUtils.checkLeaderAndIsrZkData).
 */
export function handleIsrWrite(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  broker: BrokerId,
  { partition, leaderEpoch }: Extract<ZooKeeperPurpose, { kind: "isrChange" }>,
  [written, stored]: readonly ZkResult[],
): void {
  const replica = draft.replicas[replicaName(broker, partition)]
  const leadership = replica?.leadership
  if (!replica || !leadership?.pending || replica.leaderEpoch !== leaderEpoch) return
  if (written?.ok && written.version !== undefined) {
    leadership.isr = leadership.pending.isr
    replica.partitionEpoch = written.version
  } else if (kafka.behaviour.isrWriteConflict === "skipped") {
    return
  } else {
    const state = stored?.ok ? (stored.data as { leader: BrokerId | null; leaderEpoch: number; isr: BrokerId[] }) : null
    if (!stored?.ok || state?.leader !== broker || state.leaderEpoch !== leaderEpoch) return
    if (!isSameIsr(state.isr, leadership.pending.isr)) return
    leadership.isr = [...state.isr]
    replica.partitionEpoch = stored.version ?? replica.partitionEpoch
  }
  leadership.pending = null
  advanceHighWatermark(kafka, draft, broker, partition)
}

/** Before KIP-497 leaders wrote ISRs to ZooKeeper themselves. */
export const writesIsrItself = ({ behaviour }: ZkKafka): boolean => behaviour.isrChange === "zooKeeper"
