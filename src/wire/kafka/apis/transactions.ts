import { array, bigint, bool, type Definitions, int16, int32, string, structs } from "../fields.ts"
import { commitErrors, offsetsWith } from "./groups.ts"

const producer = { producerId: bigint, producerEpoch: int16.or(-1) }
const error = { throttleTimeMs: int32, errorCode: int16 }

/** The last versions of the first transaction protocol. A later version tells the broker that the client follows KIP-890. */
export const firstProtocol: { readonly [api: string]: number } = { Produce: 11, TxnOffsetCommit: 4, EndTxn: 4 }

/** Requests of idempotent and transactional producers. */
export const transactionApis = {
  InitProducerId: {
    key: 22,
    versions: [0, 5],
    flexibleSince: 2,
    request: {
      transactionalId: string.nullable(),
      transactionTimeoutMs: int32,
      producerId: producer.producerId.since(3),
      producerEpoch: producer.producerEpoch.since(3),
    },
    answer: { ...error, ...producer },
  },
  AddPartitionsToTxn: {
    key: 24,
    versions: [0, 3],
    flexibleSince: 3,
    request: { transactionalId: string, ...producer, topics: structs({ name: string, partitions: array(int32) }) },
    answer: {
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
    answer: error,
  },
  TxnOffsetCommit: {
    key: 28,
    versions: [0, 5],
    flexibleSince: 3,
    request: {
      transactionalId: string,
      groupId: string,
      ...producer,
      generationIdOrMemberEpoch: int32.since(3).or(-1),
      memberId: string.since(3),
      groupInstanceId: string.nullable().since(3),
      topics: offsetsWith(int32.since(2).or(-1)),
    },
    answer: { throttleTimeMs: int32, topics: commitErrors },
  },
  EndTxn: {
    key: 26,
    versions: [0, 5],
    flexibleSince: 3,
    request: { transactionalId: string, ...producer, committed: bool },
    answer: { ...error, producerId: producer.producerId.since(5), producerEpoch: producer.producerEpoch.since(5) },
  },
} as const satisfies Definitions
