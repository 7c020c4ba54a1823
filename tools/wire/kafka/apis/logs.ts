import {
  type ApiDefinitions,
  array,
  bigint,
  bytes,
  int8,
  int16,
  int32,
  int64,
  string,
  struct,
  structs,
  uuid,
} from "../fields.ts"
import { text, timeoutMs, topicWithIdSince } from "./common.ts"

/** Requests to the leader of a partition. */
export const logApis = {
  Produce: {
    key: 0,
    versions: [0, 13],
    flexibleSince: 9,
    request: {
      transactionalId: text.since(3),
      acks: int16,
      timeoutMs: int32,
      topicData: structs({
        ...topicWithIdSince(13),
        partitionData: structs({ index: int32, records: bytes.nullable() }),
      }),
    },
    response: {
      responses: structs({
        ...topicWithIdSince(13),
        partitionResponses: structs({
          index: int32,
          errorCode: int16,
          baseOffset: int64,
          logAppendTimeMs: int64.since(2).or(-1),
          logStartOffset: int64.since(5).or(-1),
          recordErrors: structs({ batchIndex: int32, batchIndexErrorMessage: text }).since(8),
          errorMessage: text.since(8),
        }),
      }),
      throttleTimeMs: int32.since(1),
    },
  },
  Fetch: {
    key: 1,
    versions: [0, 18],
    flexibleSince: 12,
    request: {
      replicaId: int32.until(14).or(-1),
      maxWaitMs: int32,
      minBytes: int32,
      maxBytes: int32.since(3).or(0x7fffffff),
      isolationLevel: int8.since(4),
      sessionId: int32.since(7),
      sessionEpoch: int32.since(7).or(-1),
      topics: structs({
        topic: string.until(12),
        topicId: uuid.since(13),
        partitions: structs({
          partition: int32,
          currentLeaderEpoch: int32.since(9).or(-1),
          fetchOffset: int64,
          lastFetchedEpoch: int32.since(12).or(-1),
          logStartOffset: int64.since(5).or(-1),
          partitionMaxBytes: int32,
        }),
      }),
      forgottenTopicsData: structs({
        topic: string.until(12),
        topicId: uuid.since(13),
        partitions: array(int32),
      }).since(7),
      rackId: string.since(11),
    },
    response: {
      throttleTimeMs: int32.since(1),
      errorCode: int16.since(7),
      sessionId: int32.since(7),
      responses: structs({
        topic: string.until(12),
        topicId: uuid.since(13),
        partitions: structs({
          partitionIndex: int32,
          errorCode: int16,
          highWatermark: int64,
          lastStableOffset: int64.since(4).or(-1),
          logStartOffset: int64.since(5).or(-1),
          divergingEpoch: struct({ epoch: int32.or(-1), endOffset: int64.or(-1) })
            .since(12)
            .tagged(0),
          currentLeader: struct({ leaderId: int32.or(-1), leaderEpoch: int32.or(-1) })
            .since(12)
            .tagged(1),
          abortedTransactions: structs({ producerId: bigint, firstOffset: int64 }).nullable().since(4),
          preferredReadReplica: int32.since(11).or(-1),
          records: bytes.nullable(),
        }),
      }),
    },
  },
  ListOffsets: {
    key: 2,
    versions: [0, 11],
    flexibleSince: 6,
    request: {
      replicaId: int32.or(-1),
      isolationLevel: int8.since(2),
      topics: structs({
        name: string,
        partitions: structs({
          partitionIndex: int32,
          currentLeaderEpoch: int32.since(4).or(-1),
          timestamp: int64,
          maxNumOffsets: int32.until(0).or(1),
        }),
      }),
      timeoutMs: timeoutMs.since(10),
    },
    response: {
      throttleTimeMs: int32.since(2),
      topics: structs({
        name: string,
        partitions: structs({
          partitionIndex: int32,
          errorCode: int16,
          oldStyleOffsets: array(int64).until(0),
          timestamp: int64.since(1).or(-1),
          offset: int64.since(1).or(-1),
          leaderEpoch: int32.since(4).or(-1),
        }),
      }),
    },
  },
  OffsetForLeaderEpoch: {
    key: 23,
    versions: [0, 4],
    flexibleSince: 4,
    request: {
      replicaId: int32.since(3).or(-1),
      topics: structs({
        topic: string,
        partitions: structs({ partition: int32, currentLeaderEpoch: int32.since(2).or(-1), leaderEpoch: int32 }),
      }),
    },
    response: {
      throttleTimeMs: int32.since(2),
      topics: structs({
        topic: string,
        partitions: structs({
          errorCode: int16,
          partition: int32,
          leaderEpoch: int32.since(1).or(-1),
          endOffset: int64.or(-1),
        }),
      }),
    },
  },
  DeleteRecords: {
    key: 21,
    versions: [0, 2],
    flexibleSince: 2,
    request: {
      topics: structs({ name: string, partitions: structs({ partitionIndex: int32, offset: int64 }) }),
      timeoutMs,
    },
    response: {
      throttleTimeMs: int32,
      topics: structs({
        name: string,
        partitions: structs({ partitionIndex: int32, lowWatermark: int64, errorCode: int16 }),
      }),
    },
  },
} as const satisfies ApiDefinitions
