import { type ApiDefinitions, array, bool, int8, int16, int32, string, structs, uint16, uuid } from "../fields.ts"
import { error, text, timeoutMs } from "./common.ts"

/** Requests that change settings, leaders and the quorum. */
export const adminApis = {
  AlterConfigs: {
    key: 33,
    versions: [0, 2],
    flexibleSince: 2,
    request: {
      resources: structs({ resourceType: int8, resourceName: string, configs: structs({ name: string, value: text }) }),
      validateOnly: bool,
    },
    response: { throttleTimeMs: int32, responses: structs({ ...error, resourceType: int8, resourceName: string }) },
  },
  IncrementalAlterConfigs: {
    key: 44,
    versions: [0, 1],
    flexibleSince: 1,
    request: {
      resources: structs({
        resourceType: int8,
        resourceName: string,
        configs: structs({ name: string, configOperation: int8, value: text }),
      }),
      validateOnly: bool,
    },
    response: { throttleTimeMs: int32, responses: structs({ ...error, resourceType: int8, resourceName: string }) },
  },
  ElectLeaders: {
    key: 43,
    versions: [0, 2],
    flexibleSince: 2,
    request: {
      electionType: int8.since(1),
      topicPartitions: structs({ topic: string, partitions: array(int32) }).nullable(),
      timeoutMs,
    },
    response: {
      throttleTimeMs: int32,
      errorCode: int16.since(1),
      replicaElectionResults: structs({ topic: string, partitionResult: structs({ partitionId: int32, ...error }) }),
    },
  },
  AlterPartitionReassignments: {
    key: 45,
    versions: [0, 1],
    flexibleSince: 0,
    request: {
      timeoutMs,
      allowReplicationFactorChange: bool.since(1).or(true),
      topics: structs({
        name: string,
        partitions: structs({ partitionIndex: int32, replicas: array(int32).nullable() }),
      }),
    },
    response: {
      throttleTimeMs: int32,
      allowReplicationFactorChange: bool.since(1).or(true),
      ...error,
      responses: structs({ name: string, partitions: structs({ partitionIndex: int32, ...error }) }),
    },
  },
  ListPartitionReassignments: {
    key: 46,
    versions: [0, 0],
    flexibleSince: 0,
    request: { timeoutMs, topics: structs({ name: string, partitionIndexes: array(int32) }).nullable() },
    response: {
      throttleTimeMs: int32,
      ...error,
      topics: structs({
        name: string,
        partitions: structs({
          partitionIndex: int32,
          replicas: array(int32),
          addingReplicas: array(int32),
          removingReplicas: array(int32),
        }),
      }),
    },
  },
  UnregisterBroker: {
    key: 64,
    versions: [0, 0],
    flexibleSince: 0,
    request: { brokerId: int32 },
    response: { throttleTimeMs: int32, ...error },
  },
  AddRaftVoter: {
    key: 80,
    versions: [0, 1],
    flexibleSince: 0,
    request: {
      clusterId: text,
      timeoutMs,
      voterId: int32,
      voterDirectoryId: uuid,
      listeners: structs({ name: string, host: string, port: uint16 }),
      ackWhenCommitted: bool.since(1),
    },
    response: { throttleTimeMs: int32, ...error },
  },
  RemoveRaftVoter: {
    key: 81,
    versions: [0, 0],
    flexibleSince: 0,
    request: { clusterId: text, voterId: int32, voterDirectoryId: uuid },
    response: { throttleTimeMs: int32, ...error },
  },
} as const satisfies ApiDefinitions
