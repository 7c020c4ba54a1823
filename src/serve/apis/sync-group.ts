import { code, serves } from "../api.ts"
import { opaque, opaqueBytes } from "../consumer-codec.ts"
import { askGroup } from "../groups.ts"

export const serveSyncGroup = serves("SyncGroup", [0, 5], async (request, at) => {
  const {
    groupId,
    memberId,
    groupInstanceId: instanceId,
    generationId: generation,
    protocolType,
    protocolName,
  } = request
  const assignments = request.assignments.map((one) => ({ ...one, assignment: opaque(one.assignment) }))
  const { error, assignment } = await askGroup(at, groupId, {
    kind: "SyncGroup",
    memberId,
    instanceId,
    generation,
    assignments,
    ...(at.version >= 5 && { protocol: { type: protocolType, name: protocolName } }),
  })
  return error === "NONE"
    ? { protocolType, protocolName, assignment: opaqueBytes(assignment) }
    : { errorCode: code(error) }
})
