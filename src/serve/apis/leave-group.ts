import { code, serves } from "../api.ts"
import { askGroup } from "../groups.ts"

export const serveLeaveGroup = serves("LeaveGroup", [0, 5], async ({ groupId, memberId, members }, at) => {
  const leaving =
    at.version < 3
      ? [{ memberId, instanceId: null }]
      : members.map((one) => ({ memberId: one.memberId, instanceId: one.groupInstanceId }))
  const { error, errors = [] } = await askGroup(at, groupId, { kind: "RemoveMembers", members: leaving })
  if (error !== "NONE" || at.version < 3) return { errorCode: code(errors[0] ?? error) }
  return { members: members.map((one, index) => ({ ...one, errorCode: code(errors[index]) })) }
})
