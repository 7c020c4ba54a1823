// Starts the concurrent Kafka clients: plain and idempotent producers, transactions, and consumers.

import type { TopicPartitionName } from "../../../../wire/recorder/kafka/calls/call.ts"
import type { ProbedGroup } from "../../../../wire/recorder/kafka/consumer.ts"
import type { KafkaRouter } from "../../../../wire/recorder/kafka/router.ts"
import { RecordingTransactionalProducer } from "../../../../wire/recorder/kafka/transactional-producer.ts"
import { copyRecords } from "./copies.ts"
import { pollAndCommit } from "./polls.ts"
import { resendBatches } from "./resends.ts"
import { sendSingleRequests } from "./single-requests.ts"
import { runTransactions } from "./transactions.ts"
import type { KafkaClientWork, KafkaFeatureFlags } from "./work.ts"

/** No transaction writes to the first. The next two are mixed. The last gets the copies of their records. */
export type WorkloadPartitions = readonly [
  plain: TopicPartitionName,
  mixed: TopicPartitionName,
  mixed: TopicPartitionName,
  output: TopicPartitionName,
]

export interface KafkaWorkloadContext {
  readonly partitions: WorkloadPartitions
  readonly uses: KafkaFeatureFlags
  readonly hasKip890: boolean
  /** In milliseconds. */
  readonly transactionTimeout?: number
  /** Makes a new process of the history. */
  connect(process: string): KafkaRouter
  /** The id of a group of the test. */
  group(name: string): string
  transactionalId(name: string): string
}

/** The running clients of the concurrent phase. `done` settles when all have stopped. */
export interface WorkloadClients {
  readonly done: Promise<unknown>
  readonly producers: readonly RecordingTransactionalProducer[]
  /** Each with the partitions for which it commits offsets. */
  readonly groups: ReadonlyMap<ProbedGroup, readonly TopicPartitionName[]>
}

/** Starts all clients that the features in use allow. */
export function startClients(context: KafkaWorkloadContext, seed: number, isOver: () => boolean): WorkloadClients {
  const { partitions, uses, connect } = context
  const [plain, first, second, output] = partitions
  const mixed = [first, second]
  const inputs = [plain, first, second]
  const producers: RecordingTransactionalProducer[] = []
  const groups = new Map<ProbedGroup, readonly TopicPartitionName[]>()
  let count = 0
  const on = (some: readonly TopicPartitionName[]): KafkaClientWork => ({
    seed: seed * 10 + count++,
    partitions: some,
    uses,
    isOver,
  })
  const producer = (router: KafkaRouter, name: string): RecordingTransactionalProducer => {
    const one = new RecordingTransactionalProducer(
      router,
      context.transactionalId(name),
      context.hasKip890,
      context.transactionTimeout,
    )
    producers.push(one)
    return one
  }
  const group = (name: string, some: readonly TopicPartitionName[]): ProbedGroup => {
    // Before a group's offsets are read, a commit for its `spare` partition proves that the coordinator is current.
    const one = { id: uses.committedOffsets ? context.group(name) : name, spare: output }
    if (uses.committedOffsets) groups.set(one, some)
    return one
  }
  const pair = (name: string) => [producer(connect(`${name}1`), name), producer(connect(`${name}2`), name)] as const

  const working = [
    sendSingleRequests(connect("plain1"), on([plain])),
    sendSingleRequests(connect("plain2"), on(inputs)),
    pollAndCommit(connect("reader1"), group("reader1", inputs).id, "read_committed", on(inputs)),
    pollAndCommit(connect("reader2"), group("reader2", inputs).id, "read_uncommitted", on(inputs)),
  ]
  if (uses.idempotence) working.push(resendBatches(connect("idempotent"), on(inputs)))
  if (uses.transactions) working.push(runTransactions(pair("a"), on(mixed)), runTransactions(pair("b"), on(mixed)))
  if (uses.transactions && uses.committedOffsets) {
    const router = connect("copier")
    const copier = { router, producer: producer(router, "copier"), group: group("copier", mixed), output }
    working.push(copyRecords(copier, on(mixed)))
  }
  return { done: Promise.all(working), producers, groups }
}
