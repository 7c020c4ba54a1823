import {
  type ApiDefinitions,
  array,
  bool,
  bytes,
  int8,
  int16,
  int32,
  string,
  struct,
  structs,
  uuid,
} from "../fields.ts"
import { error, operations, text } from "./common.ts"

const describedAssignment = struct({
  topicPartitions: structs({ topicId: uuid, topicName: string, partitions: array(int32) }),
})

/** Requests that list, describe and delete groups. */
export const groupAdminApis = {
  ListGroups: {
    key: 16,
    versions: [0, 5],
    flexibleSince: 3,
    request: { statesFilter: array(string).since(4), typesFilter: array(string).since(5) },
    response: {
      throttleTimeMs: int32.since(1),
      errorCode: int16,
      groups: structs({
        groupId: string,
        protocolType: string,
        groupState: string.since(4),
        groupType: string.since(5),
      }),
    },
  },
  DescribeGroups: {
    key: 15,
    versions: [0, 6],
    flexibleSince: 5,
    request: { groups: array(string), includeAuthorizedOperations: bool.since(3) },
    response: {
      throttleTimeMs: int32.since(1),
      groups: structs({
        errorCode: int16,
        errorMessage: text.since(6),
        groupId: string,
        groupState: string,
        protocolType: string,
        protocolData: string,
        members: structs({
          memberId: string,
          groupInstanceId: text.since(4),
          clientId: string,
          clientHost: string,
          memberMetadata: bytes,
          memberAssignment: bytes,
        }),
        authorizedOperations: operations.since(3),
      }),
    },
  },
  ConsumerGroupDescribe: {
    key: 69,
    versions: [0, 1],
    flexibleSince: 0,
    request: { groupIds: array(string), includeAuthorizedOperations: bool },
    response: {
      throttleTimeMs: int32,
      groups: structs({
        ...error,
        groupId: string,
        groupState: string,
        groupEpoch: int32,
        assignmentEpoch: int32,
        assignorName: string,
        members: structs({
          memberId: string,
          instanceId: text,
          rackId: text,
          memberEpoch: int32,
          clientId: string,
          clientHost: string,
          subscribedTopicNames: array(string),
          subscribedTopicRegex: text,
          assignment: describedAssignment,
          targetAssignment: describedAssignment,
          memberType: int8.since(1).or(-1),
        }),
        authorizedOperations: operations,
      }),
    },
  },
  DeleteGroups: {
    key: 42,
    versions: [0, 3],
    flexibleSince: 2,
    request: { groupsNames: array(string) },
    response: {
      throttleTimeMs: int32,
      results: structs({ groupId: string, errorCode: int16, errorMessage: text.since(3) }),
    },
  },
} as const satisfies ApiDefinitions
