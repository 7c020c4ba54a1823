import { type ApiDefinitions, array, bigint, bool, int8, int16, int32, int64, string, structs } from "../fields.ts"
import { error, text } from "./common.ts"

const topics = structs({ name: string, partitionIndexes: array(int32) })
const partitionErrors = structs({ partitionIndex: int32, errorCode: int16 })

/** Requests with which an operator inspects disks, producers and transactions, and aborts a hanging transaction. */
export const operatorApis = {
  DescribeLogDirs: {
    key: 35,
    versions: [0, 5],
    flexibleSince: 2,
    request: { topics: structs({ topic: string, partitions: array(int32) }).nullable() },
    response: {
      throttleTimeMs: int32,
      errorCode: int16.since(3),
      results: structs({
        errorCode: int16,
        logDir: string,
        topics: structs({
          name: string,
          partitions: structs({ partitionIndex: int32, partitionSize: int64, offsetLag: int64, isFutureKey: bool }),
        }),
        totalBytes: int64.since(4).or(-1),
        usableBytes: int64.since(4).or(-1),
        isCordoned: bool.since(5),
      }),
    },
  },
  AlterReplicaLogDirs: {
    key: 34,
    versions: [0, 2],
    flexibleSince: 2,
    request: { dirs: structs({ path: string, topics: structs({ name: string, partitions: array(int32) }) }) },
    response: { throttleTimeMs: int32, results: structs({ topicName: string, partitions: partitionErrors }) },
  },
  DescribeProducers: {
    key: 61,
    versions: [0, 0],
    flexibleSince: 0,
    request: { topics },
    response: {
      throttleTimeMs: int32,
      topics: structs({
        name: string,
        partitions: structs({
          partitionIndex: int32,
          ...error,
          activeProducers: structs({
            producerId: bigint,
            producerEpoch: int32,
            lastSequence: int32.or(-1),
            lastTimestamp: int64.or(-1),
            coordinatorEpoch: int32,
            currentTxnStartOffset: int64.or(-1),
          }),
        }),
      }),
    },
  },
  ListTransactions: {
    key: 66,
    versions: [0, 2],
    flexibleSince: 0,
    request: {
      stateFilters: array(string),
      producerIdFilters: array(bigint),
      durationFilter: int64.since(1).or(-1),
      transactionalIdPattern: text.since(2),
    },
    response: {
      throttleTimeMs: int32,
      errorCode: int16,
      unknownStateFilters: array(string),
      transactionStates: structs({ transactionalId: string, producerId: bigint, transactionState: string }),
    },
  },
  WriteTxnMarkers: {
    key: 27,
    versions: [0, 2],
    flexibleSince: 1,
    request: {
      markers: structs({
        producerId: bigint,
        producerEpoch: int16,
        transactionResult: bool,
        topics,
        coordinatorEpoch: int32,
        transactionVersion: int8.since(2),
      }),
    },
    response: {
      markers: structs({ producerId: bigint, topics: structs({ name: string, partitions: partitionErrors }) }),
    },
  },
} as const satisfies ApiDefinitions
