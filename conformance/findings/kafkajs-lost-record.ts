import { Kafka, logLevel, Partitioners } from "kafkajs"
import { waitFor } from "../../tools/real-servers/waiting.ts"
import { readRecords } from "../../tools/wire/kafka/records.ts"
import { BrokerFilter } from "../live/filter.ts"
import { startHealthyKafka } from "../live/healthy-kafka.ts"
import type { FindingResult, ReproducibleFinding } from "./finding.ts"

/** Sends a and b side by side, and returns what the log holds once both are acknowledged. */
async function storedAfterTwoSends(port: number, topic: string, losesResponse: boolean): Promise<string> {
  let appends = 0
  let stored = ""
  const filter = await BrokerFilter.start(
    { host: "127.0.0.1", port },
    {
      async Produce({ forward, ask }) {
        const response = await forward()
        const { responses } = await ask("Fetch", { topics: [{ topic, partitions: [{ partitionMaxBytes: 10_000 }] }] })
        stored = readRecords(responses[0]?.partitions[0]?.records ?? null)
          .map(([, value]) => value)
          .join(" ")
        appends += 1
        return losesResponse && appends === 1 ? "close" : response
      },
    },
  )
  const kafka = new Kafka({
    brokers: [filter.url.replace("kafka://", "")],
    logLevel: logLevel.NOTHING,
    retry: { retries: 20 },
  })
  const admin = kafka.admin()
  const producer = kafka.producer({
    idempotent: true,
    maxInFlightRequests: 1,
    createPartitioner: Partitioners.DefaultPartitioner,
  })
  try {
    await admin.createTopics({ topics: [{ topic, numPartitions: 1 }], waitForLeaders: false })
    await waitFor(topic, () => admin.fetchTopicOffsets(topic).catch(() => undefined))
    await producer.connect()
    await Promise.all(["a", "b"].map((value) => producer.send({ topic, messages: [{ value }] })))
    return stored
  } finally {
    await Promise.all([admin.disconnect(), producer.disconnect()]).finally(() => filter.close())
  }
}

export const kafkajsLostRecord: ReproducibleFinding<FindingResult> = {
  says: "The idempotent producer of kafkajs sends two records, and one response is lost. Does the log have both? It tries five times.",
  control: "no response is lost",
  releases: ["kafka-4.4.0"],
  async reproduce({ release, isControl }) {
    const cluster = await startHealthyKafka(release, 1)
    const logs: string[] = []
    try {
      while (logs.length < 5) logs.push(await storedAfterTwoSends(cluster.port(1), `orders${logs.length}`, !isControl))
    } finally {
      await cluster.close()
    }
    return {
      isViolated: logs.some((log) => !log.includes("a") || !log.includes("b")),
      result: logs.map((log) => `a and b were acknowledged. The log holds: ${log}`),
      logs: [],
    }
  },
}
