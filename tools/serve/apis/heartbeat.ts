import { defineApi, toErrorCode } from "../api.ts"
import { callGroupCoordinator } from "../groups.ts"

export const serveHeartbeat = defineApi("Heartbeat", [0, 4], async (request, context) => {
  const { groupId, memberId, groupInstanceId: instanceId, generationId: generation } = request
  const { error } = await callGroupCoordinator(context, groupId, {
    kind: "Heartbeat",
    memberId,
    instanceId,
    generation,
  })
  return { errorCode: toErrorCode(error) }
})
