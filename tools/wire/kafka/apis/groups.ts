import { type ApiDefinitions, array, bool, bytes, int16, int32, string, struct, structs, uuid } from "../fields.ts"
import { error, text } from "./common.ts"

const topicPartitions = structs({ topicId: uuid, partitions: array(int32) })

/** Requests of the members of a group, in the classic protocol and in that of KIP-848. */
export const groupApis = {
  JoinGroup: {
    key: 11,
    versions: [0, 9],
    flexibleSince: 6,
    request: {
      groupId: string,
      sessionTimeoutMs: int32,
      rebalanceTimeoutMs: int32.since(1).or(-1),
      memberId: string,
      groupInstanceId: text.since(5),
      protocolType: string,
      protocols: structs({ name: string, metadata: bytes }),
      reason: text.since(8),
    },
    response: {
      throttleTimeMs: int32.since(2),
      errorCode: int16,
      generationId: int32.or(-1),
      protocolType: text.since(7),
      protocolName: text,
      leader: string,
      skipAssignment: bool.since(9),
      memberId: string,
      members: structs({ memberId: string, groupInstanceId: text.since(5), metadata: bytes }),
    },
  },
  SyncGroup: {
    key: 14,
    versions: [0, 5],
    flexibleSince: 4,
    request: {
      groupId: string,
      generationId: int32,
      memberId: string,
      groupInstanceId: text.since(3),
      protocolType: text.since(5),
      protocolName: text.since(5),
      assignments: structs({ memberId: string, assignment: bytes }),
    },
    response: {
      throttleTimeMs: int32.since(1),
      errorCode: int16,
      protocolType: text.since(5),
      protocolName: text.since(5),
      assignment: bytes,
    },
  },
  Heartbeat: {
    key: 12,
    versions: [0, 4],
    flexibleSince: 4,
    request: { groupId: string, generationId: int32, memberId: string, groupInstanceId: text.since(3) },
    response: { throttleTimeMs: int32.since(1), errorCode: int16 },
  },
  LeaveGroup: {
    key: 13,
    versions: [0, 5],
    flexibleSince: 4,
    request: {
      groupId: string,
      memberId: string.until(2),
      members: structs({ memberId: string, groupInstanceId: text, reason: text.since(5) }).since(3),
    },
    response: {
      throttleTimeMs: int32.since(1),
      errorCode: int16,
      members: structs({ memberId: string, groupInstanceId: text, errorCode: int16 }).since(3),
    },
  },
  ConsumerGroupHeartbeat: {
    key: 68,
    versions: [0, 1],
    flexibleSince: 0,
    request: {
      groupId: string,
      memberId: string,
      memberEpoch: int32,
      instanceId: text,
      rackId: text,
      rebalanceTimeoutMs: int32.or(-1),
      subscribedTopicNames: array(string).nullable(),
      subscribedTopicRegex: text.since(1),
      serverAssignor: text,
      topicPartitions: topicPartitions.nullable(),
    },
    response: {
      throttleTimeMs: int32,
      ...error,
      memberId: text,
      memberEpoch: int32,
      heartbeatIntervalMs: int32,
      assignment: struct({ topicPartitions }).nullable(),
    },
  },
} as const satisfies ApiDefinitions
