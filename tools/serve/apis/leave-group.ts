import { defineApi, toErrorCode } from "../api.ts"
import { callGroupCoordinator } from "../groups.ts"

export const serveLeaveGroup = defineApi("LeaveGroup", [0, 5], async ({ groupId, memberId, members }, context) => {
  const leaving =
    context.version < 3
      ? [{ memberId, instanceId: null }]
      : members.map((one) => ({ memberId: one.memberId, instanceId: one.groupInstanceId }))
  const { error, errors = [] } = await callGroupCoordinator(context, groupId, {
    kind: "RemoveMembers",
    members: leaving,
  })
  if (error !== "NONE" || context.version < 3) return { errorCode: toErrorCode(errors[0] ?? error) }
  return { members: members.map((one, index) => ({ ...one, errorCode: toErrorCode(errors[index]) })) }
})
