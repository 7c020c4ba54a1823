import { fetchFrom } from "../../src/live/together/kafka/calls/logs.ts"
import { waitFor } from "../../src/servers/waiting.ts"
import type { PartitionMetadata } from "../../src/wire/kafka/messages.ts"
import { type Attempt, type Finding, judged, type RecordedOutcome } from "./finding.ts"
import { Stage } from "./stage.ts"

const records = ["r0", "r1", "r2"]

const hasReplicas =
  (...brokers: readonly number[]) =>
  ({ replicaNodes }: PartitionMetadata) =>
    replicaNodes.toSorted().join() === brokers.join()

/**
 * A replica that a reassignment removes stays eligible to lead, although its broker deletes it. If the partition comes back
 * to that broker, it can lead at once with an empty log. All times are Kafka's defaults.
 */
async function reproduce(attempt: Attempt): Promise<RecordedOutcome> {
  const features = attempt.isControl ? { "eligible.leader.replicas.version": 0 } : {}
  // Server 1 never fails, so it is the controller too.
  const servers = { brokers: [1, 2, 3], controllers: [1], features }
  const stage = await Stage.set(attempt, servers, { admin: 1, columns: ["leader", "replicas", "ISR", "eligible"] })
  const { cluster, view, history } = stage
  const client = stage.client()

  try {
    await stage.create(view.topic, [1, 2])
    await stage.leads(1)
    for (const record of records) await stage.write(client, 1, record, "all")
    await waitFor("the records at broker 2", () => view.log(2)?.length === records.length)
    await stage.show("the topic is on brokers 1 and 2")

    await cluster.processes.stop("2")
    await view.settled("broker 2 to leave the ISR", ({ isrNodes }) => isrNodes.join() === "1")
    await stage.show("broker 2 shuts down")

    await stage.reassign([2, 3])
    await view.settled("broker 3 to replace broker 1", hasReplicas(2, 3))
    await waitFor("broker 1 to delete its replica", () => view.log(1) === undefined)
    await stage.show("the partition moves to brokers 2 and 3")

    // Once the controller knows that broker 3 is gone, it refuses to move the partition: it fails with an error of its own.
    await cluster.processes.kill("3")
    await stage.reassign([1, 2])
    await view.settled("broker 1 to be a replica again", ({ replicaNodes }) => replicaNodes.includes(1))
    await stage.show("broker 3 crashes, and the partition moves to brokers 1 and 2")

    await view.settled("the controller to notice the crash", ({ leaderId }) => leaderId !== 3)
    await waitFor("broker 1 to have a replica again", () => view.log(1) !== undefined)
    await stage.show("the controller notices that broker 3 is gone")

    for (const broker of [2, 3]) cluster.restart(broker)
    await view.settled(
      "both replicas to be in sync",
      (state) => hasReplicas(1, 2)(state) && state.isrNodes.length === 2,
    )
    const leader = (await view.state())?.leaderId ?? 0
    await stage.write(client, leader, "r3", "all")
    await client.record(leader, fetchFrom(view.partition, 0, { final: true }))
    await stage.show("brokers 2 and 3 are back, and r3 is written")
    return judged(
      history,
      [1, 2].flatMap((broker) => view.logged(broker)),
    )
  } finally {
    await stage.close()
  }
}

export const removedReplica: Finding<RecordedOutcome> = {
  says: "Real Kafka loses all records of a partition that moves away from a broker and back.",
  control: "the same steps without eligible leader replicas (KIP-966), and nothing is lost",
  releases: ["kafka-4.4.0"],
  reproduce,
}
