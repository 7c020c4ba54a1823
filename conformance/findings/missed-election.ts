import { setTimeout as sleep } from "node:timers/promises"
import { errorName } from "../../tools/wire/kafka/errors.ts"
import { ZooKeeperWireSession } from "../../tools/wire/zookeeper/session.ts"
import { ElectionLink } from "./election-link.ts"
import type { FindingResult, FindingRunOptions, ReproducibleFinding } from "./finding.ts"
import { type KafkaFixture, until, withFixture } from "./fixture.ts"

/** Longer than zookeeper.session.timeout.ms, so that no timeout of Kafka is still to come. */
const observationMs = 25_000
const sessionTimeoutMs = 40_000
const creationTimeoutMs = 10_000

interface Links {
  readonly winner: ElectionLink
  readonly loser: ElectionLink
}

/** All times are Kafka's defaults. */
export const missedElection: ReproducibleFinding<FindingResult> = {
  says: "A broker loses the election to one that shuts down soon after. It never stands again, and the cluster has no controller.",
  control: "the loser gets its response before the winner shuts down",
  releases: ["kafka-3.9.1"],
  async reproduce(attempt) {
    const links = { winner: await ElectionLink.open(), loser: await ElectionLink.open() }
    const byBroker: Readonly<Record<number, ElectionLink>> = { 2: links.winner, 3: links.loser }
    try {
      return await withFixture(
        attempt,
        {
          brokers: [1, 2, 3],
          controllers: [],
          adjust: (broker, settings) => byBroker[broker]?.route(settings) ?? settings,
        },
        (fixture) => observe(fixture, links, attempt),
      )
    } finally {
      await Promise.all([links.winner.close(), links.loser.close()])
    }
  },
}

async function observe(fixture: KafkaFixture, links: Links, attempt: FindingRunOptions): Promise<FindingResult> {
  const zooKeeper = new ZooKeeperWireSession(sessionTimeoutMs, { onWatch: () => {}, onDisconnect: () => {} })
  await zooKeeper.connect(links.loser.serverPort)
  try {
    return await takeSteps(fixture, links, zooKeeper, attempt)
  } finally {
    await zooKeeper.close()
  }
}

async function takeSteps(
  { cluster }: KafkaFixture,
  { winner, loser }: Links,
  zooKeeper: ZooKeeperWireSession,
  { isControl, say }: FindingRunOptions,
): Promise<FindingResult> {
  const row = (step: string, controller: string, brokers: string): void =>
    say(`${step.padEnd(56)}${controller.padEnd(13)}${brokers}`)
  const readController = async (): Promise<number | undefined> => {
    const { value } = await zooKeeper.call({ f: "get", path: "/controller" })
    return value === undefined ? undefined : JSON.parse(String(value)).brokerid
  }
  async function show(step: string): Promise<void> {
    const registered = await zooKeeper.call({ f: "children", path: "/brokers/ids" })
    row(step, String((await readController()) ?? "none"), String("children" in registered && registered.children))
  }

  row("", "/controller", "/brokers/ids")
  await show("three brokers run")

  winner.holdElection()
  loser.holdElection()
  const firstStop = cluster.processes.stop("1")
  await until("brokers 2 and 3 to stand for election", () => winner.isStanding && loser.isStanding)
  await show("broker 1 shuts down, and brokers 2 and 3 stand")

  winner.release()
  await until("broker 2 to be elected", async () => (await readController()) === 2)
  await show("broker 2 wins, and the request of broker 3 is delayed")

  if (isControl) {
    loser.release()
    await until("broker 3 to watch /controller", () => loser.hasWatchedAgain)
    await show("the request of broker 3 arrives, and fails")
  }
  const secondStop = cluster.processes.stop("2")
  await until("broker 2 to close its session", async () => (await readController()) !== 2)
  await show("broker 2 shuts down")
  if (!isControl) {
    loser.release()
    await until("broker 3 to watch /controller", () => loser.hasWatchedAgain)
    await show("the request of broker 3 arrives, and fails")
  }

  await Promise.all([firstStop, secondStop, sleep(observationMs)])
  const controller = await readController()
  await show(`${observationMs / 1000} seconds later`)
  const creation = await createTopic(cluster, 3)

  cluster.restart(1)
  await cluster.ready([1, 3])
  await until("a controller", async () => (await readController()) !== undefined)
  await show("broker 1 starts")

  const logs = cluster.processes.log("3").split("\n")
  return {
    isViolated: controller === undefined,
    result: [
      controller === undefined
        ? "Broker 3 ran, and the cluster had no controller."
        : `Broker ${controller} was elected.`,
      `CreateTopics at broker 3: ${creation}`,
    ],
    logs: logs.filter((line) => /just resigned|successfully elected/.test(line)).map((line) => `broker 3: ${line}`),
  }
}

/** The name of the error in the response. */
async function createTopic(cluster: KafkaFixture["cluster"], broker: number): Promise<string> {
  const topics = [{ name: "orders", numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }]
  const options = { timeout: 2 * creationTimeoutMs }
  const response = await cluster.ask(broker, "CreateTopics", { topics, timeoutMs: creationTimeoutMs }, options)
  const [topic] = response?.topics ?? []
  return topic === undefined ? "no response" : errorName(topic.errorCode)
}
