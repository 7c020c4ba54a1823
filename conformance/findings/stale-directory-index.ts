import { randomBytes } from "node:crypto"
import { appendFileSync, readFileSync } from "node:fs"
import { join } from "node:path"
import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import type { FindingResult, FindingRunOptions, ReproducibleFinding } from "./finding.ts"
import { type KafkaFixture, until, withFixture } from "./fixture.ts"
import { disks, failDisk, observeDisks, watchSeconds } from "./log-directories.ts"
import { PartitionObserver } from "./partition-view.ts"

/** A new replica goes to the directory with the fewest. So beside `orders`, each directory gets one of these. */
const oldPartitions = ["old-0", "old-1", "old-2"]

const exception = /^java\.lang\.RuntimeException: Topic ID \S+ existed in isrMembers, but not in the topics map/m

const servers = {
  brokers: [1, 2],
  controllers: [1],
  settings: { "min.insync.replicas": 1 },
  ...observeDisks(/Shutting down because couldn't communicate offline log dir/),
} as const

/**
 * A topic that is deleted while its ISR is empty stays in the controller's index of directories. The controller throws
 * whenever a broker reports that such a directory has failed.
 */
function reproduce(attempt: FindingRunOptions): Promise<FindingResult> {
  return withFixture(attempt, servers, async (fixture) => {
    const { cluster, admin, view } = fixture
    await restartWithDisks(cluster)
    await admin.createTopic(view.topic, [2, 1])
    await admin.createTopic("old", [2], { partitions: oldPartitions.length })
    for (const partition of [view.partition, ...oldPartitions]) await waitForDirectory(cluster, partition)
    await fixture.show("broker 2 leads, and has the only replicas of the topic old")

    if (attempt.isControl) await deleteOldTopic(fixture)
    cluster.processes.pause("2")
    await fixture.waitForLeader(1)
    await fixture.show("broker 2 is paused, and is fenced")
    if (!attempt.isControl) await deleteOldTopic(fixture)

    cluster.processes.resume("2")
    await until("broker 2 to join the ISR", async () => (await view.state())?.isrNodes.includes(2) === true)
    await admin.requestElection(view.topic)
    await fixture.waitUntilServing(2, view.topic)
    await fixture.show("broker 2 is resumed, and leads again")

    failDisk(cluster, view.partition)
    await until("broker 2 to notice the failure", () =>
      cluster.processes.log("2").includes("Stopping serving replicas"),
    )
    await fixture.show("a disk of broker 2 fails")
    const deadline = performance.now() + watchSeconds * 1000
    const isReplaced = async () => (await view.state())?.leaderId === 1
    await until("the end of the watch", () => performance.now() > deadline || isReplaced())
    const hasFailedOver = await isReplaced()
    await fixture.show(hasFailedOver ? "broker 1 takes over" : `${watchSeconds} s later`)
    return judge(fixture, hasFailedOver)
  })
}

/** Only the first controller of a cluster is formatted by Kafka's tool, so the new directories get copies of `meta.properties`. */
async function restartWithDisks(cluster: RealKafkaCluster): Promise<void> {
  const { processes } = cluster
  const home = processes.home("2")
  await processes.stop("2")
  const meta = readFileSync(join(home, "data/meta.properties"), "utf8")
  for (const disk of disks) {
    const id = randomBytes(16).toString("base64url")
    processes.write(`2/${disk}`, "meta.properties", meta.replace(/^directory\.id=.*$/m, `directory.id=${id}`))
  }
  const paths = disks.map((disk) => join(home, disk)).join(",")
  appendFileSync(cluster.settingsFile(2), `metadata.log.dir=${join(home, "data")}\nlog.dirs=${paths}\n`)
  cluster.restart(2)
  await cluster.ready()
}

/** No response shows what the controller knows of directories. But the leader logs the first change of a new partition, which is that one. */
function waitForDirectory({ processes }: RealKafkaCluster, partition: string): Promise<unknown> {
  const change = new RegExp(`become-leader state change for ${partition} .*partitionEpoch=1`)
  return until(`the controller to know the directory of ${partition}`, () => change.test(processes.log("2")))
}

async function deleteOldTopic(fixture: KafkaFixture): Promise<void> {
  const isr = (await new PartitionObserver(fixture.cluster, "old", []).state())?.isrNodes
  await fixture.admin.deleteTopic("old")
  await fixture.show(`old is deleted, while its ISR is [${isr}]`)
}

function judge({ cluster, view }: KafkaFixture, hasFailedOver: boolean): FindingResult {
  const log = cluster.processes.log("1")
  const resignations = log.match(/Renouncing leadership/g)?.length ?? 0
  const result = hasFailedOver
    ? `allowed: broker 1 leads, and the controller has resigned ${resignations} times.`
    : `violated: broker 2 still leads ${watchSeconds} s after its disk failed, and the controller has resigned ${resignations} times.`
  const logs = [...(log.match(exception) ?? []), ...view.relevantLogLines(1), ...view.relevantLogLines(2)]
  return { isViolated: !hasFailedOver, result: [result], logs }
}

export const staleDirectoryIndex: ReproducibleFinding<FindingResult> = {
  says: "Real Kafka's controller keeps resigning, and elects no leader, if a failed disk once had a topic that was deleted with an empty ISR.",
  control: "the topic is deleted before its broker is fenced, and broker 1 takes over at once",
  releases: ["kafka-4.4.0"],
  reproduce,
}
