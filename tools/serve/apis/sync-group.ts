import { defineApi, toErrorCode } from "../api.ts"
import { fromOpaqueText, toOpaqueText } from "../consumer-codec.ts"
import { callGroupCoordinator } from "../groups.ts"

export const serveSyncGroup = defineApi("SyncGroup", [0, 5], async (request, context) => {
  const {
    groupId,
    memberId,
    groupInstanceId: instanceId,
    generationId: generation,
    protocolType,
    protocolName,
  } = request
  const assignments = request.assignments.map((one) => ({ ...one, assignment: toOpaqueText(one.assignment) }))
  const { error, assignment } = await callGroupCoordinator(context, groupId, {
    kind: "SyncGroup",
    memberId,
    instanceId,
    generation,
    assignments,
    ...(context.version >= 5 && { protocol: { type: protocolType, name: protocolName } }),
  })
  return error === "NONE"
    ? { protocolType, protocolName, assignment: fromOpaqueText(assignment) }
    : { errorCode: toErrorCode(error) }
})
