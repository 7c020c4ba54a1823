import { groupState, heldBy } from "../../model/groups/coordinator/group.ts"
import { preferredAssignor } from "../../model/groups/coordinator/subscription.ts"
import { code, errorFields, serves } from "../api.ts"
import { assignmentOf, groupAtBroker, groupOperations } from "../groups.ts"

export const serveConsumerGroupDescribe = serves(
  "ConsumerGroupDescribe",
  [0, 1],
  ({ groupIds, includeAuthorizedOperations }, at) => ({
    groups: groupIds.map((groupId) => {
      if (groupId === "") return { groupId, errorCode: code("INVALID_GROUP_ID") }
      if (!at.server.driver.groups.at(at.broker)) return { groupId, errorCode: code("NOT_COORDINATOR") }
      const group = groupAtBroker(at, groupId)
      if (group?.type !== "consumer")
        return { groupId, ...errorFields(["GROUP_ID_NOT_FOUND", `${groupId} is not a consumer group (KIP-848)`]) }
      const members = group.members.map((one) => ({
        ...one.profile,
        memberId: one.memberId,
        instanceId: one.instanceId,
        memberEpoch: one.epoch,
        subscribedTopicNames: one.topics,
        subscribedTopicRegex: one.pattern?.regex ?? "",
        assignment: assignmentOf(at, heldBy(one)),
        targetAssignment: assignmentOf(at, one.target),
        memberType: one.protocols === null ? 1 : 0,
      }))
      return {
        ...group,
        groupId,
        groupState: groupState(group),
        assignorName: preferredAssignor(group),
        members,
        ...(includeAuthorizedOperations && { authorizedOperations: groupOperations(at) }),
      }
    }),
  }),
)
