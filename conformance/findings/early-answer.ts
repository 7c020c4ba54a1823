import { setTimeout as sleep } from "node:timers/promises"
import { waitFor } from "../../src/real-servers/waiting.ts"
import { fetchFrom, produce } from "../../src/wire/recorder/kafka/calls/logs.ts"
import type { FindingRunOptions, RecordedFindingResult, ReproducibleFinding } from "./finding.ts"
import { withFixture } from "./fixture.ts"

/** So many new partitions keep a broker busy for several seconds. It reads no later metadata until it has created them. */
const manyPartitions = 3000

/** Shorter than the session of a broker, 9 s, so that the leader removes a paused follower before the controller does. */
const lagMax = 3000

/**
 * A leader uses the controller's response about its ISR before it knows that `min.insync.replicas` is larger now. So it
 * acknowledges a record that an eligible leader replica lacks.
 */
function reproduce(attempt: FindingRunOptions): Promise<RecordedFindingResult> {
  // Server 3 never fails, so it is the controller too. It comes first, as its metadata is never late.
  const servers = { brokers: [3, 1, 2], controllers: [3], settings: { "replica.lag.time.max.ms": lagMax } }
  return withFixture(attempt, { ...servers, columns: ["leader", "epoch", "ISR", "eligible"] }, async (fixture) => {
    const { cluster, admin, view } = fixture
    const { processes } = cluster
    const client = fixture.client()
    const other = fixture.client()

    await admin.createTopic(view.topic, [1, 2])
    await admin.setMinIsr(view.topic, 1)
    await fixture.waitForLeader(1)
    await fixture.write(client, 1, "r0", "all")
    await waitFor("r0 at broker 2", () => view.log(2)?.includes("r0"))
    await fixture.show("broker 1 leads, and one replica in sync is enough")

    processes.pause("2")
    await sleep(600) // until its open fetch has ended
    const response = other.record(1, produce(view.partition, ["r1"], { wait: 60_000 }))
    if (!attempt.isControl) await admin.requestTopic("many", [1], { partitions: manyPartitions })
    await admin.setMinIsr(view.topic, 2)
    await fixture.show("broker 2 is paused, and min.insync.replicas becomes 2")

    const outcome = await Promise.race([response, sleep(8000)])
    await fixture.show(`broker 2 leaves the ISR; r1 is ${outcome?.type === "ok" ? "ACKNOWLEDGED" : "not acknowledged"}`)

    await processes.kill("1")
    processes.resume("2")
    await fixture.waitForLeader(2)
    await fixture.show("broker 1 crashes, so broker 2 is elected")

    cluster.restart(1)
    const areInSync = async () => (await view.state())?.isrNodes.length === 2
    await waitFor("both replicas to be in sync", areInSync, { seconds: 120 })
    await fixture.write(client, 2, "r2", "all")
    await client.record(2, fetchFrom(view.partition, 0, { final: true }))
    await fixture.show("broker 1 is back")
    return fixture.judge([1, 2])
  })
}

export const earlyAnswer: ReproducibleFinding<RecordedFindingResult> = {
  says: "Real Kafka loses a record that it acknowledged with acks=all, as its leader learns too late that two replicas must be in sync.",
  control: "the same steps, but the leader is not busy, and nothing is lost",
  releases: ["kafka-4.4.0"],
  reproduce,
}
