import { keepsStaleTarget } from "./consumer-group.variants.ts"
import { type ConsumerGroupMetadata, findStaticMember, type MemberIdentity, validateMember } from "./group.ts"
import { downgrade, hasOnlyClassicMembers } from "./migration.ts"
import { ignoresPendingLeave, removesOneByOne } from "./old-coordinator.variants.ts"
import type { GroupOperation } from "./operation.ts"
import { rebalance, removeFromClassic } from "./rebalance.ts"
import type { GroupError } from "./requests.ts"
import { raiseGroupEpoch } from "./subscription.ts"

/**
 * LeaveGroup in a group of either type, with one rebalance for all. Returns the error of each member
 * (classicGroupLeave). An administrator names a static member by its instance id alone, with an empty member id.
 */
export function removeMembers(op: GroupOperation, leaving: readonly MemberIdentity[]): readonly GroupError[] {
  const { group } = op
  if (group === null) return leaving.map(() => "UNKNOWN_MEMBER_ID")
  if (removesOneByOne(op, leaving)) return leaving.flatMap((one) => removeMembers(op, [one]))
  const removed: string[] = []
  const errors = leaving.map((from): GroupError => {
    const memberId = from.memberId || (findStaticMember<MemberIdentity>(group.members, from)?.memberId ?? "")
    const member = validateMember<MemberIdentity>(group.members, { ...from, memberId })
    const isPending = group.type === "classic" && group.pendingMembers.includes(memberId)
    if (typeof member === "string" && !isPending) return member
    if (group.type === "classic") removeFromClassic(op, group, [memberId])
    if (!isPending || !ignoresPendingLeave(op)) removed.push(memberId)
    return "NONE"
  })
  if (removed.length === 0) return errors
  if (group.type === "consumer") fenceMembers(op, group, removed)
  else if (group.state !== "Empty") rebalance(op, group)
  return errors
}

/** Removes members of a group of KIP-848. Their partitions are free at once (consumerGroupFenceMembers). */
export function fenceMembers(op: GroupOperation, group: ConsumerGroupMetadata, memberIds: readonly string[]): void {
  group.members = group.members.filter(({ memberId }) => !memberIds.includes(memberId))
  if (hasOnlyClassicMembers(group)) downgrade(op, group, true)
  else {
    raiseGroupEpoch(op, group)
    if (group.members.length > 0 || keepsStaleTarget(op.rules)) return
    group.assignmentEpoch = group.groupEpoch
    group.isTargetUndated = true
  }
}
