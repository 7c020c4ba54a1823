import type { RequestVector } from "../../src/judge/vectors/vector.ts"
import { History } from "../history.ts"
import { KafkaCluster } from "../servers/kafka-cluster.ts"
import { quick } from "../servers/kafka-settings.ts"
import type { VectorTarget } from "../vector-target.ts"
import { waitFor } from "../waiting.ts"
import { KafkaClient, type Partition } from "./client.ts"
import { inSync, targetIn } from "./record.ts"

const topic = "vectors"

/** Three Kafka brokers, and a topic with two empty partitions. */
export async function startKafkaTarget(): Promise<VectorTarget> {
  const cluster = await KafkaCluster.start({
    release: "kafka-4.4.0",
    brokers: [1, 2, 3],
    controllers: [1, 2, 3],
    settings: quick,
  })
  const client = new KafkaClient(cluster, new History("kafka", {}), "client")
  await waitFor("a new topic", async () => (await client.createTopic(1, topic, 2)).type === "ok")
  const producer = await waitFor("a producer id", async () => {
    const given = await client.initProducer(1)
    return given.type === "ok" && given.producer
  })

  async function send({
    f,
    partition,
    value,
    sequence,
    at,
  }: RequestVector): Promise<Readonly<Record<string, unknown>>> {
    const leaders = await inSync(cluster, topic, 2)
    const to = partition as Partition
    const leader = leaders[Number(to.slice(to.lastIndexOf("-") + 1))] ?? 0
    if (f === "offsets") return client.offsets(leader, to, at as "latest")
    if (f === "produce") {
      const numbered = sequence === undefined ? undefined : { ...producer, sequence: sequence as number }
      return client.produce(leader, to, "all", value as string, numbered)
    }
    const answer = await client.fetch(leader, to, 0)
    return answer.type === "ok"
      ? { ...answer, records: answer.records.map(([offset, text]) => [offset, text]) }
      : answer
  }

  return {
    send,
    async restart(role) {
      const server = await waitFor(`a ${role}`, () => targetIn(cluster, topic).serverWith(role))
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
