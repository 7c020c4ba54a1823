import { type ConsumerGroupHeartbeat, type GroupInput, type GroupResponse, isBefore } from "./requests.ts"

/** Reads a broker setting. */
type Limits = (name: `group.${"min" | "max"}.session.timeout.ms`) => number

/** Old clients committed offsets without a group id, so these requests still accept an empty one. */
const takesEmptyId = (input: GroupInput<unknown>): boolean =>
  input.kind === "OffsetFetch" ||
  input.kind === "DeleteGroups" ||
  (input.kind === "OffsetCommit" && !input.isTransactional)

/** What any broker refuses before it looks for the group. Null for a well-formed request (GroupCoordinatorService). */
export function validateGroupRequest(
  groupId: string,
  input: GroupInput<unknown>,
  limit: Limits,
): GroupResponse<never> | null {
  if (input.kind === "ConsumerGroupHeartbeat") return validateHeartbeat(groupId, input)
  if (input.kind === "SyncGroup" && (input.protocol?.type === null || input.protocol?.name === null))
    return { error: "INCONSISTENT_GROUP_PROTOCOL" }
  if (groupId === "" && !takesEmptyId(input)) return { error: "INVALID_GROUP_ID" }
  if (input.kind !== "JoinGroup" || input.profile === undefined) return null
  const { sessionMs } = input.profile
  const fits = sessionMs >= limit("group.min.session.timeout.ms") && sessionMs <= limit("group.max.session.timeout.ms")
  return fits ? null : { error: "INVALID_SESSION_TIMEOUT" }
}

/** Only in version 0 of the request may a joining member leave its id empty, for the coordinator to generate. */
function validateHeartbeat(groupId: string, request: ConsumerGroupHeartbeat): GroupResponse<never> | null {
  const { memberId, memberEpoch, instanceId, profile, isFull, owned } = request
  const invalid = (message: string): GroupResponse<never> => ({ error: "INVALID_REQUEST", message })
  const needsMemberId = !isBefore(1, request) || memberEpoch > 0 || memberEpoch === -1
  const ids = { member: needsMemberId ? memberId : null, group: groupId, instance: instanceId, rack: profile?.rackId }
  for (const [name, id] of Object.entries(ids)) if (id?.trim() === "") return invalid(`the ${name} id is empty`)
  if (memberEpoch < (instanceId === null ? -1 : -2)) return invalid(`the member epoch ${memberEpoch} is invalid`)
  if (memberEpoch === 0 && !(isFull && owned?.length === 0))
    return invalid("a joining member must send a rebalance timeout, a subscription and an empty partition list")
  return [undefined, "uniform", "range"].includes(profile?.assignor)
    ? null
    : { error: "UNSUPPORTED_ASSIGNOR", message: "the supported assignors are uniform and range" }
}
