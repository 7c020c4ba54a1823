import * as fc from "fast-check"
import { commitOffset, fetchCommitted } from "../../../../wire/recorder/kafka/calls/groups.ts"
import type { FetchIsolation } from "../../../../wire/recorder/kafka/calls/logs.ts"
import { RecordingConsumer } from "../../../../wire/recorder/kafka/consumer.ts"
import type { KafkaRouter } from "../../../../wire/recorder/kafka/router.ts"
import { pick, weighted } from "../../../concurrent/random.ts"
import { type KafkaClientWork, repeat } from "./work.ts"

const steps = fc.record({
  f: weighted([10, "poll"], [1, "assign"], [1, "seek back"], [1, "seek to an end"], [4, "commit"], [2, "committed"]),
  partition: fc.nat(),
  count: fc.integer({ min: 1, max: 20 }),
  end: fc.constantFrom("earliest", "latest"),
})

/** A consumer that polls, moves about, and commits its positions for a group. */
export async function pollAndCommit(
  router: KafkaRouter,
  group: string,
  isolation: FetchIsolation,
  work: KafkaClientWork,
): Promise<void> {
  const { client } = router
  const consumer = new RecordingConsumer(router, isolation)
  await consumer.assign(work.partitions)

  await repeat(work, steps, async ({ f, count, end, ...generated }) => {
    const partition = pick(consumer.partitions, generated.partition)
    const offset = consumer.positionIn(partition)
    if (f === "seek to an end" && !work.uses.offsets) return true
    if ((f === "commit" || f === "committed") && !work.uses.committedOffsets) return true
    switch (f) {
      case "poll":
        return (await consumer.poll(count)).type === "ok"
      case "assign":
        await consumer.assign(work.partitions.filter((one) => one !== partition))
        return true
      case "seek back":
        await consumer.seek(partition, Math.max(0, offset - count))
        return true
      case "seek to an end":
        return (await consumer.seekTo(partition, end)).type === "ok"
      case "commit": {
        const commit = commitOffset(group, { partition, offset })
        return (await router.atCoordinator("group", group, (server) => client.record(server, commit))).type === "ok"
      }
      case "committed": {
        const ask = fetchCommitted(group, partition)
        return (await router.atCoordinator("group", group, (server) => client.record(server, ask))).type === "ok"
      }
    }
  })
}
