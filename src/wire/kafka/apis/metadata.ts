import { array, bool, type Definitions, int8, int16, int32, int64, string, struct, structs, uuid } from "../fields.ts"

const cursor = struct({ topicName: string, partitionIndex: int32 }).nullable()

const replicaStates = structs({
  replicaId: int32,
  logEndOffset: int64,
  lastFetchTimestamp: int64.since(1).or(-1),
  lastCaughtUpTimestamp: int64.since(1).or(-1),
})

/** Requests that describe a cluster, and change nothing. */
export const metadataApis = {
  ApiVersions: {
    key: 18,
    versions: [0, 3],
    flexibleSince: 3,
    request: { clientSoftwareName: string.since(3), clientSoftwareVersion: string.since(3) },
    answer: {
      errorCode: int16,
      apiKeys: structs({ apiKey: int16, minVersion: int16, maxVersion: int16 }),
      throttleTimeMs: int32.since(1),
      finalizedFeatures: structs({ name: string, maxVersionLevel: int16, minVersionLevel: int16 }).since(3).tagged(2),
    },
  },
  Metadata: {
    key: 3,
    versions: [1, 12],
    flexibleSince: 9,
    request: {
      topics: structs({ topicId: uuid.since(10), name: string }).nullable(),
      allowAutoTopicCreation: bool.since(4),
      includeClusterAuthorizedOperations: bool.since(8).until(10),
      includeTopicAuthorizedOperations: bool.since(8),
    },
    answer: {
      throttleTimeMs: int32.since(3),
      brokers: structs({ nodeId: int32, host: string, port: int32, rack: string.nullable() }),
      clusterId: string.nullable().since(2),
      controllerId: int32,
      topics: structs({
        errorCode: int16,
        name: string,
        topicId: uuid.since(10),
        isInternal: bool,
        partitions: structs({
          errorCode: int16,
          partitionIndex: int32,
          leaderId: int32,
          leaderEpoch: int32.since(7).or(-1),
          replicaNodes: array(int32),
          isrNodes: array(int32),
          offlineReplicas: array(int32).since(5),
        }),
        topicAuthorizedOperations: int32.since(8),
      }),
      clusterAuthorizedOperations: int32.since(8).until(10),
    },
  },
  FindCoordinator: {
    key: 10,
    versions: [1, 3],
    flexibleSince: 3,
    request: { key: string, keyType: int8 },
    answer: {
      throttleTimeMs: int32,
      errorCode: int16,
      errorMessage: string.nullable(),
      nodeId: int32,
      host: string,
      port: int32,
    },
  },
  DescribeTopicPartitions: {
    key: 75,
    versions: [0, 0],
    flexibleSince: 0,
    request: { topics: structs({ name: string }), responsePartitionLimit: int32.or(2000), cursor },
    answer: {
      throttleTimeMs: int32,
      topics: structs({
        errorCode: int16,
        name: string.nullable(),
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
        topicAuthorizedOperations: int32,
      }),
      nextCursor: cursor,
    },
  },
  DescribeQuorum: {
    key: 55,
    versions: [0, 1],
    flexibleSince: 0,
    request: { topics: structs({ topicName: string, partitions: structs({ partitionIndex: int32 }) }) },
    answer: {
      errorCode: int16,
      topics: structs({
        topicName: string,
        partitions: structs({
          partitionIndex: int32,
          errorCode: int16,
          leaderId: int32,
          leaderEpoch: int32,
          highWatermark: int64,
          currentVoters: replicaStates,
          observers: replicaStates,
        }),
      }),
    },
  },
} as const satisfies Definitions
