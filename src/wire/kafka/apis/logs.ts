import { array, bigint, bytes, type Definitions, int8, int16, int32, int64, string, structs } from "../fields.ts"

/** Requests to the leader of a partition. Later versions of `Produce` and `Fetch` name topics by their ids. */
export const logApis = {
  Produce: {
    key: 0,
    versions: [3, 12],
    flexibleSince: 9,
    request: {
      transactionalId: string.nullable(),
      acks: int16,
      timeoutMs: int32,
      topicData: structs({ name: string, partitionData: structs({ index: int32, records: bytes.nullable() }) }),
    },
    answer: {
      responses: structs({
        name: string,
        partitionResponses: structs({
          index: int32,
          errorCode: int16,
          baseOffset: int64,
          logAppendTimeMs: int64,
          logStartOffset: int64.since(5).or(-1),
          recordErrors: structs({ batchIndex: int32, batchIndexErrorMessage: string.nullable() }).since(8),
          errorMessage: string.nullable().since(8),
        }),
      }),
      throttleTimeMs: int32,
    },
  },
  Fetch: {
    key: 1,
    versions: [4, 12],
    flexibleSince: 12,
    request: {
      replicaId: int32.or(-1),
      maxWaitMs: int32,
      minBytes: int32,
      maxBytes: int32.or(0x7fffffff),
      isolationLevel: int8,
      sessionId: int32.since(7),
      sessionEpoch: int32.since(7).or(-1),
      topics: structs({
        topic: string,
        partitions: structs({
          partition: int32,
          currentLeaderEpoch: int32.since(9).or(-1),
          fetchOffset: int64,
          lastFetchedEpoch: int32.since(12).or(-1),
          logStartOffset: int64.since(5).or(-1),
          partitionMaxBytes: int32,
        }),
      }),
      forgottenTopicsData: structs({ topic: string, partitions: array(int32) }).since(7),
      rackId: string.since(11),
    },
    answer: {
      throttleTimeMs: int32,
      errorCode: int16.since(7),
      sessionId: int32.since(7),
      responses: structs({
        topic: string,
        partitions: structs({
          partitionIndex: int32,
          errorCode: int16,
          highWatermark: int64,
          lastStableOffset: int64,
          logStartOffset: int64.since(5).or(-1),
          abortedTransactions: structs({ producerId: bigint, firstOffset: int64 }).nullable(),
          preferredReadReplica: int32.since(11).or(-1),
          records: bytes.nullable(),
        }),
      }),
    },
  },
  ListOffsets: {
    key: 2,
    versions: [1, 9],
    flexibleSince: 6,
    request: {
      replicaId: int32.or(-1),
      isolationLevel: int8.since(2),
      topics: structs({
        name: string,
        partitions: structs({ partitionIndex: int32, currentLeaderEpoch: int32.since(4).or(-1), timestamp: int64 }),
      }),
    },
    answer: {
      throttleTimeMs: int32.since(2),
      topics: structs({
        name: string,
        partitions: structs({
          partitionIndex: int32,
          errorCode: int16,
          timestamp: int64,
          offset: int64,
          leaderEpoch: int32.since(4).or(-1),
        }),
      }),
    },
  },
  OffsetForLeaderEpoch: {
    key: 23,
    versions: [2, 4],
    flexibleSince: 4,
    request: {
      replicaId: int32.since(3).or(-1),
      topics: structs({
        topic: string,
        partitions: structs({ partition: int32, currentLeaderEpoch: int32.or(-1), leaderEpoch: int32 }),
      }),
    },
    answer: {
      throttleTimeMs: int32,
      topics: structs({
        topic: string,
        partitions: structs({ errorCode: int16, partition: int32, leaderEpoch: int32, endOffset: int64 }),
      }),
    },
  },
} as const satisfies Definitions
