import {
  type ApiDefinitions,
  array,
  bool,
  int8,
  int16,
  int32,
  int64,
  string,
  structs,
  uint16,
  uuid,
} from "../fields.ts"
import { error, operations, text } from "./common.ts"

const replicaStates = structs({
  replicaId: int32,
  replicaDirectoryId: uuid.since(2),
  logEndOffset: int64,
  lastFetchTimestamp: int64.since(1).or(-1),
  lastCaughtUpTimestamp: int64.since(1).or(-1),
})

/** Requests that describe a cluster, and change nothing. */
export const clusterApis = {
  DescribeCluster: {
    key: 60,
    versions: [0, 2],
    flexibleSince: 0,
    request: {
      includeClusterAuthorizedOperations: bool,
      endpointType: int8.since(1).or(1),
      includeFencedBrokers: bool.since(2),
    },
    response: {
      throttleTimeMs: int32,
      ...error,
      endpointType: int8.since(1).or(1),
      clusterId: string,
      controllerId: int32.or(-1),
      brokers: structs({ brokerId: int32, host: string, port: int32, rack: text, isFenced: bool.since(2) }),
      clusterAuthorizedOperations: operations,
    },
  },
  DescribeConfigs: {
    key: 32,
    versions: [0, 4],
    flexibleSince: 4,
    request: {
      resources: structs({ resourceType: int8, resourceName: string, configurationKeys: array(string).nullable() }),
      includeSynonyms: bool.since(1),
      includeDocumentation: bool.since(3),
    },
    response: {
      throttleTimeMs: int32,
      results: structs({
        ...error,
        resourceType: int8,
        resourceName: string,
        configs: structs({
          name: string,
          value: text,
          readOnly: bool,
          isDefault: bool.until(0),
          configSource: int8.since(1).or(-1),
          isSensitive: bool,
          synonyms: structs({ name: string, value: text, source: int8 }).since(1),
          configType: int8.since(3),
          documentation: text.since(3),
        }),
      }),
    },
  },
  ListConfigResources: {
    key: 74,
    versions: [0, 1],
    flexibleSince: 0,
    request: { resourceTypes: array(int8).since(1) },
    response: {
      throttleTimeMs: int32,
      errorCode: int16,
      configResources: structs({ resourceName: string, resourceType: int8.since(1).or(16) }),
    },
  },
  DescribeQuorum: {
    key: 55,
    versions: [0, 2],
    flexibleSince: 0,
    request: { topics: structs({ topicName: string, partitions: structs({ partitionIndex: int32 }) }) },
    response: {
      errorCode: int16,
      errorMessage: text.since(2),
      topics: structs({
        topicName: string,
        partitions: structs({
          partitionIndex: int32,
          errorCode: int16,
          errorMessage: text.since(2),
          leaderId: int32,
          leaderEpoch: int32,
          highWatermark: int64,
          currentVoters: replicaStates,
          observers: replicaStates,
        }),
      }),
      nodes: structs({ nodeId: int32, listeners: structs({ name: string, host: string, port: uint16 }) }).since(2),
    },
  },
} as const satisfies ApiDefinitions
