import { type ApiDefinitions, array, bigint, bool, int16, int32, int64, string, structs } from "../fields.ts"
import { text, topicWithIdSince } from "./common.ts"

const producer = { producerId: bigint, producerEpoch: int16.or(-1) }

/** The last versions of the first transaction protocol. A later version tells the broker that the client follows KIP-890. */
export const firstProtocol: { readonly [api: string]: number } = { Produce: 11, TxnOffsetCommit: 4, EndTxn: 4 }

/** Requests of idempotent and transactional producers. Only brokers send later versions of `AddPartitionsToTxn`. */
export const transactionApis = {
  InitProducerId: {
    key: 22,
    versions: [0, 6],
    flexibleSince: 2,
    request: {
      transactionalId: text,
      transactionTimeoutMs: int32,
      producerId: bigint.since(3),
      producerEpoch: int16.since(3).or(-1),
      enable2Pc: bool.since(6),
      keepPreparedTxn: bool.since(6),
    },
    response: {
      throttleTimeMs: int32,
      errorCode: int16,
      ...producer,
      ongoingTxnProducerId: bigint.since(6),
      ongoingTxnProducerEpoch: int16.since(6).or(-1),
    },
  },
  AddPartitionsToTxn: {
    key: 24,
    versions: [0, 3],
    flexibleSince: 3,
    request: { transactionalId: string, ...producer, topics: structs({ name: string, partitions: array(int32) }) },
    response: {
      throttleTimeMs: int32,
      resultsByTopic: structs({
        name: string,
        resultsByPartition: structs({ partitionIndex: int32, partitionErrorCode: int16 }),
      }),
    },
  },
  AddOffsetsToTxn: {
    key: 25,
    versions: [0, 4],
    flexibleSince: 3,
    request: { transactionalId: string, ...producer, groupId: string },
    response: { throttleTimeMs: int32, errorCode: int16 },
  },
  TxnOffsetCommit: {
    key: 28,
    versions: [0, 6],
    flexibleSince: 3,
    request: {
      transactionalId: string,
      groupId: string,
      ...producer,
      generationIdOrMemberEpoch: int32.since(3).or(-1),
      memberId: string.since(3),
      groupInstanceId: text.since(3),
      topics: structs({
        ...topicWithIdSince(6),
        partitions: structs({
          partitionIndex: int32,
          committedOffset: bigint.or(0n),
          committedLeaderEpoch: int32.since(2).or(-1),
          committedMetadata: text,
        }),
      }),
    },
    response: {
      throttleTimeMs: int32,
      topics: structs({ ...topicWithIdSince(6), partitions: structs({ partitionIndex: int32, errorCode: int16 }) }),
    },
  },
  EndTxn: {
    key: 26,
    versions: [0, 5],
    flexibleSince: 3,
    request: { transactionalId: string, ...producer, committed: bool },
    response: {
      throttleTimeMs: int32,
      errorCode: int16,
      producerId: bigint.since(5),
      producerEpoch: int16.since(5).or(-1),
    },
  },
  DescribeTransactions: {
    key: 65,
    versions: [0, 0],
    flexibleSince: 0,
    request: { transactionalIds: array(string) },
    response: {
      throttleTimeMs: int32,
      transactionStates: structs({
        errorCode: int16,
        transactionalId: string,
        transactionState: string,
        transactionTimeoutMs: int32,
        transactionStartTimeMs: int64,
        ...producer,
        topics: structs({ topic: string, partitions: array(int32) }),
      }),
    },
  },
} as const satisfies ApiDefinitions
