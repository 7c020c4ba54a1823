import { array, bool, type Definitions, int8, int16, int32, string, structs, uuid } from "../fields.ts"

const error = { errorCode: int16, errorMessage: string.nullable() }
const timeoutMs = int32.or(60_000)

/** Requests that change topics, leaders and the quorum. */
export const adminApis = {
  CreateTopics: {
    key: 19,
    versions: [2, 7],
    flexibleSince: 5,
    request: {
      topics: structs({
        name: string,
        numPartitions: int32,
        replicationFactor: int16,
        assignments: structs({ partitionIndex: int32, brokerIds: array(int32) }),
        configs: structs({ name: string, value: string.nullable() }),
      }),
      timeoutMs,
      validateOnly: bool,
    },
    answer: {
      throttleTimeMs: int32,
      topics: structs({
        name: string,
        topicId: uuid.since(7),
        ...error,
        numPartitions: int32.since(5).or(-1),
        replicationFactor: int16.since(5).or(-1),
        configs: structs({
          name: string,
          value: string.nullable(),
          readOnly: bool,
          configSource: int8,
          isSensitive: bool,
        })
          .nullable()
          .since(5),
      }),
    },
  },
  DeleteTopics: {
    key: 20,
    versions: [1, 5],
    flexibleSince: 4,
    request: { topicNames: array(string), timeoutMs },
    answer: {
      throttleTimeMs: int32,
      responses: structs({ name: string, errorCode: int16, errorMessage: string.nullable().since(5) }),
    },
  },
  IncrementalAlterConfigs: {
    key: 44,
    versions: [0, 1],
    flexibleSince: 1,
    request: {
      resources: structs({
        resourceType: int8,
        resourceName: string,
        configs: structs({ name: string, configOperation: int8, value: string.nullable() }),
      }),
      validateOnly: bool,
    },
    answer: { throttleTimeMs: int32, responses: structs({ ...error, resourceType: int8, resourceName: string }) },
  },
  ElectLeaders: {
    key: 43,
    versions: [1, 2],
    flexibleSince: 2,
    request: {
      electionType: int8,
      topicPartitions: structs({ topic: string, partitions: array(int32) }).nullable(),
      timeoutMs,
    },
    answer: {
      throttleTimeMs: int32,
      errorCode: int16,
      replicaElectionResults: structs({ topic: string, partitionResult: structs({ partitionId: int32, ...error }) }),
    },
  },
  AlterPartitionReassignments: {
    key: 45,
    versions: [0, 0],
    flexibleSince: 0,
    request: {
      timeoutMs,
      topics: structs({
        name: string,
        partitions: structs({ partitionIndex: int32, replicas: array(int32).nullable() }),
      }),
    },
    answer: {
      throttleTimeMs: int32,
      ...error,
      responses: structs({ name: string, partitions: structs({ partitionIndex: int32, ...error }) }),
    },
  },
  RemoveRaftVoter: {
    key: 81,
    versions: [0, 0],
    flexibleSince: 0,
    request: { clusterId: string.nullable(), voterId: int32, voterDirectoryId: uuid },
    answer: { throttleTimeMs: int32, ...error },
  },
} as const satisfies Definitions
