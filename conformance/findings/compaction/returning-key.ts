import { isData, type WireBatch } from "../../../tools/wire/kafka/records/batch.ts"
import type { FindingResult, FindingRunOptions, ReproducibleFinding } from "../finding.ts"
import type { KafkaFixture } from "../fixture.ts"
import { requireOk } from "../scripted-producer.ts"
import { compareReplicas, eagerCompaction, hasOffset } from "./compare-replicas.ts"
import { KeyedTopic } from "./keyed-topic.ts"

/** It is also the transaction coordinator. */
const leader = 1

type Step = (topic: KeyedTopic) => Promise<void>
type Script = Readonly<Record<"before" | "during" | "after", readonly Step[]>>

const plain =
  (record: string): Step =>
  (topic) =>
    topic.write(leader, record)
const transactional =
  (record: string): Step =>
  (topic) =>
    topic.writeInTransaction(leader, record)
const commit: Step = ({ producer }) => requireOk("the commit", producer.end(leader, "commit"))
const abort: Step = ({ producer }) => requireOk("the abort", producer.end(leader, "abort"))

/** What each topic gets before, during and after the outage. */
const scripts: Readonly<Record<string, Script>> = {
  tombstone: { before: [plain("a=deleted")], during: [plain("a")], after: [] },
  "abort-then-commit": { before: [transactional("a=aborted")], during: [abort], after: [transactional("b=1"), commit] },
  "commit-then-idle": { before: [transactional("a=1")], during: [commit, plain("a=2")], after: [] },
  "commit-then-abort": {
    before: [transactional("a=1")],
    during: [commit, plain("a=2")],
    after: [transactional("b=aborted"), abort],
  },
}

/** Replicas clean their logs independently, so the leader removes what an absent follower still needs. */
export const returningKey: ReproducibleFinding<FindingResult> = {
  says: "A replica that is down for longer than delete.retention.ms misses a tombstone or a transaction marker.",
  control: "only the control topics, whose delete.retention.ms is longer than the outage",
  releases: ["kafka-4.4.0"],
  reproduce: (attempt) => compareReplicas(attempt, (fixture) => runSteps(fixture, attempt)),
}

const isCompacted = (log: readonly WireBatch[]): boolean => !hasOffset(log, 0)

const hasOnlyValues = (log: readonly WireBatch[]): boolean =>
  isCompacted(log) && log.every((batch) => batch.records.every(({ value }) => isData(batch) && value !== null))

const control = { suffix: "-control", retention: 86_400_000, isClean: isCompacted }
const shortRetention = { suffix: "", retention: 1000, isClean: hasOnlyValues }

async function runSteps(fixture: KafkaFixture, { isControl, say }: FindingRunOptions): Promise<readonly KeyedTopic[]> {
  const { cluster } = fixture
  const runs = (isControl ? [control] : [shortRetention, control]).flatMap(({ suffix, ...variant }) =>
    Object.entries(scripts).map(([name, script]) => ({
      ...variant,
      script,
      topic: new KeyedTopic(fixture, name + suffix),
    })),
  )
  async function write(phase: keyof Script): Promise<void> {
    for (const { topic, script } of runs) for (const step of script[phase]) await step(topic)
  }
  async function untilInSync(): Promise<void> {
    for (const { topic } of runs) for (const broker of [2, 3]) await topic.untilInSync(broker)
  }

  await fixture.admin.createTopic("__transaction_state", [leader])
  for (const { topic, retention } of runs) {
    await fixture.admin.createTopic(topic.name, [leader, 2, 3], {
      settings: { ...eagerCompaction, "delete.retention.ms": retention },
    })
    await requireOk("the producer", topic.producer.init(leader))
  }
  await write("before")
  await untilInSync()
  say("write key a to all replicas; stop brokers 2 and 3")
  await Promise.all(["2", "3"].map((broker) => cluster.processes.stop(broker)))
  say("write the tombstone or the marker; broker 1 cleans its log")
  await write("during")
  await Promise.all(runs.map(({ topic, isClean }) => topic.fillUntil(leader, isClean)))
  say("start broker 2 with its old disk, and broker 3 with an empty disk; both join the ISR")
  cluster.replaceDisk(3)
  for (const broker of [2, 3]) cluster.restart(broker)
  await cluster.ready()
  await untilInSync()
  say("the producer runs its next transaction, if it has one")
  await write("after")
  return runs.map(({ topic }) => topic)
}
