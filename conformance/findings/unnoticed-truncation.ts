import { delimiter, join } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import { jarsOf } from "../../src/real-servers/jars.ts"
import { untilStarted, waitFor } from "../../src/real-servers/waiting.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { type Acks, produce } from "../../src/wire/recorder/kafka/calls/logs.ts"
import type { Attempt, Finding, Outcome } from "./finding.ts"
import { PartitionView } from "./partition-view.ts"
import { Stage } from "./stage.ts"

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
export const unnoticedTruncation: Finding<Outcome> = {
  says: "After an unclean election, the Java consumer does not notice that a record it has read was replaced.",
  control: `the same steps without the unreplicated record, and the consumer throws ${exception}`,
  releases: ["kafka-4.4.0"],
  reproduce: async (attempt) => (await truncate(attempt, [attempt.isControl ? "control" : "orders"]))[0] as Outcome,
}

/** Returns an outcome for each topic, so that a test needs only one cluster for the run and its control. */
export async function truncate(attempt: Attempt, topics: readonly [Topic, ...Topic[]]): Promise<readonly Outcome[]> {
  const stage = await Stage.set(
    attempt,
    { brokers: [1, 2, admin], controllers: [admin], settings },
    { admin, columns: ["leader", "epoch"], viewOf: (cluster, shown) => new PartitionView(cluster, topics[0], shown) },
  )
  try {
    await diverge(stage, topics)
    await startConsumers(stage, topics)
    await write(stage, topics, 2, "c")
    await untilPolled(stage, topics, ["c"])
    await stage.show("broker 2 is elected cleanly; write c; the consumer reads it")
    await electUncleanly(stage, topics)
    for (const value of ["d", "e"]) await write(stage, topics, 1, value)
    await untilPolled(stage, topics, ["e", exception])
    await stage.show("stop broker 2; start and elect broker 1; write d and e")
    return topics.map((topic) => outcomeOf(stage, topic))
  } finally {
    await stage.close()
  }
}

async function diverge(stage: Stage, topics: readonly Topic[]): Promise<void> {
  const { processes } = stage.cluster
  for (const topic of topics) await stage.create(topic, [1, 2])
  await write(stage, topics, 1, "a")
  const isReplicated = (topic: Topic): boolean => new PartitionView(stage.cluster, topic, []).log(2)?.length === 1
  await waitFor("a to be replicated", () => topics.every(isReplicated))
  await stage.show("write a")
  processes.pause("2")
  // A fetch that still waits at the leader would replicate the next record.
  await sleep(1500)
  if (topics.includes("orders")) await write(stage, ["orders"], 1, "b", "1")
  await processes.kill("1")
  processes.resume("2")
  await stage.show(`${topics.includes("orders") ? "write b with acks=1 while broker 2 is paused; " : ""}kill broker 1`)
}

async function electUncleanly({ cluster }: Stage, topics: readonly Topic[]): Promise<void> {
  await cluster.processes.stop("2")
  cluster.restart(1)
  await cluster.ready([1, admin])
  for (const topic of topics) {
    const topicPartitions = [{ topic, partitions: [0] }]
    await waitFor(`broker 1 to lead ${topic}`, async () => {
      await cluster.ask(admin, "ElectLeaders", { electionType: 1, topicPartitions, timeoutMs: 2000 })
      return (await new PartitionView(cluster, topic, []).state())?.leaderId === 1
    })
  }
}

/** Writes a record once. A retry after a timeout could shift the offsets, so the log decides whether to retry. */
async function write(
  stage: Stage,
  topics: readonly Topic[],
  broker: number,
  value: string,
  acks: Acks = "all",
): Promise<void> {
  const client = stage.client()
  for (const topic of topics) {
    const view = new PartitionView(stage.cluster, topic, [])
    const isStored = (): boolean => view.log(broker)?.includes(value) === true
    await waitFor(`${value} to be written`, async () => {
      const result = await client.record(broker, produce(view.partition, [value], { acks }))
      const mayBeLate = result.type === "info" && !result.error?.startsWith("NOT_LEADER")
      return mayBeLate ? waitFor(`${value} to be stored`, isStored) : isStored()
    })
  }
}

async function startConsumers({ cluster }: Stage, topics: readonly Topic[]): Promise<void> {
  const { classpath } = await jarsOf(cluster.plan.release)
  const classes = [cluster.plan.classes ?? [], classpath].flat().join(delimiter)
  const program = [join(packageRoot, "conformance/findings/Readers.java"), `127.0.0.1:${cluster.port(admin)}`]
  cluster.processes.start("consumers", ["-XX:TieredStopAtLevel=1", "-cp", classes, ...program, ...topics])
}

const polled = ({ cluster }: Stage, topic: Topic): readonly string[] =>
  cluster.processes.log("consumers").match(new RegExp(`(?<=^polled ${topic} )\\w+$`, "gm")) ?? []

const untilPolled = (stage: Stage, topics: readonly Topic[], anyOf: readonly string[]): Promise<unknown> =>
  waitFor(
    `the consumer to get ${anyOf.join(" or ")}`,
    () => topics.every((topic) => polled(stage, topic).some((one) => anyOf.includes(one))),
    untilStarted,
  )

function outcomeOf(stage: Stage, topic: Topic): Outcome {
  const seen = polled(stage, topic)
  const log = new PartitionView(stage.cluster, topic, []).log(1) ?? []
  const isBroken = !seen.includes(exception) && seen.some((value) => !log.includes(value))
  return {
    isBroken,
    logs: [`the leader has ${log.join(" ")}`, `the consumer got ${seen.join(" ")}`],
    result: [isBroken ? "The consumer did not notice the truncation." : "The consumer missed no truncation."],
  }
}
