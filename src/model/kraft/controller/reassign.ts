import { type BrokerId, isBeingReassigned, originReplicas, type PartitionName, topicOf } from "../../broker/index.ts"
import type { MetadataImage } from "../state.ts"
import type { ControllerDecision } from "./decision.ts"
import { unlessItThrows } from "./directories.ts"
import { allowsUncleanElection, type ControllerRules, withChange } from "./elections.ts"
import type { PartitionRegistration } from "./partition.ts"
import { areValidReplicas } from "./placement.ts"

type ReassignmentLists = Pick<PartitionRegistration, "adding" | "removing">

const without = (brokers: readonly BrokerId[], others: readonly BrokerId[]): readonly BrokerId[] =>
  brokers.filter((broker) => !others.includes(broker))

const sorted = (brokers: readonly BrokerId[]): readonly BrokerId[] => brokers.toSorted((a, b) => a - b)

/**
 * Gives a partition other replicas. The old ones stay until the new ones are in sync. If nothing has to be replicated, that is at
 * once (PartitionReassignmentReplicas). The request never causes an unclean election, whatever the topic allows.
 */
export function withReplicas(
  rules: ControllerRules,
  metadata: MetadataImage,
  partition: PartitionName,
  target: readonly BrokerId[],
): ControllerDecision {
  const before = metadata.partitions[partition]
  if (before === undefined) return "UNKNOWN_TOPIC_OR_PARTITION"
  if (!areValidReplicas(metadata, target)) return "INVALID_REPLICA_ASSIGNMENT"
  const { replicas } = before
  const removing = sorted(without(replicas, target))
  const adding = sorted(without(target, replicas))
  const change = { replicas: [...target, ...removing], adding, removing }
  const after = withChange(rules, metadata, partition, {
    ...change,
    ...(!replacesEarlierLists(rules) && keepEarlierLists(before, change)),
    election: "usual",
  })
  return unlessItThrows(rules, metadata, after)
}

/**
 * Only lists with brokers in them are changed, so that those of an earlier reassignment can remain
 * (ReplicationControlManager.changePartitionReassignment).
 */
const keepEarlierLists = (before: ReassignmentLists, { adding, removing }: ReassignmentLists): ReassignmentLists => ({
  adding: adding.length > 0 ? adding : before.adding,
  removing: removing.length > 0 ? removing : before.removing,
})

/**
 * Cancels a reassignment: the added replicas go. If no member of the ISR is left, the first replica becomes the ISR, even if its
 * broker is dead. That can lose records, so the topic must allow unclean elections (PartitionReassignmentRevert).
 */
export function withoutReassignment(
  rules: ControllerRules,
  metadata: MetadataImage,
  partition: PartitionName,
): ControllerDecision {
  const before = metadata.partitions[partition]
  if (before === undefined) return "UNKNOWN_TOPIC_OR_PARTITION"
  if (!isBeingReassigned(before)) return "NO_REASSIGNMENT_IN_PROGRESS"
  const replicas = originReplicas(before)
  const left = without(before.isr, before.adding)
  const isUncleanAllowed = allowsUncleanElection(rules, metadata.topics[topicOf(partition)])
  const isr = left.length === 0 && isUncleanAllowed ? replicas.slice(0, 1) : left
  if (isr.length === 0) return "INVALID_REPLICA_ASSIGNMENT"
  return withChange(rules, metadata, partition, { replicas, isr, adding: [], removing: [] })
}

/** A fix that no release has: a reassignment leaves nothing of the one before it. */
const replacesEarlierLists = (rules: ControllerRules): boolean => rules.secondReassignment === "replaces"
