import type { FindingResult, FindingRunOptions, ReproducibleFinding } from "../finding.ts"
import type { KafkaFixture } from "../fixture.ts"
import { compareReplicas, eagerCompaction, hasOffset, pauseFollower } from "./compare-replicas.ts"
import { KeyedTopic } from "./keyed-topic.ts"

/** A follower assumes that a leader epoch starts at the first batch that it gets, even if the cleaner has removed earlier ones. */
export const compactedEpoch: ReproducibleFinding<FindingResult> = {
  says: "A replica keeps an uncommitted record, because compaction has removed the start of the next leader epoch.",
  control: "only the control topic, which is not compacted",
  releases: ["kafka-4.4.0"],
  reproduce: (attempt) => compareReplicas(attempt, (fixture) => runSteps(fixture, attempt)),
}

async function runSteps(fixture: KafkaFixture, { isControl, say }: FindingRunOptions): Promise<readonly KeyedTopic[]> {
  const { cluster } = fixture
  const compacted = isControl ? [] : [new KeyedTopic(fixture, "compacted")]
  const topics = [...compacted, new KeyedTopic(fixture, "control")]
  for (const topic of topics)
    await fixture.admin.createTopic(topic.name, [2, 1, 3], {
      settings: compacted.includes(topic) ? eagerCompaction : {},
    })

  say("broker 2 leads; write a=1 at offset 0; stop broker 3")
  for (const topic of topics) await topic.write(2, "a=1")
  await cluster.processes.stop("3")

  say("write a=uncommitted at offset 1 while broker 1 is paused; kill broker 2")
  await pauseFollower(fixture, 1)
  for (const topic of topics) await topic.write(2, "a=uncommitted", "1")
  await cluster.processes.kill("2")
  cluster.processes.resume("1")

  say("broker 1 leads; write b=1 at offset 1 and b=2 at offset 2; its cleaner removes offset 1")
  for (const topic of topics) for (const record of ["b=1", "b=2"]) await topic.write(1, record)
  for (const topic of compacted) await topic.fillUntil(1, (log) => !hasOffset(log, 1))

  say("start broker 3, which catches up and is elected")
  cluster.restart(3)
  await cluster.ready([1, 3])
  for (const topic of topics) await topic.elect(3)
  for (const topic of topics) say(await topic.describeFirstEpoch(3))

  say("start broker 2, which follows broker 3 and joins the ISR")
  cluster.restart(2)
  await cluster.ready()
  for (const topic of topics) await topic.untilInSync(2)
  return topics
}
