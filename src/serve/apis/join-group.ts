import type { CoordinatorRules } from "../../model/groups/coordinator/behaviour.ts"
import { type AnyError, code, serves } from "../api.ts"
import { opaque, opaqueBytes } from "../consumer-codec.ts"
import { askGroup, assignorOf, hasRoomFor, newMemberId } from "../coordinators.ts"
import { memberKey } from "../server.ts"
import { fireTimers } from "../timers.ts"

export const serveJoinGroup = serves("JoinGroup", [0, 9], async (request, at) => {
  const { groupId, memberId, groupInstanceId: instanceId, protocolType, sessionTimeoutMs: sessionMs } = request
  const { server, version, clientId, clientHost } = at
  const refuse = (error: AnyError, id = memberId) => ({
    errorCode: code(error),
    memberId: id,
    protocolName: version < 7 ? "" : null,
  })
  if (groupId === "") return refuse("INVALID_GROUP_ID")
  if (
    sessionMs < server.number("group.min.session.timeout.ms") ||
    sessionMs > server.number("group.max.session.timeout.ms")
  )
    return refuse("INVALID_SESSION_TIMEOUT")
  const protocols = request.protocols.map(({ name, metadata }) => ({ name, metadata: opaque(metadata) }))
  const input = { kind: "JoinGroup", memberId, instanceId, protocolType, protocols } as const
  if (!hasRoomFor(at, 2, JSON.stringify([groupId, clientId, input]).length)) return refuse("COORDINATOR_NOT_AVAILABLE")
  const id = newMemberId(instanceId ?? clientId)
  server.members.set(memberKey(groupId, memberId || id), {
    clientId,
    clientHost,
    sessionMs,
    rebalanceMs: version === 0 ? sessionMs : request.rebalanceTimeoutMs,
  })
  // A client with an older version cannot understand KIP-394 or KIP-814, so the rule before each applies to it.
  const rules: CoordinatorRules = {
    ...server.plan.rules.group,
    ...(version < 4 && { newcomer: "admitted" }),
    ...(version < 9 && { returningLeader: "untold" }),
  }
  const asked = askGroup(at, groupId, input, { rules, newMemberId: id, assignor: assignorOf(at, groupId) })
  fireTimers(server, ({ kind, ms }) => kind === "initialDelay" && ms === 0)
  const { error, generation = -1, leader, members = [], ...rest } = await asked
  if (error !== "NONE") return refuse(error, rest.memberId)
  return {
    ...rest,
    generationId: generation,
    protocolType,
    leader: leader ?? "",
    members: members.map((one) => ({
      memberId: one.memberId,
      groupInstanceId: one.instanceId,
      metadata: opaqueBytes(one.metadata),
    })),
  }
})
