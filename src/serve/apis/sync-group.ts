import { code, serves } from "../api.ts"
import { opaque, opaqueBytes } from "../consumer-codec.ts"
import { askGroup, groupAtBroker, hasRoomFor } from "../coordinators.ts"

export const serveSyncGroup = serves("SyncGroup", [0, 5], async (request, at) => {
  const {
    groupId,
    memberId,
    groupInstanceId: instanceId,
    generationId: generation,
    protocolType,
    protocolName,
  } = request
  if (groupId === "") return { errorCode: code("INVALID_GROUP_ID") }
  const group = groupAtBroker(at, groupId)
  const differs =
    group?.type === "classic" &&
    group.generation === generation &&
    group.members.some((one) => one.memberId === memberId) &&
    (group.protocolType !== protocolType || group.protocolName !== protocolName)
  if (at.version >= 5 && differs) return { errorCode: code("INCONSISTENT_GROUP_PROTOCOL") }
  const assignments = request.assignments.map((one) => ({ ...one, assignment: opaque(one.assignment) }))
  if (!hasRoomFor(at, assignments.length, JSON.stringify(assignments).length))
    return { errorCode: code("COORDINATOR_NOT_AVAILABLE") }
  const { error, assignment } = await askGroup(at, groupId, {
    kind: "SyncGroup",
    memberId,
    instanceId,
    generation,
    assignments,
  })
  return error === "NONE"
    ? { protocolType, protocolName, assignment: opaqueBytes(assignment) }
    : { errorCode: code(error) }
})
