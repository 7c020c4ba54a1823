import { delimiter, join } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import { packageRoot } from "../../../src/support/package-root.ts"
import { ensureJars } from "../../../tools/real-servers/jars.ts"
import { waitFor } from "../../../tools/real-servers/waiting.ts"
import type { FindingResult, FindingRunOptions, ReproducibleFinding } from "../finding.ts"
import { KafkaFixture } from "../fixture.ts"
import { startOneBroker } from "../one-broker.ts"
import { requireOk } from "../scripted-producer.ts"
import { eagerCompaction, hasOffset } from "./compare-replicas.ts"
import { KeyedTopic } from "./keyed-topic.ts"

const broker = 1

/** The cleaner keeps an empty batch at the high watermark, but a `read_committed` consumer stops at the last stable offset. */
export const keptEmptyBatch: ReproducibleFinding<FindingResult> = {
  says: "A read_committed consumer cannot reach its end offset, because the cleaner has removed the last batch below an open transaction.",
  control: "only the control topic, which has a committed record just below the open transaction",
  releases: ["kafka-4.4.0", "kafka-4.3.2"],
  async reproduce(attempt) {
    const cluster = await startOneBroker(attempt, { "log.cleaner.backoff.ms": 300 })
    const fixture = new KafkaFixture(cluster, attempt)
    try {
      return await runSteps(fixture, attempt)
    } finally {
      fixture.closeClients()
      await cluster.close()
    }
  },
}

async function runSteps(fixture: KafkaFixture, { isControl, say }: FindingRunOptions): Promise<FindingResult> {
  const names = isControl ? ["control"] : ["emptied", "control"]
  const aborting = names.map((name) => new KeyedTopic(fixture, name))
  const open = names.map((name) => new KeyedTopic(fixture, name, `${name}-open`))
  await fixture.admin.createTopic("__transaction_state", [broker])
  for (const name of names) await fixture.admin.createTopic(name, [broker], { settings: eagerCompaction })
  for (const { producer } of [...aborting, ...open]) await requireOk("the producer", producer.init(broker))

  say("a transaction writes a=aborted at offset 0; the control topic also gets c=1, outside any transaction")
  for (const topic of aborting) await topic.writeInTransaction(broker, "a=aborted")
  await aborting.at(-1)?.write(broker, "c=1")

  say("after segment.ms, a second transaction writes b=open, and stays open")
  await sleep(2 * eagerCompaction["segment.ms"])
  for (const topic of open) await topic.writeInTransaction(broker, "b=open")

  say("the first transaction aborts, and the cleaner removes its record")
  for (const { producer } of aborting) await requireOk("the abort", producer.end(broker, "abort"))
  for (const topic of aborting) await topic.fillUntil(broker, (log) => !hasOffset(log, 0))
  const whileOpen = await readToEnd(fixture, "first-consumer", names)

  say("the second transaction commits")
  for (const { producer } of open) await requireOk("the commit", producer.end(broker, "commit"))
  for (const topic of open)
    await waitFor("the commit marker", async () => (await topic.read(broker)).includes("b=open"))
  const afterCommit = await readToEnd(fixture, "second-consumer", names)

  const stuck = whileOpen.filter(({ position, end }) => position < end).map(({ topic }) => topic)
  return {
    isViolated: stuck.length > 0,
    logs: [
      ...whileOpen.map((read) => `while it is open, ${formatRead(read)}`),
      ...afterCommit.map((read) => `after its commit, ${formatRead(read)}`),
    ],
    result: [
      stuck.length > 0 ? `The consumer is stuck on: ${stuck.join(", ")}.` : "The consumer reaches each end offset.",
    ],
  }
}

interface Read {
  readonly topic: string
  readonly position: number
  readonly end: number
}

const formatRead = ({ topic, position, end }: Read): string => `${topic}: position ${position}, end offset ${end}`

/** How far a new Java consumer gets on each topic. */
async function readToEnd({ cluster }: KafkaFixture, name: string, topics: readonly string[]): Promise<readonly Read[]> {
  const { classpath } = await ensureJars(cluster.plan.release)
  const classes = [cluster.plan.classes ?? [], classpath].flat().join(delimiter)
  const program = [
    join(packageRoot, "conformance/findings/compaction/ReadToEnd.java"),
    `127.0.0.1:${cluster.port(broker)}`,
  ]
  cluster.processes.start(name, ["-XX:TieredStopAtLevel=1", "-cp", classes, ...program, ...topics])
  const listReads = (): readonly Read[] =>
    [...cluster.processes.log(name).matchAll(/^read (\w+) (\d+) (\d+)$/gm)].map(([, topic = "", position, end]) => ({
      topic,
      position: Number(position),
      end: Number(end),
    }))
  await waitFor("the consumer", () => listReads().length === topics.length, { seconds: 180, pause: 300 })
  return listReads()
}
