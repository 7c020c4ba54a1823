import * as fc from "fast-check"
import type { Api } from "../../../../wire/kafka/messages.ts"
import {
  type KafkaCall,
  splitPartitionName,
  type TopicPartitionName,
} from "../../../../wire/recorder/kafka/calls/call.ts"
import { fetchFrom, listOffsets, produce } from "../../../../wire/recorder/kafka/calls/logs.ts"
import { metadata } from "../../../../wire/recorder/kafka/calls/topics.ts"
import type { KafkaRouter } from "../../../../wire/recorder/kafka/router.ts"
import { pick, weighted } from "../../../concurrent/random.ts"
import { batchSize, type KafkaClientWork, repeat } from "./work.ts"

const steps = fc.record({
  f: weighted([45, "produce"], [35, "fetch"], [4, "offsets"], [11, "metadata"]),
  partition: fc.nat(),
  count: batchSize,
  acks: weighted([8, "all"], [1, "1"], [1, "0"]),
  isolation: fc.constantFrom("read_committed", "read_uncommitted"),
  /** A stray request goes to any server, not to the leader that the client knows. */
  isStray: weighted([9, false], [1, true]),
})

/** A client that writes and reads without idempotence. */
export function sendSingleRequests(router: KafkaRouter, work: KafkaClientWork): Promise<void> {
  const { client } = router
  const positions = new Map<TopicPartitionName, number>()

  return repeat(work, steps, async ({ f, count, acks, isolation, isStray, ...generated }) => {
    const partition = pick(work.partitions, generated.partition)
    const send = <A extends Api, Observed>(call: KafkaCall<A, Observed>) =>
      router.atLeader(partition, (leader) => client.record(isStray ? router.anyBroker() : leader, call))
    if ((f === "offsets" || f === "metadata") && !work.uses[f]) return true
    switch (f) {
      case "produce":
        return (await send(produce(partition, client.newValues(count), { acks }))).type !== "fail"
      case "fetch": {
        const response = await send(fetchFrom(partition, positions.get(partition) ?? 0, { isolation }))
        if (response.type === "ok") positions.set(partition, response.next)
        else if (response.error === "OFFSET_OUT_OF_RANGE") positions.delete(partition)
        return response.type === "ok"
      }
      case "offsets":
        // The flag `isStray` also serves as the random choice between the two ends of the log.
        return (await send(listOffsets(partition, isStray ? "earliest" : "latest"))).type === "ok"
      case "metadata":
        router.learn(await client.record(router.anyBroker(), metadata([splitPartitionName(partition)[0]])))
        return true
    }
  })
}
