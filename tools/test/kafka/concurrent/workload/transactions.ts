import * as fc from "fast-check"
import type { RecordingTransactionalProducer } from "../../../../wire/recorder/kafka/transactional-producer.ts"
import { pick, weighted } from "../../../concurrent/random.ts"
import { batchSize, type KafkaClientWork, repeat } from "./work.ts"

const steps = fc.record({
  batches: fc.array(fc.record({ partition: fc.nat(), count: batchSize }), { minLength: 1, maxLength: 4 }),
  ending: weighted([5, "commit"], [3, "abort"], [1, "lose the answer"], [1, "abandon"], [2, "get fenced"]),
})

type Pair = readonly [RecordingTransactionalProducer, RecordingTransactionalProducer]

/** Two producers with one transactional id. They take turns, and each one fences the other. */
export async function runTransactions([first, second]: Pair, work: KafkaClientWork): Promise<void> {
  let producer = first
  let successor = second

  await repeat(work, steps, async ({ batches, ending }) => {
    if (!producer.isReady && !(await producer.init())) return false
    await producer.begin()
    for (const { partition, count } of batches)
      if (!(await producer.produce(pick(work.partitions, partition), count))) return false
    if (ending === "commit" || ending === "abort") return producer.end(ending)
    // A timeout of 0 drops the first response, so the coordinator gets the same commit twice.
    if (ending === "lose the answer") {
      await producer.end("commit", { timeout: 0 })
      return producer.end("commit")
    }

    // The other two endings leave the transaction open, for the successor's `init` to abort. With "get fenced", the old
    // producer then tries to continue, which the server must reject.
    const replaced = producer
    producer = successor
    successor = replaced
    if (!(await producer.init())) return false
    if (ending === "get fenced") {
      await replaced.produce(pick(work.partitions, 0), 1)
      await replaced.end("commit")
    }
    return true
  })
}
