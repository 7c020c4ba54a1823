import { metadataOf } from "../../../src/model/groups/coordinator/group.ts"
import { defineApi, errorFields, toErrorCode } from "../api.ts"
import { fromOpaqueText } from "../consumer-codec.ts"
import { groupAtBroker, groupOperations, hasOldCoordinator } from "../groups.ts"

export const serveDescribeGroups = defineApi(
  "DescribeGroups",
  [0, 6],
  ({ groups, includeAuthorizedOperations }, context) => ({
    groups: groups.map((groupId) => {
      if (!context.server.driver.groups.at(context.broker))
        return { groupId, errorCode: toErrorCode("NOT_COORDINATOR") }
      const operations = includeAuthorizedOperations && { authorizedOperations: groupOperations(context) }
      const group = groupAtBroker(context, groupId)
      if (group?.type !== "classic")
        return {
          groupId,
          groupState: "Dead",
          ...(context.version < 6
            ? operations
            : errorFields(["GROUP_ID_NOT_FOUND", `${groupId} is not a classic group`])),
        }
      const isStable = group.state === "Stable"
      const protocolData = (isStable && group.protocolName) || ""
      const members = group.members.map((one) => ({
        ...one.profile,
        memberId: one.memberId,
        groupInstanceId: one.instanceId,
        memberMetadata: fromOpaqueText(isStable ? metadataOf(one, protocolData) : ""),
        memberAssignment: fromOpaqueText(isStable || !hasOldCoordinator(context) ? one.assignment : ""),
      }))
      return {
        groupId,
        groupState: group.state,
        protocolType: group.protocolType ?? "",
        protocolData,
        members,
        ...operations,
      }
    }),
  }),
)
