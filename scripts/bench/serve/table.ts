import { execFileSync, spawn } from "node:child_process"
import { once } from "node:events"
import { join } from "node:path"
import { Kafka, logLevel } from "kafkajs"
import { installProgram } from "../../../conformance/clients/install.ts"
import { libraries } from "../../../conformance/clients/libraries.ts"
import { startHealthyKafka } from "../../../conformance/live/healthy-kafka.ts"
import { startOtherBroker } from "../../../conformance/servers/other-brokers.ts"
import { formatNumber } from "../../../src/support/text.ts"
import { ensureJars } from "../../../tools/real-servers/jars.ts"
import { writeRequest } from "../../../tools/wire/kafka/messages.ts"
import { writeBatch } from "../../../tools/wire/kafka/records.ts"

const serversIn = (url: string): string => url.trim().replace("kafka://", "")

async function startOfKafka(): Promise<number> {
  await ensureJars("kafka-4.4.0")
  const start = performance.now()
  const cluster = await startHealthyKafka("kafka-4.4.0", 3, { "auto.create.topics.enable": true })
  const retry = { initialRetryTime: 10, maxRetryTime: 10, retries: 1000 }
  const producer = new Kafka({
    brokers: serversIn(cluster.url).split(","),
    logLevel: logLevel.NOTHING,
    retry,
  }).producer()
  try {
    await producer.connect()
    await producer.send({ topic: "orders", messages: [{ value: "first" }] })
    return performance.now() - start
  } finally {
    await producer.disconnect().finally(() => cluster.close())
  }
}

function ourStarts(dist: string): readonly [first: number, further: number] {
  const request = writeRequest("Produce", 3, 1, {
    acks: -1,
    timeoutMs: 5000,
    topicData: [{ name: "orders", partitionData: [{ records: writeBatch(["first"]) }] }],
  })
  const hex = request.length.toString(16).padStart(8, "0") + request.toString("hex")
  return JSON.parse(
    `${execFileSync(process.execPath, [join(import.meta.dirname, "starts.js"), join(dist, "serve.js"), hex])}`,
  )
}

function rate(url: string, size: number, batches: number, topic = "orders"): number {
  const [python, ...args] = installProgram(libraries.librdkafka, join(import.meta.dirname, "rate.py"))
  return Number(execFileSync(python, [...args, serversIn(url), `${size}`, `${batches}`, topic]))
}

function wear(dist: string): readonly (readonly [number, number])[] {
  const args = [join(import.meta.dirname, "wear.ts"), join(dist, "serve.js"), "1000000"]
  return JSON.parse(`${execFileSync(process.execPath, ["--expose-gc", "--import=tsx", ...args])}`)
}

/** Each pair is the figure and what it is compared with. */
async function round(dist: string): Promise<readonly (readonly [number, number])[]> {
  const [first, further] = ourStarts(dist)
  const real = await startOfKafka()
  const mock = await startOtherBroker("librdkafka-mock")
  // The mock gives each topic 4 partitions.
  const args = ["serve", "--port=0", "--topic=orders:4", "--set=num.partitions=196"]
  const ours = spawn(process.execPath, [join(dist, "src/cli/bin.js"), ...args], { stdio: ["ignore", "pipe", "ignore"] })
  try {
    const url = `${await once(ours.stdout, "data")}`
    const both = (size: number, batches: number) => [rate(url, size, batches), rate(mock.url, size, batches)] as const
    both(1, 10_000) // warms up
    const requests = both(1, 20_000)
    const records = both(1000, 500)
    rate(url, 1, 100_000, "wide")
    return [[first, real], [further, first], requests, records, [1e6 / rate(url, 1, 20_000), 1e6 / requests[0]]]
  } finally {
    ours.kill()
    await mock.close()
  }
}

const rows = [
  ["From the start to the first acknowledged record", "ms", "real Kafka 4.4.0"],
  ["The same for a further cluster in that process", "ms", "the first"],
  ["Requests with one record", "a second", "librdkafka's mock"],
  ["Records in batches of 1,000", "a second", "librdkafka's mock"],
  ["A request at 200 partitions and 100,000 more batches", "µs", "before, at 4 partitions"],
  ["Heap after a million offset commits and a lost disk on each broker", "kB", "after 10,000"],
  ["Creating and deleting the 1,000th topic", "µs", "the 10th"],
]

/** The speed of a served cluster. Each row is the round with the median ratio. The last two are measured once. */
export async function serveTable(dist: string, rounds: number): Promise<readonly string[]> {
  const measured: Awaited<ReturnType<typeof round>>[] = []
  const worn = wear(dist)
  while (measured.length < rounds) measured.push([...(await round(dist)), ...worn])
  const lines = rows.map(([what, unit, other], row) => {
    const pairs = measured.map((one) => one[row] as readonly [number, number]).sort((a, b) => a[0] / a[1] - b[0] / b[1])
    const [ours, theirs] = pairs[Math.floor(rounds / 2)] as readonly [number, number]
    return `| ${what} | ${formatNumber(Math.round(ours))} ${unit} | ${other}: ${formatNumber(Math.round(theirs))} | ${(ours / theirs).toPrecision(2)} |`
  })
  return ["| What | Three served brokers | Compared with | Ratio |", "|---|--:|---|--:|", ...lines]
}
