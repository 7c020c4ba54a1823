import { sameData } from "../../../engine/data.ts"
import type { PartitionName, TopicName } from "../../broker/ids.ts"
import { topicOf } from "../../broker/names.ts"
import { filterSubscribed } from "../assignors.ts"
import { leavesEpochZero } from "./consumer-group.variants.ts"
import type { ConsumerGroupMetadata, ConsumerMember } from "./group.ts"
import type { GroupOperation } from "./operation.ts"
import type { ConsumerGroupHeartbeat, PatternResolved } from "./requests.ts"

/** The topics that a member of a KIP-848 group has named, and those that its pattern matches. */
export const subscribedTopics = ({ topics, pattern }: ConsumerMember): readonly TopicName[] =>
  pattern?.topics ? [...new Set([...topics, ...pattern.topics])] : topics

export const subscribedPartitions = (op: GroupOperation, members: readonly ConsumerMember[]): PartitionName[] =>
  filterSubscribed(
    op.partitions,
    members.map((one) => ({ topics: subscribedTopics(one) })),
  )

/** The assignor that most members ask for (ConsumerGroup.preferredServerAssignor). */
export function preferredAssignor({ members }: ConsumerGroupMetadata): "uniform" | "range" {
  const votes = (name: string): number => members.filter(({ profile }) => profile?.assignor === name).length
  return votes("range") > votes("uniform") ? "range" : "uniform"
}

/** Takes what a member has sent, and raises the group epoch if the group needs a new target assignment (updateSubscriptionMetadata). */
export function updateSubscription(
  op: GroupOperation,
  group: ConsumerGroupMetadata,
  member: ConsumerMember,
  { topics, regex, profile }: Pick<ConsumerGroupHeartbeat, "topics" | "regex" | "profile">,
): void {
  const before = { ...member, assignor: preferredAssignor(group) }
  if (topics !== null) member.topics = [...new Set(topics)].sort()
  if (regex !== undefined) subscribeToPattern(group, member, regex)
  if (profile !== undefined) member.profile = { ...member.profile, ...profile }
  // A new pattern counts only once it is resolved.
  const counted = member.pattern?.topics === null ? before : member
  const partitions = subscribedPartitions(
    op,
    group.members.map((one) => (one === member ? counted : one)),
  )
  // `group.partitions` has the subscribed partitions of the current group epoch, so this also notices new partitions.
  const hasOtherPartitions = !sameData([before.pattern, group.partitions], [counted.pattern, partitions])
  const hasOtherSubscription = !sameData(before.topics, member.topics) || before.assignor !== preferredAssignor(group)
  if (hasOtherPartitions || hasOtherSubscription || leavesEpochZero(op.rules, group)) raiseGroupEpoch(op, group)
  resolvePattern(op, member)
}

export function raiseGroupEpoch(op: GroupOperation, group: ConsumerGroupMetadata): void {
  group.groupEpoch += 1
  group.partitions = subscribedPartitions(op, group.members)
}

/** Members with the same pattern share its matches. */
function subscribeToPattern({ members }: ConsumerGroupMetadata, member: ConsumerMember, regex: string): void {
  if (regex === "") delete member.pattern
  else member.pattern = members.find(({ pattern }) => pattern?.regex === regex)?.pattern ?? { regex, topics: null }
}

/**
 * A pattern must match a whole name, and internal topics count too. The result comes after the response. Kafka waits at least ten
 * seconds between two results, and the model does not (maybeUpdateRegularExpressions).
 */
function resolvePattern(op: GroupOperation, { pattern }: ConsumerMember): void {
  if (pattern === undefined) return
  const compiled = op.compile?.(pattern.regex)
  const topics = [...new Set(op.partitions.map(topicOf))].filter((topic) => compiled?.matches(topic)).sort()
  if (!sameData(topics, pattern.topics)) op.deferred.push({ kind: "PatternResolved", regex: pattern.regex, topics })
}

/** Other matches begin a new group epoch (handleRegularExpressionsResult). */
export function storeMatches(
  op: GroupOperation,
  group: ConsumerGroupMetadata,
  { regex, topics }: PatternResolved,
): void {
  const subscribers = group.members.filter(({ pattern }) => pattern?.regex === regex)
  const hasChanged = subscribers.some(({ pattern }) => !sameData(pattern?.topics ?? [], topics))
  for (const member of subscribers) member.pattern = { regex, topics }
  if (hasChanged || !sameData(group.partitions, subscribedPartitions(op, group.members))) raiseGroupEpoch(op, group)
}
