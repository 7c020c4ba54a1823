import { randomUUID } from "node:crypto"
import { defineApi, toErrorCode } from "../api.ts"
import { fromOpaqueText, toOpaqueText } from "../consumer-codec.ts"
import { callGroupCoordinator, groupAtBroker, newConsumerId } from "../groups.ts"

export const serveJoinGroup = defineApi("JoinGroup", [0, 9], async (request, context) => {
  const { groupId, memberId, groupInstanceId: instanceId, protocolType, sessionTimeoutMs: sessionMs } = request
  const { version: apiVersion, clientId, clientHost } = context
  const protocols = request.protocols.map(({ name, metadata }) => ({ name, metadata: toOpaqueText(metadata) }))
  const profile = {
    clientId,
    clientHost,
    sessionMs,
    rebalanceMs: apiVersion === 0 ? sessionMs : request.rebalanceTimeoutMs,
  }
  const before = groupAtBroker(context, groupId)
  // A classic member is joining a group of the KIP-848 protocol.
  const isMixed = before?.type === "consumer" && before.members.length > 0
  const ownId = memberId || (isMixed ? newConsumerId() : `${(instanceId ?? clientId).slice(0, 1000)}-${randomUUID()}`)
  const input = { kind: "JoinGroup", apiVersion, memberId, instanceId, protocolType, protocols, profile } as const
  const asked = callGroupCoordinator(context, groupId, input, { newMemberId: ownId })
  // The group is read again before the wait, so that `refusedId` can tell whether this request has changed it, and
  // whether it then had this member.
  const group = groupAtBroker(context, groupId)
  const { error, generation = -1, leader, members = [], ...rest } = await asked

  /** Kafka names the member in some errors only. */
  function refusedId(): string {
    if (error === "MEMBER_ID_REQUIRED") return ownId
    if (error === "INVALID_GROUP_ID" || error === "INVALID_SESSION_TIMEOUT") return memberId
    if (isMixed || error === "UNKNOWN_SERVER_ERROR" || error === "GROUP_MAX_SIZE_REACHED") return ""
    // The coordinator held the request if it changed the group and the member was in it. The error then came later.
    const wasHeld = group !== before && group?.members.some((one) => one.memberId === ownId)
    if (!wasHeld) return memberId
    return error === "UNKNOWN_MEMBER_ID" ? "" : ownId
  }
  if (error !== "NONE")
    return { errorCode: toErrorCode(error), memberId: refusedId(), protocolName: apiVersion < 7 ? "" : null }
  return {
    ...rest,
    generationId: generation,
    protocolType,
    leader: leader ?? "",
    members: members.map((one) => ({
      memberId: one.memberId,
      groupInstanceId: one.instanceId,
      metadata: fromOpaqueText(one.metadata),
    })),
  }
})
