import * as fc from "fast-check"
import type { TopicPartitionName } from "../../../../wire/recorder/kafka/calls/call.ts"
import { fetchLatestCommitted, type ProbedGroup, RecordingConsumer } from "../../../../wire/recorder/kafka/consumer.ts"
import type { KafkaRouter } from "../../../../wire/recorder/kafka/router.ts"
import type { RecordingTransactionalProducer } from "../../../../wire/recorder/kafka/transactional-producer.ts"
import { weighted } from "../../../concurrent/random.ts"
import { batchSize, type KafkaClientWork, repeat } from "./work.ts"

const steps = fc.record({ count: batchSize, ending: weighted([4, "commit"], [1, "abort"]) })

interface Copier {
  readonly router: KafkaRouter
  readonly producer: RecordingTransactionalProducer
  readonly group: ProbedGroup
  readonly output: TopicPartitionName
}

/** An application that writes one output for each committed input, and commits its offsets in the same transaction. */
export async function copyRecords({ router, producer, group, output }: Copier, work: KafkaClientWork): Promise<void> {
  const consumer = new RecordingConsumer(router, "read_committed")
  await consumer.assign(work.partitions)
  /** Whether the consumer has passed inputs whose outputs may not be committed. */
  let isAhead = false

  /**
   * Seeks back to the group's committed offsets, so that the inputs of a failed or aborted transaction are read again.
   */
  const rewind = async (): Promise<boolean> => {
    for (const partition of work.partitions) {
      const response = await fetchLatestCommitted(router, group, partition)
      if (response.type !== "ok") return false
      await consumer.seek(partition, Math.max(0, response.offset))
    }
    isAhead = false
    return true
  }

  const copy = async (partition: TopicPartitionName, offsets: readonly number[]): Promise<boolean> => {
    for (const offset of offsets) if (!(await producer.produce(output, 1, { partition, offset }))) return false
    return producer.sendOffset(group.id, { partition, offset: consumer.positionIn(partition) })
  }

  await repeat(work, steps, async ({ count, ending }) => {
    if (!producer.isReady && !(await producer.init())) return false
    if (isAhead && !(await rewind())) return false
    const response = await consumer.poll(count)
    if (response.type !== "ok") return false
    const inputs = work.partitions.filter((partition) => partition in response.polled)
    if (inputs.length === 0) return true

    isAhead = true
    await producer.begin()
    for (const partition of inputs)
      if (!(await copy(partition, response.polled[partition]?.map(([offset]) => offset) ?? []))) return false
    if (!(await producer.end(ending))) return false
    isAhead = ending === "abort"
    return true
  })
}
