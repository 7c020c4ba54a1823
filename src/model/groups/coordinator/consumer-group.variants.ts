/**
 * The rules of KIP-848 groups that differ from current Kafka: those of older releases, fixes that no release has, and
 * mutants, which are wrong on purpose. Each is off unless the configuration chooses it.
 */
import type { PartitionName } from "../../broker/ids.ts"
import type { CoordinatorRules } from "./behaviour.ts"
import type { ConsumerGroupMetadata, ConsumerMember, MemberIdentity } from "./group.ts"

/** An older rule: each group epoch got its target assignment at once, and epochs began at 0. */
export const assignsAtOnce = ({ targets }: CoordinatorRules): boolean => targets === "atOnce"

/** An older rule: the assignment epoch stayed behind when the last member left. */
export const keepsStaleTarget = ({ emptyTarget }: CoordinatorRules): boolean => emptyTarget === "stale"

/** Before KAFKA-19233 a member that joined again was fenced while the group still had it. */
export const fencesEpochZero = ({ epochZero }: CoordinatorRules): boolean => epochZero === "fenced"

/** An older rule: a full group refused even the successor of a static member. */
export const refusesSuccessorWhenFull = ({ staticInFullGroup }: CoordinatorRules): boolean =>
  staticInFullGroup === "refused"

/** An older rule: a member kept the partitions of an unsubscribed topic until its next target. */
export const keepsUnsubscribedTopics = ({ unsubscribedTopics }: CoordinatorRules): boolean =>
  unsubscribedTopics === "stayAssigned"

/** An older rule: losing an unsubscribed topic did not update the previous epoch of a member. */
export const skipsPreviousEpoch = ({ epochAtUnsubscribing }: CoordinatorRules): boolean =>
  epochAtUnsubscribing === "skipped"

/** A mutant: a member gets a partition that its owner has not released. */
export const assignsHeldPartitions = ({ heldPartitions }: CoordinatorRules): boolean => heldPartitions === "assigned"

/** While epochs began at 0, the first member raised the group epoch even without a topic. */
export const leavesEpochZero = (rules: CoordinatorRules, group: ConsumerGroupMetadata): boolean =>
  group.groupEpoch === 0 && assignsAtOnce(rules)

/** An older rule: a classic member had to join again at each new group epoch. */
export const isBehindGroupEpoch = (
  rules: CoordinatorRules,
  group: ConsumerGroupMetadata,
  { epoch }: ConsumerMember,
): boolean => epoch < group.groupEpoch && assignsAtOnce(rules)

/** An older rule: a member that had released partitions, and had to release more, entered the next epoch. */
export function raiseEpochAtSecondRevocation(rules: CoordinatorRules, member: ConsumerMember): void {
  if (member.state === "UNREVOKED_PARTITIONS" && rules.secondRevocation === "raisesEpoch") member.epoch += 1
}

/** An older rule: a member got a partition back only in the heartbeat after the one that released it. */
export const waitsForItself = (rules: CoordinatorRules, member: ConsumerMember, partition: PartitionName): boolean =>
  partition in member.revoking && rules.revokedAndWanted === "awaited"

/** An unreleased fix: a static member may repeat its join with the member id that holds its instance id. */
export const acceptsRepeatedJoin = (rules: CoordinatorRules, holder: MemberIdentity, from: MemberIdentity): boolean =>
  holder.memberId === from.memberId && rules.repeatedStaticJoin === "accepted"
