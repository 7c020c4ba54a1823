import type { PartitionName } from "../../broker/ids.ts"
import { type OffsetStore, unstableIn } from "../../transactions/offsets/offset-store.ts"
import type { CoordinatorRules } from "./behaviour.ts"
import {
  type ClassicGroupMetadata,
  type ConsumerGroupMetadata,
  type ConsumerMember,
  emptyClassicGroup,
  type GroupMetadata,
  groupState,
  validateMember,
} from "./group.ts"
import { generationOf } from "./group.variants.ts"
import { lacksNotFoundError } from "./old-coordinator.variants.ts"
import type { GroupOperation, GroupReply } from "./operation.ts"
import type { GroupError, GroupOffsetCommit, OffsetFetch } from "./requests.ts"
import { isBefore } from "./requests.ts"

/**
 * A commit to an unknown group creates an empty one (OffsetMetadataManager.commitOffset). `op` is the coordinator's
 * decision that is being made, and a string result is the error code.
 */
export function commitOffsets(op: GroupOperation, request: GroupOffsetCommit<unknown>): GroupReply {
  const error = validateCommit(op, request)
  if (error !== "NONE" && !checksNobody(op.rules)) return error
  op.group ??= emptyClassicGroup()
  op.records.push({ groupId: op.groupId, offsets: request.offsets })
  return "NONE"
}

/** A commit without a member needs an empty group, or a transaction (validateOffsetCommit). */
function validateCommit({ group, rules }: GroupOperation, request: GroupOffsetCommit<unknown>): GroupError {
  const { generation, isTransactional, memberId, instanceId } = request
  if (generation < 0 && (group === null || groupState(group) === "Empty")) return "NONE"
  if (group === null)
    return isOldCommit(request) || lacksNotFoundError(rules) ? "ILLEGAL_GENERATION" : "GROUP_ID_NOT_FOUND"
  const lacksGeneration = group.type === "classic" ? generation < 0 : generation === -1
  if (isTransactional && lacksGeneration && memberId === "" && instanceId === null) return "NONE"
  return group.type === "classic" ? validateGeneration(rules, group, request) : validateEpoch(rules, group, request)
}

/** OffsetCommit learned KIP-848 and its errors in version 9. */
const isOldCommit = (request: GroupOffsetCommit<unknown>): boolean => !request.isTransactional && isBefore(9, request)

const wrongEpoch = ({ protocols }: ConsumerMember): GroupError =>
  protocols === null ? "STALE_MEMBER_EPOCH" : "ILLEGAL_GENERATION"

/** A member of the present generation may commit any partition. */
function validateGeneration(
  rules: CoordinatorRules,
  group: ClassicGroupMetadata,
  request: GroupOffsetCommit<unknown>,
): GroupError {
  const member = validateMember(group.members, request)
  if (typeof member === "string") return member
  if (request.generation !== generationOf(group, member) && !ignoresGeneration(rules)) return "ILLEGAL_GENERATION"
  return group.state === "CompletingRebalance" && !request.isTransactional ? "REBALANCE_IN_PROGRESS" : "NONE"
}

/**
 * A member with its present epoch may commit any partition. An older epoch is enough for partitions that it has held
 * since then. `assigned` and `revoking` map each partition to the member epoch in which it was assigned. `protocols` is
 * null unless the member uses the classic protocol.
 */
function validateEpoch(
  rules: CoordinatorRules,
  group: ConsumerGroupMetadata,
  request: GroupOffsetCommit<unknown>,
): GroupError {
  const { generation: epoch, offsets } = request
  const member = group.members.find(({ memberId }) => memberId === request.memberId)
  if (member === undefined) return "UNKNOWN_MEMBER_ID"
  if (member.protocols === null && isOldCommit(request)) return "UNSUPPORTED_VERSION"
  if (epoch === member.epoch) return "NONE"
  const wasHeld = (one: PartitionName): boolean =>
    (member.assigned[one] ?? member.revoking[one] ?? member.epoch) <= epoch
  if (epoch < member.epoch && Object.keys(offsets).every(wasHeld) && !needsExactEpoch(rules)) return "NONE"
  return wrongEpoch(member)
}

/** An unknown group has no offsets. With `requireStable`, a partition with a pending offset gets none either (OffsetMetadataManager.fetchOffsets). */
export function fetchOffsets(
  group: GroupMetadata | null,
  store: OffsetStore<unknown>,
  request: OffsetFetch,
): GroupReply {
  const { member: from, partitions, requireStable } = request
  if (group === null) return { error: "NONE", offsets: {}, unstable: [] }
  if (group.type === "consumer" && from !== null) {
    const member = group.members.find(({ memberId }) => memberId === from.memberId)
    if (member === undefined) return "UNKNOWN_MEMBER_ID"
    if (member.epoch !== from.epoch) return wrongEpoch(member)
  }
  const withheld = requireStable ? unstableIn(store) : new Set()
  const found = partitions.filter((one) => one in store.offsets && !withheld.has(one))
  return {
    error: "NONE",
    offsets: Object.fromEntries(found.map((one) => [one, store.offsets[one]])),
    unstable: partitions.filter((one) => withheld.has(one)),
  }
}

/** A mutant: a removed member can commit. */
const checksNobody = (rules: CoordinatorRules): boolean => rules.commitCheck === "none"

/** A mutant: a member that has missed a rebalance can commit. */
const ignoresGeneration = (rules: CoordinatorRules): boolean => rules.commitCheck === "anyGeneration"

/** Before KIP-1251. */
const needsExactEpoch = (rules: CoordinatorRules): boolean => rules.commitEpoch === "exact"
