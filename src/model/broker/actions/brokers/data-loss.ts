/**
 * What a lost disk or a lost log tail does to a broker's replicas. Besides damaging the logs, these functions write to
 * `history`, which only the properties read. It lets them tell a loss that Kafka allows from a violation: `atRisk` has
 * the first offset that an in-sync replica has lost, and `lostEpochs` has the last leader epoch of each damaged log.
 */
import type { Draft } from "immer"
import { current } from "../../../../engine/draft/index.ts"
import { retriesUnnumbered } from "../../client/producer.ts"
import type { Kafka } from "../../config.ts"
import { recordAffected, recordFailure, recordLostCopies } from "../../fault-history.ts"
import type { LossCause } from "../../history.ts"
import { replicaName } from "../../names.ts"
import { logEnd, recoverWithoutTail } from "../../replica/log.ts"
import type { BrokerId, DataPlane, PartitionName, Replica } from "../../state.ts"
import type { CommittedPartition, StoredMetadata } from "../../stored-metadata.ts"

/**
 * Damages the logs of a broker before it restarts, and records for the properties which records are lost. Kafka
 * guarantees nothing about records that a member of the ISR has lost (KIP-966). A broker counts as a member if the
 * metadata or any leader has it in the ISR. It also counts if a leader is about to add it while its earlier
 * registration still exists, because the controller cannot know of the restart yet. With KRaft, so does the only
 * replica that can still lead, in the ISR or not.
 *
 * `damage` returns what is left of a replica, or null if all of it is lost. It may change the replica in place, so all
 * that the history needs is read before.
 */
export function loseData(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  { brokers, partitions }: StoredMetadata,
  broker: BrokerId,
  damage: (replica: Draft<Replica>) => Draft<Replica> | null,
  cause: LossCause = "disk",
): void {
  for (const partition of kafka.partitions) {
    const name = replicaName(broker, partition)
    const replica = draft.replicas[name]
    if (!replica || replica.log.length === 0) continue
    const stored = partitions.find((each) => each.partition === partition)
    const key = `${replica.topicId}/${partition}`
    const isRegistered = brokers[broker] !== undefined
    const isInSync =
      stored?.isr.includes(broker) ||
      isLastToLead(stored, broker) ||
      isInKnownIsr(kafka, draft, broker, partition, isRegistered)
    // If retention has deleted the last record, only an upper bound of its epoch is known.
    const lastEpoch = replica.log.at(-1)?.epoch ?? replica.epochs.at(-1)?.epoch ?? stored?.leaderEpoch ?? -1
    // A producer that retries without sequence numbers can send a lost record again, so the properties need its value.
    const values = retriesUnnumbered(kafka.behaviour) && !kafka.isServed && replica.log.map((entry) => entry?.value)
    const { topicId } = replica
    const log = kafka.isServed ? [] : [...current(replica.log)]
    const after = damage(replica)
    recordAffected(draft, { topicId, partition }, log, cause, (offset) => after === null || offset >= logEnd(after))
    recordLostCopies(draft, { topicId, partition }, log, broker, after ? logEnd(after) : 0)
    if (values) recordLost(draft, values.slice(after ? logEnd(after) : 0))
    draft.replicas[name] = after
    const { atRisk, lostEpochs } = draft.history
    if (isInSync) atRisk[key] = Math.min(atRisk[key] ?? Number.POSITIVE_INFINITY, after ? logEnd(after) : 0)
    lostEpochs[`${broker}/${key}`] = Math.max(lostEpochs[`${broker}/${key}`] ?? -1, lastEpoch)
  }
  recordFailure(kafka, draft, broker, "unclean")
  if (!draft.history.lossy.includes(broker)) draft.history.lossy.push(broker)
}

/** A record that retention had deleted has no value. The log no longer shows that deletion, so it counts as lost. */
function recordLost({ history }: Draft<DataPlane>, values: readonly (number | undefined)[]): void {
  const lost = values.flatMap((value) => value ?? [...(history.deletedRecords ?? [])])
  history.lostRecords = [...new Set([...(history.lostRecords ?? []), ...lost])].sort((a, b) => a - b)
}

/** Whether a loss of power can take the last record of a log. */
export const canLoseTail = ({ behaviour }: Kafka): boolean =>
  behaviour.flushesEveryRecord !== true || behaviour.segmentFlush === "fileOnly"

/** The newest segments vanish from their directories (KAFKA-3968). They were flushed, so no property exempts the loss. */
export function loseFlushedSegments(kafka: Kafka, draft: Draft<DataPlane>, broker: BrokerId): void {
  for (const partition of kafka.partitions) {
    const replica = draft.replicas[replicaName(broker, partition)]
    if (replica) recoverWithoutTail(kafka.behaviour, replica)
  }
}

/** Whether no other broker is in the ISR or is an eligible leader replica. With ZooKeeper, the ISR is never empty. */
const isLastToLead = (stored: CommittedPartition | undefined, broker: BrokerId): boolean =>
  stored !== undefined && [...stored.isr, ...(stored.elr ?? [])].every((one) => one === broker)

/** Whether any broker that acts as the leader has a broker in its ISR, or is about to add it while it is registered. */
const isInKnownIsr = (
  kafka: Kafka,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  partition: PartitionName,
  isRegistered: boolean,
): boolean =>
  kafka.brokers.some((leader) => {
    const leadership = draft.replicas[replicaName(leader, partition)]?.leadership
    if (leadership == null) return false
    return leadership.isr.includes(broker) || (isRegistered && leadership.pending?.isr.includes(broker) === true)
  })
