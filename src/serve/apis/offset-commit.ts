import { serves } from "../api.ts"
import { askGroup, commitWith, hasRoomFor } from "../coordinators.ts"

export const serveOffsetCommit = serves("OffsetCommit", [2, 10], async (request, at) => ({
  topics: await commitWith(at, request.topics, async (offsets) => {
    const { groupId, memberId, groupInstanceId: instanceId, generationIdOrMemberEpoch: generation } = request
    if (!hasRoomFor(at, 0, groupId.length)) return "COORDINATOR_NOT_AVAILABLE"
    const { error } = await askGroup(at, groupId, { kind: "OffsetCommit", memberId, instanceId, generation, offsets })
    return error === "GROUP_ID_NOT_FOUND" && at.version < 9 ? "ILLEGAL_GENERATION" : error
  }),
}))
