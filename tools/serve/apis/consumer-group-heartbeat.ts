import { partitionName } from "../../../src/model/broker/names.ts"
import { deletedTopic } from "../../../src/model/groups/coordinator/group.ts"
import type { ConsumerGroupHeartbeat } from "../../../src/model/groups/coordinator/requests.ts"
import { type ApiRequest, type BrokerRequestContext, defineApi, toErrorCode } from "../api.ts"
import { callGroupCoordinator, newConsumerId, toWireAssignment } from "../groups.ts"
import { compilePattern, patternLengthMax } from "../patterns.ts"
import { topicsAt } from "../topic-index.ts"

export const serveConsumerGroupHeartbeat = defineApi("ConsumerGroupHeartbeat", [0, 1], async (request, context) => {
  const more = { newMemberId: request.memberId || newConsumerId(), compile: compilePattern }
  const response = await callGroupCoordinator(context, request.groupId, toModelInput(request, context), more)
  const { error, message = null, memberId = null, generation = 0, partitions } = response
  if (error !== "NONE")
    return {
      errorCode: toErrorCode(error),
      errorMessage: error === "INVALID_REGULAR_EXPRESSION" ? aboutPatterns : message,
    }
  return {
    memberId,
    memberEpoch: generation,
    heartbeatIntervalMs:
      request.memberEpoch < 0
        ? 0
        : context.server.plan.settings.ofGroup(request.groupId, "consumer.heartbeat.interval.ms"),
    assignment: partitions ? toWireAssignment(context, partitions) : null,
  }
})

const aboutPatterns = `expected an RE2 pattern of up to ${patternLengthMax} characters`

/** The request has null or −1 in each field that has not changed. */
function toModelInput(
  request: ApiRequest<"ConsumerGroupHeartbeat">,
  context: BrokerRequestContext,
): ConsumerGroupHeartbeat {
  const { memberId, instanceId, memberEpoch, rackId, serverAssignor: assignor, topicPartitions } = request
  const { rebalanceTimeoutMs: rebalanceMs, subscribedTopicNames: topics, subscribedTopicRegex: regex } = request
  const { byUuid } = topicsAt(context.server, context.broker)
  // The model names partitions by their topic's name. A member may still own some of a deleted topic, which gets a
  // placeholder name from the model's topic id. That id is the last eight digits of the UUID.
  const nameOf = (uuid: string): string => byUuid.get(uuid)?.name ?? deletedTopic(Number.parseInt(uuid.slice(-8), 16))
  const owned = topicPartitions?.flatMap(({ topicId, partitions }) =>
    partitions.map((index) => partitionName(nameOf(topicId), index)),
  )
  return {
    kind: "ConsumerGroupHeartbeat",
    apiVersion: context.version,
    memberId,
    instanceId,
    memberEpoch,
    topics,
    ...(regex !== null && { regex }),
    owned: owned ?? null,
    // A heartbeat with every field, as after a failure, gets the assignment again.
    isFull: rebalanceMs !== -1 && (topics ?? regex) !== null && topicPartitions !== null,
    profile: {
      clientId: context.clientId,
      clientHost: context.clientHost,
      sessionMs: context.server.plan.settings.ofGroup(request.groupId, "consumer.session.timeout.ms"),
      ...(rebalanceMs !== -1 && { rebalanceMs }),
      ...(rackId !== null && { rackId }),
      ...(assignor !== null && { assignor }),
    },
  }
}
