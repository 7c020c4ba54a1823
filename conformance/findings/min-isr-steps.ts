// The beginning and the end of the runs in which `min.insync.replicas` is raised. Between them, broker 1 may acknowledge r1 alone.
import { InconclusiveRoundError } from "../../tools/real/cluster/errors.ts"
import { fetchFrom } from "../../tools/wire/recorder/kafka/calls/logs.ts"
import type { KafkaClient } from "../../tools/wire/recorder/kafka/client.ts"
import type { RecordedFindingResult } from "./finding.ts"
import { type KafkaFixture, until } from "./fixture.ts"

/** Server 3 never fails, so it is the controller too. It comes first, as its metadata is never late. */
export const minIsrCluster = {
  brokers: [3, 1, 2],
  controllers: [3],
  columns: ["leader", "epoch", "ISR", "eligible"],
} as const

/** Creates the topic on brokers 1 and 2 with `min.insync.replicas=1`, and writes r0 to both. */
export async function startWithMinIsrOfOne(fixture: KafkaFixture, client: KafkaClient): Promise<void> {
  const { admin, view } = fixture
  await admin.createTopic(view.topic, [1, 2], { settings: { "min.insync.replicas": 1 } })
  await fixture.waitForLeader(1)
  await fixture.write(client, 1, "r0", "all")
  await until("r0 at broker 2", () => view.log(2)?.includes("r0") === true)
  await fixture.show("broker 1 leads, and one replica in sync is enough")
}

/** Replaces broker 1 with the paused broker 2, and checks that the partition still has all acknowledged records. */
export async function failOverAndJudge(fixture: KafkaFixture, client: KafkaClient): Promise<RecordedFindingResult> {
  const { cluster, view } = fixture
  const state = await view.state()
  const candidates = [...(state?.isrNodes ?? []), ...(state?.eligibleLeaderReplicas ?? [])]
  if (!candidates.includes(2))
    throw new InconclusiveRoundError("disturbed", "broker 2 left the ISR before min.insync.replicas was raised")

  await cluster.processes.kill("1")
  cluster.processes.resume("2")
  await fixture.waitForLeader(2)
  await fixture.show("broker 1 crashes, so broker 2 is elected")

  cluster.restart(1)
  await until("both replicas to be in sync", async () => (await view.state())?.isrNodes.length === 2)
  await fixture.write(client, 2, "r2", "all")
  await client.record(2, fetchFrom(view.partition, 0, { final: true }))
  await fixture.show("broker 1 is back")
  return fixture.judge([1, 2])
}
