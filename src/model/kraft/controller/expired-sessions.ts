import { sameData } from "../../../engine/data.ts"
import type { BrokerId } from "../../broker/index.ts"
import type { MetadataImage } from "../state.ts"
import { fenceBroker } from "./brokers.ts"
import type { ControllerRules } from "./elections.ts"
import type { PartitionRegistration } from "./partition.ts"

/** Brokers that the controller has not heard of for too long are fenced (ReplicationControlManager.maybeFenceOneStaleBroker). */
export function withExpired(
  rules: ControllerRules,
  metadata: MetadataImage,
  brokers: readonly BrokerId[],
): MetadataImage {
  if (fencesTogether(rules)) return fenceAllAtOnce(rules, metadata, brokers)
  let now = metadata
  for (const broker of brokers) now = fenceBroker(rules, now, broker)
  return now
}

/** Before 3.0 (KAFKA-13173), the controller fenced all brokers without a session from the same state. */
export const fencesTogether = (rules: ControllerRules): boolean => rules.expiredSessions === "together"

/** Each broker is fenced as if the others were not, and the changes are made one after another. */
function fenceAllAtOnce(rules: ControllerRules, metadata: MetadataImage, brokers: readonly BrokerId[]): MetadataImage {
  const each = brokers.map((broker) => fenceBroker(rules, metadata, broker))
  const registrations = brokers.map((broker, index) => [broker, each[index]?.brokers[broker]])
  const partitions = Object.entries(metadata.partitions).map(([partition, before]) => [
    partition,
    each.reduce((now, { partitions }) => withRecord(now, before, partitions[partition] ?? before), before),
  ])
  return {
    ...metadata,
    brokers: { ...metadata.brokers, ...Object.fromEntries(registrations) },
    partitions: Object.fromEntries(partitions),
  }
}

/**
 * Applies the change from `before` to `after` to the partition as it is `now`. A PartitionChangeRecord has only the
 * fields that have changed, so it can be applied to a partition that differs from the one that it was made for.
 */
function withRecord(
  now: PartitionRegistration,
  before: PartitionRegistration,
  after: PartitionRegistration,
): PartitionRegistration {
  const fields = Object.entries(after).filter(([key, value]) => !sameData(before[key as keyof typeof before], value))
  return {
    ...now,
    ...Object.fromEntries(fields),
    leaderEpoch: now.leaderEpoch + after.leaderEpoch - before.leaderEpoch,
    partitionEpoch: now.partitionEpoch + after.partitionEpoch - before.partitionEpoch,
  }
}
