import { code, serves } from "../api.ts"
import { askGroup } from "../coordinators.ts"

export const serveHeartbeat = serves("Heartbeat", [0, 4], async (request, at) => {
  const { groupId, memberId, groupInstanceId: instanceId, generationId: generation } = request
  if (groupId === "") return { errorCode: code("INVALID_GROUP_ID") }
  const { error } = await askGroup(at, groupId, { kind: "Heartbeat", memberId, instanceId, generation })
  return { errorCode: code(error) }
})
