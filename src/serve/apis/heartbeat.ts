import { code, serves } from "../api.ts"
import { askGroup } from "../groups.ts"

export const serveHeartbeat = serves("Heartbeat", [0, 4], async (request, at) => {
  const { groupId, memberId, groupInstanceId: instanceId, generationId: generation } = request
  const { error } = await askGroup(at, groupId, { kind: "Heartbeat", memberId, instanceId, generation })
  return { errorCode: code(error) }
})
