import { join } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import type { ServerProperties } from "../../tools/real-servers/server-processes.ts"
import { produce } from "../../tools/wire/recorder/kafka/calls/logs.ts"
import type { FindingResult, FindingRunOptions, ReproducibleFinding } from "./finding.ts"
import { type KafkaFixture, until, withFixture } from "./fixture.ts"
import { disks, failDisk, failureReport, observeDisks, watchSeconds } from "./log-directories.ts"

/** Server 2 is the controller too. So Kafka's tool formats all of its directories, and two servers are enough. */
const servers = {
  brokers: [1, 2],
  controllers: [2],
  settings: { "min.insync.replicas": 1 },
  adjust: (server: number, settings: ServerProperties) => (server === 2 ? withDisks(settings) : settings),
  ...observeDisks(/directories=\[.+\].* for topic orders/),
} as const

function withDisks(settings: ServerProperties): ServerProperties {
  const data = `${settings["log.dirs"]}`
  return { ...settings, "metadata.log.dir": data, "log.dirs": disks.map((disk) => join(data, "..", disk)).join(",") }
}

/**
 * A broker does not tell the controller the directory of a replica that a reassignment adds. So the controller elects no
 * other leader when that directory fails.
 */
function reproduce(attempt: FindingRunOptions): Promise<FindingResult> {
  return withFixture(attempt, servers, async (fixture) => {
    const { cluster, admin, view } = fixture
    if (attempt.isControl) await admin.createTopic(view.topic, [2, 1])
    else await addReplicaLater(fixture)
    await fixture.waitUntilServing(2, view.topic)
    await fixture.write(fixture.client(), 2, "r0", "all")
    await fixture.show("broker 2 leads, and r0 is acknowledged")

    failDisk(cluster, view.partition)
    await until("the controller to learn of the failure", () => failureReport.test(cluster.processes.log("2")))
    await fixture.show("the disk fails, and broker 2 reports it")

    const { error, leader } = await retryWrite(fixture)
    const isViolated = error !== undefined
    await fixture.show(isViolated ? `${watchSeconds} s later, r1 still gets ${error}` : "r1 is acknowledged")
    const result = isViolated
      ? `violated: broker ${leader} still leads ${watchSeconds} s after its disk failed, and writes get ${error}.`
      : `allowed: broker ${leader} leads, and accepts writes.`
    return { isViolated, result: [result], logs: view.relevantLogLines(2) }
  })
}

/** Creates the topic on broker 1, adds a replica on broker 2, and elects that replica. */
async function addReplicaLater(fixture: KafkaFixture): Promise<void> {
  const { cluster, admin, view } = fixture
  await admin.createTopic(view.topic, [1])
  // A broker that reads the topic and its reassignment as one change does report the directory.
  await until("broker 2 to know the topic", async () => {
    const metadata = await cluster.ask(2, "Metadata", { topics: [{ name: view.topic }] })
    return metadata?.topics[0]?.partitions.length === 1
  })
  await fixture.show("the topic is created on broker 1")

  await admin.reassign(view.topic, [2, 1])
  await until("broker 2 to join the ISR", async () => (await view.state())?.isrNodes.includes(2) === true)
  await fixture.show("a reassignment adds broker 2")
  await admin.requestElection(view.topic)
}

/** Sends r1 to the current leader once a second, until it is acknowledged or the time is up. Returns the last attempt. */
async function retryWrite(fixture: KafkaFixture): Promise<{ readonly leader: number; readonly error?: string }> {
  const { view } = fixture
  const client = fixture.client()
  const deadline = performance.now() + watchSeconds * 1000
  while (true) {
    const leader = (await view.state())?.leaderId ?? 2
    const response = await client.send(leader, produce(view.partition, ["r1"], { acks: "all" }))
    if (response.type === "ok") return { leader }
    if (performance.now() < deadline) await sleep(1000)
    else if (leader === 2) return { leader, error: response.error ?? "no response" }
    else throw new Error(`Broker 2 no longer leads, but writes get ${response.error}.`)
  }
}

export const unassignedDirectory: ReproducibleFinding<FindingResult> = {
  says: "Real Kafka keeps a replica as the leader after its disk has failed, if a reassignment added that replica.",
  control: "the topic is created with both replicas, and broker 1 takes over",
  releases: ["kafka-4.4.0", "kafka-3.9.1"],
  reproduce,
}
