import { waitFor } from "../../../tools/real-servers/waiting.ts"
import type { FindingResult, FindingRunOptions, ReproducibleFinding } from "../finding.ts"
import type { KafkaFixture } from "../fixture.ts"
import { readLogFile } from "../partition-view.ts"
import { requireOk } from "../scripted-producer.ts"
import { compareReplicas, pauseFollower } from "./compare-replicas.ts"
import { KeyedTopic } from "./keyed-topic.ts"

const coordinator = 1

/** Deleting records moves the start of the oldest leader epoch, and with it the offset to which a former leader truncates. */
export const deletedEpoch: ReproducibleFinding<FindingResult> = {
  says: "A replica keeps a transaction open, because the start of the next leader epoch was deleted.",
  control: "only the control topic, whose records are not deleted",
  releases: ["kafka-4.4.0"],
  reproduce: (attempt) => compareReplicas(attempt, (fixture) => runSteps(fixture, attempt)),
}

async function runSteps(fixture: KafkaFixture, { isControl, say }: FindingRunOptions): Promise<readonly KeyedTopic[]> {
  const { cluster } = fixture
  const deleted = isControl ? [] : [new KeyedTopic(fixture, "deleted")]
  const topics = [...deleted, new KeyedTopic(fixture, "control")]
  const untilSecondBatch = (broker: number): Promise<unknown> =>
    waitFor(`offset 1 on broker ${broker}`, () =>
      topics.every(({ name }) => readLogFile(cluster, broker, `${name}-0`)?.[1]),
    )

  say("broker 2 leads, and broker 3 follows; write a=1 at offset 0")
  await fixture.admin.createTopic("__transaction_state", [coordinator])
  for (const topic of topics) {
    await fixture.admin.createTopic(topic.name, [2, 3])
    await requireOk("the producer", topic.producer.init(coordinator))
    await topic.write(2, "a=1")
  }

  say("a transaction writes at offset 1 while broker 3 is paused; kill broker 2")
  await pauseFollower(fixture, 3)
  const unacknowledged = Promise.allSettled(topics.map((topic) => topic.writeInTransaction(2, "a=aborted")))
  await untilSecondBatch(2)
  await cluster.processes.kill("2")
  cluster.processes.resume("3")
  await unacknowledged

  say("broker 3 leads; the abort marker gets offset 1; write a=2; delete the records below offset 2")
  for (const { producer } of topics) await requireOk("the abort", producer.end(coordinator, "abort"))
  await untilSecondBatch(3)
  for (const topic of topics) await topic.write(3, "a=2")
  const partitions = [{ partitionIndex: 0, offset: 2 }]
  for (const { name } of deleted)
    await cluster.ask(3, "DeleteRecords", { topics: [{ name, partitions }], timeoutMs: 1000 })
  for (const topic of topics) say(await topic.describeFirstEpoch(3))

  say("start broker 2, which joins the ISR; add a new replica on broker 1")
  cluster.restart(2)
  await cluster.ready()
  for (const topic of topics) {
    await topic.untilInSync(2)
    await fixture.admin.reassign(topic.name, [3, 2, 1])
  }
  return topics
}
