import { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { shortTimeouts } from "../../tools/real-servers/kafka-settings.ts"
import { waitFor } from "../../tools/real-servers/waiting.ts"
import type { RequestVector } from "../../tools/vectors/vector.ts"
import { HistoryRecorder } from "../../tools/wire/recorder/history.ts"
import type { TopicPartitionName } from "../../tools/wire/recorder/kafka/calls/call.ts"
import { fetchFrom, listOffsets, produce } from "../../tools/wire/recorder/kafka/calls/logs.ts"
import { createTopic } from "../../tools/wire/recorder/kafka/calls/topics.ts"
import { initProducer } from "../../tools/wire/recorder/kafka/calls/transactions.ts"
import { KafkaClient } from "../../tools/wire/recorder/kafka/client.ts"
import type { VectorTarget } from "../vector-target.ts"
import { createFaultTarget, waitUntilInSync } from "./roles.ts"

const topic = "vectors"

/** Three Kafka brokers, and a topic with two empty partitions. */
export async function startKafkaTarget(): Promise<VectorTarget> {
  const cluster = await RealKafkaCluster.start({
    release: "kafka-4.4.0",
    brokers: [1, 2, 3],
    controllers: [1, 2, 3],
    settings: shortTimeouts,
  })
  const client = new KafkaClient(cluster, new HistoryRecorder("kafka", {}), "client")
  await waitFor("a new topic", async () => (await client.record(1, createTopic(topic, 2))).type === "ok")
  const producer = await waitFor("a producer id", async () => {
    const given = await client.record(1, initProducer())
    return given.type === "ok" && { ...given.producer, id: BigInt(given.producer.id) }
  })

  async function send({
    f,
    partition,
    value,
    sequence,
    at,
  }: RequestVector): Promise<Readonly<Record<string, unknown>>> {
    const leaders = await waitUntilInSync(cluster, topic, 2)
    const to = partition as TopicPartitionName
    const leader = leaders[Number(to.slice(to.lastIndexOf("-") + 1))] ?? 0
    if (f === "offsets") return client.record(leader, listOffsets(to, at as "latest"))
    if (f === "produce") {
      const numbered = sequence === undefined ? undefined : { ...producer, sequence: sequence as number }
      return client.record(leader, produce(to, [value as string], { producer: numbered }))
    }
    const response = await client.record(leader, fetchFrom(to, 0))
    return response.type === "ok"
      ? { ...response, records: response.records.map(([offset, text]) => [offset, text]) }
      : response
  }

  return {
    send,
    async restart(role) {
      const server = await waitFor(`a ${role}`, async () =>
        createFaultTarget(cluster, (await waitUntilInSync(cluster, topic, 2))[0]).serverWith(role),
      )
      await cluster.processes.stop(server)
      cluster.restart(Number(server))
      await cluster.ready()
    },
    async close() {
      client.close()
      await cluster.close()
    },
  }
}
