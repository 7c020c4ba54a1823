import { delimiter, join } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import { packageRoot } from "../../src/support/package-root.ts"
import { ensureJars } from "../../tools/real-servers/jars.ts"
import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { startupPolling, waitFor } from "../../tools/real-servers/waiting.ts"
import { type ProduceAcks, produce } from "../../tools/wire/recorder/kafka/calls/logs.ts"
import type { FindingResult, FindingRunOptions, ReproducibleFinding } from "./finding.ts"
import { type KafkaFixture, withFixture } from "./fixture.ts"
import { PartitionObserver } from "./partition-view.ts"

/** Only `orders` gets the record that is not replicated. */
type Topic = "orders" | "control"

const admin = 3
const exception = "LogTruncationException"
const settings = {
  "min.insync.replicas": 1,
  "replica.fetch.wait.max.ms": 100,
  "broker.heartbeat.interval.ms": 200,
}

/** The Java consumer ignores that the leader responds to its validation with an older epoch. */
export const unnoticedTruncation: ReproducibleFinding<FindingResult> = {
  says: "After an unclean election, the Java consumer does not notice that a record it has read was replaced.",
  control: `the same steps without the unreplicated record, and the consumer throws ${exception}`,
  releases: ["kafka-4.4.0"],
  reproduce: async (attempt) =>
    (await truncate(attempt, [attempt.isControl ? "control" : "orders"]))[0] as FindingResult,
}

/** Returns an outcome for each topic, so that a test needs only one cluster for the run and its control. */
export function truncate(
  attempt: FindingRunOptions,
  topics: readonly [Topic, ...Topic[]],
): Promise<readonly FindingResult[]> {
  const plan = { brokers: [1, 2, admin], controllers: [admin], settings }
  const columns = ["leader", "epoch"] as const
  const createView = (cluster: RealKafkaCluster): PartitionObserver =>
    new PartitionObserver(cluster, topics[0], columns)
  return withFixture(attempt, { ...plan, admin, columns, createView }, async (fixture) => {
    await diverge(fixture, topics)
    await startConsumers(fixture, topics)
    await write(fixture, topics, 2, "c")
    await untilPolled(fixture, topics, ["c"])
    await fixture.show("broker 2 is elected cleanly; write c; the consumer reads it")
    await electUncleanly(fixture, topics)
    for (const value of ["d", "e"]) await write(fixture, topics, 1, value)
    await untilPolled(fixture, topics, ["e", exception])
    await fixture.show("stop broker 2; start and elect broker 1; write d and e")
    return topics.map((topic) => judgeTopic(fixture, topic))
  })
}

async function diverge(fixture: KafkaFixture, topics: readonly Topic[]): Promise<void> {
  const { processes } = fixture.cluster
  for (const topic of topics) await fixture.admin.createTopic(topic, [1, 2])
  await write(fixture, topics, 1, "a")
  const isReplicated = (topic: Topic): boolean => new PartitionObserver(fixture.cluster, topic, []).log(2)?.length === 1
  await waitFor("a to be replicated", () => topics.every(isReplicated))
  await fixture.show("write a")
  processes.pause("2")
  // A fetch that still waits at the leader would replicate the next record.
  await sleep(1500)
  if (topics.includes("orders")) await write(fixture, ["orders"], 1, "b", "1")
  await processes.kill("1")
  processes.resume("2")
  await fixture.show(
    `${topics.includes("orders") ? "write b with acks=1 while broker 2 is paused; " : ""}kill broker 1`,
  )
}

async function electUncleanly(fixture: KafkaFixture, topics: readonly Topic[]): Promise<void> {
  const { cluster } = fixture
  await cluster.processes.stop("2")
  cluster.restart(1)
  await cluster.ready([1, admin])
  for (const topic of topics) {
    await waitFor(`broker 1 to lead ${topic}`, async () => {
      await fixture.admin.requestElection(topic, "unclean")
      return (await new PartitionObserver(cluster, topic, []).state())?.leaderId === 1
    })
  }
}

/** Writes a record once. A retry after a timeout could shift the offsets, so the log decides whether to retry. */
async function write(
  fixture: KafkaFixture,
  topics: readonly Topic[],
  broker: number,
  value: string,
  acks: ProduceAcks = "all",
): Promise<void> {
  const client = fixture.client()
  for (const topic of topics) {
    const view = new PartitionObserver(fixture.cluster, topic, [])
    const isStored = (): boolean => view.log(broker)?.includes(value) === true
    await waitFor(`${value} to be written`, async () => {
      const result = await client.record(broker, produce(view.partition, [value], { acks }))
      const mayBeLate = result.type === "info" && !result.error?.startsWith("NOT_LEADER")
      return mayBeLate ? waitFor(`${value} to be stored`, isStored) : isStored()
    })
  }
}

async function startConsumers({ cluster }: KafkaFixture, topics: readonly Topic[]): Promise<void> {
  const { classpath } = await ensureJars(cluster.plan.release)
  const classes = [cluster.plan.classes ?? [], classpath].flat().join(delimiter)
  const program = [join(packageRoot, "conformance/findings/Readers.java"), `127.0.0.1:${cluster.port(admin)}`]
  cluster.processes.start("consumers", ["-XX:TieredStopAtLevel=1", "-cp", classes, ...program, ...topics])
}

const readPolled = ({ cluster }: KafkaFixture, topic: Topic): readonly string[] =>
  cluster.processes.log("consumers").match(new RegExp(`(?<=^polled ${topic} )\\w+$`, "gm")) ?? []

const untilPolled = (fixture: KafkaFixture, topics: readonly Topic[], anyOf: readonly string[]): Promise<unknown> =>
  waitFor(
    `the consumer to get ${anyOf.join(" or ")}`,
    () => topics.every((topic) => readPolled(fixture, topic).some((one) => anyOf.includes(one))),
    startupPolling,
  )

function judgeTopic(fixture: KafkaFixture, topic: Topic): FindingResult {
  const seen = readPolled(fixture, topic)
  const log = new PartitionObserver(fixture.cluster, topic, []).log(1) ?? []
  const isViolated = !seen.includes(exception) && seen.some((value) => !log.includes(value))
  return {
    isViolated,
    logs: [`the leader has ${log.join(" ")}`, `the consumer got ${seen.join(" ")}`],
    result: [isViolated ? "The consumer did not notice the truncation." : "The consumer missed no truncation."],
  }
}
