import { type ApiDefinitions, array, bool, int8, int16, int32, string, struct, structs, uuid } from "../fields.ts"
import { error, operations, text } from "./common.ts"

const cursor = struct({ topicName: string, partitionIndex: int32 }).nullable()

/** Requests that find brokers, leaders and coordinators. */
export const metadataApis = {
  Metadata: {
    key: 3,
    versions: [0, 13],
    flexibleSince: 9,
    request: {
      topics: structs({ topicId: uuid.since(10), name: text }).nullable(),
      allowAutoTopicCreation: bool.since(4),
      includeClusterAuthorizedOperations: bool.since(8).until(10),
      includeTopicAuthorizedOperations: bool.since(8),
    },
    response: {
      throttleTimeMs: int32.since(3),
      brokers: structs({ nodeId: int32, host: string, port: int32, rack: text.since(1) }),
      clusterId: text.since(2),
      controllerId: int32.since(1).or(-1),
      topics: structs({
        errorCode: int16,
        name: string.nullAsEmpty(),
        topicId: uuid.since(10),
        isInternal: bool.since(1),
        partitions: structs({
          errorCode: int16,
          partitionIndex: int32,
          leaderId: int32,
          leaderEpoch: int32.since(7).or(-1),
          replicaNodes: array(int32),
          isrNodes: array(int32),
          offlineReplicas: array(int32).since(5),
        }),
        topicAuthorizedOperations: operations.since(8),
      }),
      clusterAuthorizedOperations: operations.since(8).until(10),
      errorCode: int16.since(13),
    },
  },
  FindCoordinator: {
    key: 10,
    versions: [0, 6],
    flexibleSince: 3,
    request: { key: string.until(3), keyType: int8.since(1), coordinatorKeys: array(string).since(4) },
    response: {
      throttleTimeMs: int32.since(1),
      errorCode: int16.until(3),
      errorMessage: text.since(1).until(3),
      nodeId: int32.until(3),
      host: string.until(3),
      port: int32.until(3),
      coordinators: structs({ key: string, nodeId: int32, host: string, port: int32, ...error }).since(4),
    },
  },
  DescribeTopicPartitions: {
    key: 75,
    versions: [0, 0],
    flexibleSince: 0,
    request: { topics: structs({ name: string }), responsePartitionLimit: int32.or(2000), cursor },
    response: {
      throttleTimeMs: int32,
      topics: structs({
        errorCode: int16,
        name: text,
        topicId: uuid,
        isInternal: bool,
        partitions: structs({
          errorCode: int16,
          partitionIndex: int32,
          leaderId: int32,
          leaderEpoch: int32,
          replicaNodes: array(int32),
          isrNodes: array(int32),
          eligibleLeaderReplicas: array(int32).nullable(),
          lastKnownElr: array(int32).nullable(),
          offlineReplicas: array(int32),
        }),
        topicAuthorizedOperations: operations,
      }),
      nextCursor: cursor,
    },
  },
} as const satisfies ApiDefinitions
