import { metadataOf } from "../../model/groups/coordinator/group.ts"
import { code, errorFields, serves } from "../api.ts"
import { opaqueBytes } from "../consumer-codec.ts"
import { groupAtBroker, groupOperations, hasOldCoordinator } from "../groups.ts"

export const serveDescribeGroups = serves("DescribeGroups", [0, 6], ({ groups, includeAuthorizedOperations }, at) => ({
  groups: groups.map((groupId) => {
    if (!at.server.driver.groups.at(at.broker)) return { groupId, errorCode: code("NOT_COORDINATOR") }
    const operations = includeAuthorizedOperations && { authorizedOperations: groupOperations(at) }
    const group = groupAtBroker(at, groupId)
    if (group?.type !== "classic")
      return {
        groupId,
        groupState: "Dead",
        ...(at.version < 6 ? operations : errorFields(["GROUP_ID_NOT_FOUND", `${groupId} is not a classic group`])),
      }
    const isStable = group.state === "Stable"
    const protocolData = (isStable && group.protocolName) || ""
    const members = group.members.map((one) => ({
      ...one.profile,
      memberId: one.memberId,
      groupInstanceId: one.instanceId,
      memberMetadata: opaqueBytes(isStable ? metadataOf(one, protocolData) : ""),
      memberAssignment: opaqueBytes(isStable || !hasOldCoordinator(at) ? one.assignment : ""),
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
}))
