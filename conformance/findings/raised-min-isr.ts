import { setTimeout as sleep } from "node:timers/promises"
import { InconclusiveRoundError, retryIfDisturbed } from "../../tools/real/cluster/errors.ts"
import { produce } from "../../tools/wire/recorder/kafka/calls/logs.ts"
import type { FindingRunOptions, RecordedFindingResult, ReproducibleFinding } from "./finding.ts"
import { type KafkaFixture, until, withFixture } from "./fixture.ts"
import { failOverAndJudge, minIsrCluster, startWithMinIsrOfOne } from "./min-isr-steps.ts"

/** Longer than Kafka's 9 s, which leaves room on a busy machine. */
const sessionMs = 20_000

/** So long that the leader never asks for a smaller ISR. That rules out `early-answer`. */
const lagMaxMs = 120_000

/** A fetch waits for at most 500 ms. After this time, no open fetch can bring anything new to a paused broker. */
const openFetchMs = 2000

/** How long a leader gets to acknowledge r1, once it knows of the smaller ISR. */
const responseMs = 8000

/**
 * A leader reads a higher `min.insync.replicas` and a smaller ISR as one change, and applies the ISR first. So it
 * acknowledges a record that an eligible leader replica lacks.
 */
function reproduce(attempt: FindingRunOptions): Promise<RecordedFindingResult> {
  const settings = { "broker.session.timeout.ms": sessionMs, "replica.lag.time.max.ms": lagMaxMs }
  return withFixture(attempt, { ...minIsrCluster, settings }, async (fixture) => {
    const { cluster, admin, view } = fixture
    const { processes } = cluster
    const client = fixture.client()
    await startWithMinIsrOfOne(fixture, client)

    processes.pause("2")
    const halfOfSession = sleep(sessionMs / 2)
    await sleep(openFetchMs)
    const response = fixture.client().record(1, produce(view.partition, ["r1"], { wait: 60_000 }))
    await until("r1 at broker 1", () => view.log(1)?.includes("r1") === true)
    await fixture.show("broker 2 is paused, and r1 waits for it")

    // The session of broker 1 must outlast that of broker 2.
    await halfOfSession
    if (!attempt.isControl) processes.pause("1")
    await sleep(openFetchMs)
    await admin.setMinIsr(view.topic, 2)
    await fixture.show(`${attempt.isControl ? "" : "broker 1 is paused, and "}min.insync.replicas becomes 2`)
    await until("broker 2 to be fenced", async () => (await view.state())?.isrNodes.includes(2) === false)
    if (!attempt.isControl) processes.resume("1")

    await waitUntilLeaderKnowsIsr(fixture)
    const outcome = await Promise.race([response, sleep(responseMs)])
    await fixture.show(`broker 2 is fenced; r1 is ${outcome?.type === "ok" ? "ACKNOWLEDGED" : "not acknowledged"}`)
    return failOverAndJudge(fixture, client)
  })
}

/** Throws if the sessions ended at other times than planned, because such a run says nothing about the bug. */
async function waitUntilLeaderKnowsIsr({ cluster, view }: KafkaFixture): Promise<void> {
  await until("broker 1 to read the smaller ISR", async () => {
    const response = await cluster.ask(1, "DescribeTopicPartitions", { topics: [{ name: view.topic }] })
    const partition = response?.topics[0]?.partitions[0]
    if (partition === undefined || partition.isrNodes.includes(2)) return false
    if (partition.leaderId === 1 && partition.eligibleLeaderReplicas?.includes(2)) return true
    throw new InconclusiveRoundError("disturbed", "a session ended too early")
  })
}

export const raisedMinIsr: ReproducibleFinding<RecordedFindingResult> = {
  says: "Real Kafka loses a record that it acknowledged with acks=all, as its leader applies a smaller ISR before a higher min.insync.replicas.",
  control: "the same steps, but the leader is not paused and reads the two changes one by one, and nothing is lost",
  releases: ["kafka-4.4.0"],
  reproduce: (attempt) => retryIfDisturbed(() => reproduce(attempt), attempt.say),
}
