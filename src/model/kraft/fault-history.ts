// For the properties: records the unclean elections that an administrator requests, or that unclean.leader.election.enable allows.
//
// An election counts only if Kafka's own condition for it holds, whatever the rule that chose the winner.
import type { Draft } from "immer"
import { recordUncleanElection } from "../broker/fault-history.ts"
import { type BrokerId, type Kafka, type PartitionName, topicOf } from "../broker/index.ts"
import { hasOnlineDirectory } from "./controller/directories.ts"
import { isActive } from "./controller/elections.ts"
import type { KraftCluster, MetadataImage } from "./state.ts"

const isAvailable = (image: MetadataImage, broker: BrokerId, partition: PartitionName): boolean =>
  isActive(image, broker) && hasOnlineDirectory(image, broker, partition)

/**
 * Call it when the controller accepts a request for an unclean election. It records the election, so that the records
 * which the winner lacks are exempt from the durability properties. It does not if the winner cannot lead, or was
 * preferred to an available member of the ISR or ELR.
 */
export function recordRequestedElection(
  kafka: Kafka,
  draft: Draft<KraftCluster>,
  partition: PartitionName,
  before: MetadataImage,
  after: MetadataImage,
): void {
  const { isr = [], elr = [] } = before.partitions[partition] ?? {}
  const { leader = null, leaderEpoch = 0 } = after.partitions[partition] ?? {}
  if (leader === null || !isAvailable(after, leader, partition)) return
  const clean = (isr.length > 0 ? isr : elr).filter((broker) => isAvailable(after, broker, partition))
  if (clean.length > 0 && !clean.includes(leader)) return
  const { topicId = 0 } = after.topics[topicOf(partition)] ?? {}
  recordUncleanElection(kafka, draft, { topicId, partition }, { leader, leaderEpoch })
}

/** Call it when the change from one version to the next is committed. An election that a failover loses costs nothing. */
export function recordAutomaticElections(
  kafka: Kafka,
  draft: Draft<KraftCluster>,
  before: MetadataImage,
  after: MetadataImage,
): void {
  for (const [partition, now] of Object.entries(after.partitions)) {
    const was = before.partitions[partition]
    if (was === undefined || was === now) continue
    // The same batch can fence the winner. It then is the only replica that may lead.
    const winner = now.leader ?? now.isr[0] ?? now.elr[0]
    if (winner === undefined || was.isr.includes(winner) || was.elr.includes(winner)) continue
    const { topicId = 0, uncleanElection = kafka.behaviour.uncleanElection === "on" } =
      after.topics[topicOf(partition)] ?? {}
    if (!uncleanElection) continue
    const canLead = (broker: BrokerId, image = after): boolean =>
      now.replicas.includes(broker) && isAvailable(image, broker, partition)
    // A cancelled reassignment that removes the whole ISR puts the first replica there, whether that can lead or not.
    const isReverted =
      was.adding.length > 0 &&
      now.adding.length === 0 &&
      was.isr.every((one) => was.adding.includes(one)) &&
      winner === now.replicas[0]
    const isLastResort =
      ![...was.isr, ...was.elr].some((one) => canLead(one)) && canLead(winner, now.leader === null ? before : after)
    if (isReverted || isLastResort)
      recordUncleanElection(
        kafka,
        draft,
        { topicId, partition },
        { ...now, leader: winner },
        "automaticUncleanElection",
      )
  }
}
