/**
 * Client-side assignment in the classic protocol. Each member sends its subscription and its claims, the partitions
 * that it would like to keep, and the group's leader computes the assignment from them. The leader remembers the
 * partitions that it has assigned in `watched`, so that it can notice new ones.
 */
import type { PartitionName } from "../../broker/ids.ts"
import { topicOf } from "../../broker/names.ts"
import { assignRanges, assignSticky, filterSubscribed } from "../assignors.ts"
import { encodeMetadata, readMetadata, textCodec } from "../codec.ts"
import { assignorsOf } from "../config.ts"
import { type MemberProtocol, partitionsIn } from "../coordinator/group.ts"
import type { GroupResponse, SyncGroup } from "../coordinator/requests.ts"
import { without } from "../state.ts"
import { claimsLastAssignedGeneration, failsAtOldClaim, keepsRivalClaims } from "./classic.variants.ts"
import type { ConsumerProcess, ConsumerView } from "./process.ts"

/**
 * What a classic member claims in its JoinGroup. A sticky one names its last assignment, although it has given that up.
 * kafkajs names no generation, so its metadata has −1.
 */
export function buildProtocols(it: ConsumerView): readonly MemberProtocol[] {
  const { own, settings } = it
  return assignorsOf(settings).map((name) => {
    const claims = name === "sticky" ? (own.applied ?? []) : own.owned
    const generation = name === "sticky" || claimsLastAssignedGeneration(it) ? own.appliedIn : own.epoch
    // kafkajs sends the same metadata in every round.
    if (settings.client === "kafkajs") return { name, metadata: encodeMetadata(own.topics, own.owned, claims, -1) }
    // The subscription has the member's generation with every assignor (ConsumerCoordinator.metadata).
    const joinedGeneration = claimsLastAssignedGeneration(it) ? generation : own.epoch
    return { name, metadata: encodeMetadata(own.topics, own.owned, claims, generation, joinedGeneration) }
  })
}

/** The leader computes everybody's assignment, and from now on watches the topics. Null if it throws (ConsumerCoordinator.onLeaderElected). */
export function assignAsLeader(
  it: ConsumerProcess,
  { members = [], protocolName, skipAssignment }: GroupResponse,
): SyncGroup["assignments"] | null {
  const { own, state, settings } = it
  const all = members
    .map(({ memberId, metadata }) => ({ memberId, ...readMetadata(metadata) }))
    .sort((a, b) => (a.memberId < b.memberId ? -1 : 1))
  // kafkajs deals its own topics to all members, whatever they subscribe to (RoundRobinAssigner.assign).
  if (settings.client === "kafkajs")
    return all.map(({ memberId }, at) => ({
      memberId,
      assignment: textCodec.assignmentOf(own.watched.filter((_, index) => index % all.length === at)),
    }))
  own.watched = filterSubscribed(partitionsIn(state.ends), all)
  if (skipAssignment) return []
  // A member keeps its claim to a partition only if every rival claim is of an earlier generation.
  const wins = (member: (typeof all)[number], partition: PartitionName): boolean =>
    all.every(
      (one) =>
        one === member || !one.claims.includes(partition) || one.generation < member.generation || keepsRivalClaims(it),
    )
  const claims = all.map((member) => ({ ...member, owned: member.claims.filter((one) => wins(member, one)) }))
  const assign = protocolName === "range" ? assignRanges : assignSticky
  const shares = assign(own.watched, claims)
  if (failsAtOldClaim(it, all, shares)) return null
  // A partition that changes hands goes to nobody. Its owner gives it up and joins again (CooperativeStickyAssignor.adjustAssignment).
  const busy = all.flatMap(({ owned }) => owned)
  return claims.map(({ memberId, owned }, at) => ({
    memberId,
    assignment: textCodec.assignmentOf(without(shares[at] ?? [], without(busy, owned))),
  }))
}

export const seesNewPartitions = ({ own: { watched }, state }: ConsumerView): boolean =>
  watched.length > 0 &&
  filterSubscribed(partitionsIn(state.ends), [{ topics: watched.map(topicOf) }]).length > watched.length
