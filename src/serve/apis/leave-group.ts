import { code, serves } from "../api.ts"
import { askGroup } from "../coordinators.ts"

export const serveLeaveGroup = serves("LeaveGroup", [0, 5], async ({ groupId, memberId, members }, at) => {
  if (groupId === "") return { errorCode: code("INVALID_GROUP_ID") }
  const leave = async (one: (typeof members)[number]) => {
    const { error } = await askGroup(at, groupId, {
      kind: "LeaveGroup",
      memberId: one.memberId,
      instanceId: one.groupInstanceId,
    })
    return { ...one, error, errorCode: code(error) }
  }
  if (at.version < 3) return leave({ memberId, groupInstanceId: null, reason: null })
  const results = await Promise.all(members.map(leave))
  return results.find(({ error }) => error.includes("COORDINATOR")) ?? { members: results }
})
