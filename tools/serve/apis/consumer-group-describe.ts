import { groupState, heldBy } from "../../../src/model/groups/coordinator/group.ts"
import { preferredAssignor } from "../../../src/model/groups/coordinator/subscription.ts"
import { defineApi, errorFields, toErrorCode } from "../api.ts"
import { groupAtBroker, groupOperations, toWireAssignment } from "../groups.ts"

export const serveConsumerGroupDescribe = defineApi(
  "ConsumerGroupDescribe",
  [0, 1],
  ({ groupIds, includeAuthorizedOperations }, context) => ({
    groups: groupIds.map((groupId) => {
      if (groupId === "") return { groupId, errorCode: toErrorCode("INVALID_GROUP_ID") }
      if (!context.server.driver.groups.at(context.broker))
        return { groupId, errorCode: toErrorCode("NOT_COORDINATOR") }
      const group = groupAtBroker(context, groupId)
      if (group?.type !== "consumer")
        return { groupId, ...errorFields(["GROUP_ID_NOT_FOUND", `${groupId} is not a consumer group (KIP-848)`]) }
      const members = group.members.map((one) => ({
        ...one.profile,
        memberId: one.memberId,
        instanceId: one.instanceId,
        memberEpoch: one.epoch,
        subscribedTopicNames: one.topics,
        subscribedTopicRegex: one.pattern?.regex ?? "",
        assignment: toWireAssignment(context, heldBy(one)),
        targetAssignment: toWireAssignment(context, one.target),
        // 1 is a KIP-848 member, and 0 a classic one. Only a classic member has `protocols`.
        memberType: one.protocols === null ? 1 : 0,
      }))
      return {
        ...group,
        groupId,
        groupState: groupState(group),
        assignorName: preferredAssignor(group),
        members,
        ...(includeAuthorizedOperations && { authorizedOperations: groupOperations(context) }),
      }
    }),
  }),
)
