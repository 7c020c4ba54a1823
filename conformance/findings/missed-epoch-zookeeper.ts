import { setTimeout as sleep } from "node:timers/promises"
import { waitFor } from "../../tools/real-servers/waiting.ts"
import { fetchFrom, produce } from "../../tools/wire/recorder/kafka/calls/logs.ts"
import type { FindingRunOptions, RecordedFindingResult } from "./finding.ts"
import { withFixture } from "./fixture.ts"

/** Longer than the fetch of a follower waits at its leader: 500 ms. */
const fetchWait = 1000

/**
 * The missed epoch with ZooKeeper. Its controller sends every epoch to a paused broker, unless it waits for a response and then
 * is replaced. No replayed trace can cause that, so this run is code. All times are Kafka's defaults.
 */
export function missedEpochWithZooKeeper(attempt: FindingRunOptions): Promise<RecordedFindingResult> {
  // Broker 4 has no replica. It is the controller, and never fails.
  const servers = { brokers: [4, 1, 2, 3], controllers: [] }
  return withFixture(attempt, { ...servers, columns: ["leader", "epoch", "ISR"] }, async (fixture) => {
    const { cluster, admin, view } = fixture
    const { processes } = cluster
    const client = fixture.client()
    const other = fixture.client()

    await admin.createTopic(view.topic, [2, 1, 3])
    await fixture.waitForLeader(2)
    await admin.reassign(view.topic, [1, 2, 3])
    await fixture.write(client, 2, "r0", "all")
    await waitFor("r0 at all brokers", () => [1, 2, 3].every((broker) => view.log(broker)?.includes("r0")))
    await fixture.show("broker 2 leads, and broker 1 is preferred")

    processes.pause("1")
    await sleep(fetchWait)
    const response = other.record(2, produce(view.partition, ["r1"], { wait: 60_000 }))
    await waitFor("r1 at broker 3", () => view.log(3)?.includes("r1"))
    await sleep(fetchWait) // until the leader knows that broker 3 has r1
    await fixture.show("broker 1 is paused, so r1 waits for it with acks=all")

    if (!attempt.isControl) {
      processes.pause("2")
      await sleep(fetchWait)
      // The controller now waits for a response of broker 2, and holds back what it has for it.
      await admin.requestTopic("elsewhere", [4])
    }
    await admin.requestElection(view.topic)
    await fixture.waitForLeader(1)
    processes.resume("1")
    await fixture.write(client, 1, "r2", "1")
    await waitFor("r2 at broker 3", () => view.log(3)?.includes("r2"))
    await fixture.show(`broker 1 is elected, and writes r2; broker 2 ${attempt.isControl ? "follows" : "is paused"}`)

    const stopped = processes.stop("1")
    await fixture.waitForLeader(2)
    await fixture.show("broker 1 shuts down, so broker 2 is elected")

    processes.pause("3")
    await cluster.replaceController()
    processes.resume("2")
    const outcome = await Promise.race([response, sleep(10_000)])
    await fixture.show(`broker 2 resumes, and r1 is ${outcome?.type === "ok" ? "ACKNOWLEDGED" : "not acknowledged"}`)

    await processes.kill("2")
    processes.resume("3")
    await fixture.waitForLeader(3)
    await fixture.show("broker 2 crashes, so broker 3 is elected")

    await stopped
    for (const broker of [1, 2]) cluster.restart(broker)
    await waitFor("all replicas to be in sync", async () => (await view.state())?.isrNodes.length === 3, {
      seconds: 120,
    })
    await fixture.write(client, 3, "r3", "all")
    await client.record(3, fetchFrom(view.partition, 0, { final: true }))
    await fixture.show("brokers 1 and 2 are back")
    return fixture.judge([2, 3])
  })
}
