import { setTimeout as sleep } from "node:timers/promises"
import { retryIfDisturbed } from "../../tools/real/cluster/errors.ts"
import { produce } from "../../tools/wire/recorder/kafka/calls/logs.ts"
import type { FindingRunOptions, RecordedFindingResult, ReproducibleFinding } from "./finding.ts"
import { withFixture } from "./fixture.ts"
import { failOverAndJudge, minIsrCluster, startWithMinIsrOfOne } from "./min-isr-steps.ts"

/** So many new partitions keep a broker busy for several seconds. It reads no later metadata until it has created them. */
const manyPartitions = 3000

/** Shorter than the session of a broker, 9 s, so that the leader removes a paused follower before the controller does. */
const lagMax = 3000

/**
 * A leader uses the controller's response about its ISR before it knows that `min.insync.replicas` is larger now. So it
 * acknowledges a record that an eligible leader replica lacks.
 */
function reproduce(attempt: FindingRunOptions): Promise<RecordedFindingResult> {
  return withFixture(
    attempt,
    { ...minIsrCluster, settings: { "replica.lag.time.max.ms": lagMax } },
    async (fixture) => {
      const { cluster, admin, view } = fixture
      const client = fixture.client()
      const other = fixture.client()
      await startWithMinIsrOfOne(fixture, client)

      cluster.processes.pause("2")
      await sleep(600) // until its open fetch has ended
      const response = other.record(1, produce(view.partition, ["r1"], { wait: 60_000 }))
      if (!attempt.isControl) await admin.requestTopic("many", [1], { partitions: manyPartitions })
      await admin.setMinIsr(view.topic, 2)
      await fixture.show("broker 2 is paused, and min.insync.replicas becomes 2")

      const outcome = await Promise.race([response, sleep(8000)])
      await fixture.show(
        `broker 2 leaves the ISR; r1 is ${outcome?.type === "ok" ? "ACKNOWLEDGED" : "not acknowledged"}`,
      )

      return failOverAndJudge(fixture, client)
    },
  )
}

export const earlyAnswer: ReproducibleFinding<RecordedFindingResult> = {
  says: "Real Kafka loses a record that it acknowledged with acks=all, as its leader learns too late that two replicas must be in sync.",
  control: "the same steps, but the leader is not busy, and nothing is lost",
  releases: ["kafka-4.4.0"],
  reproduce: (attempt) => retryIfDisturbed(() => reproduce(attempt), attempt.say),
}
