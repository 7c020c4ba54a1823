import { setTimeout as sleep } from "node:timers/promises"
import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { listSupportedModes, parseReleaseLine } from "../../tools/real-servers/releases.ts"
import type { ServerProperties } from "../../tools/real-servers/server-processes.ts"
import { waitFor } from "../../tools/real-servers/waiting.ts"
import { errorName } from "../../tools/wire/kafka/errors.ts"
import { listOffsets } from "../../tools/wire/recorder/kafka/calls/logs.ts"
import { CoordinatorView, topics } from "./coordinator-view.ts"
import type { FindingRunOptions, RecordedFindingResult } from "./finding.ts"
import { type KafkaFixture, until, withFixture } from "./fixture.ts"
import { ScriptedProducer, type ScriptedProtocol } from "./scripted-producer.ts"

/** The times are longer than Kafka's, so that the paused broker stays in the ISR on a busy machine too. */
const settings: ServerProperties = {
  "broker.session.timeout.ms": 600_000,
  "zookeeper.session.timeout.ms": 60_000,
  "replica.lag.time.max.ms": 600_000,
  "auto.leader.rebalance.enable": false,
}

/** Longer than the fetch of a follower waits at its leader: 500 ms. */
const fetchWait = 1500

const transactionalId = "shop"

/**
 * Three brokers that each have a replica of everything. The transaction coordinator moves from broker 1 to 2 and on to 3, while
 * broker 3 is behind. Broker 1 leads the topics `orders` and `payments`.
 */
export class CoordinatorFailover {
  readonly view: CoordinatorView
  /** The broker that was elected last. */
  coordinator = 1
  readonly #fixture: KafkaFixture
  readonly #attempt: FindingRunOptions

  private constructor(fixture: KafkaFixture, attempt: FindingRunOptions) {
    this.view = new CoordinatorView(fixture.cluster, [])
    this.#fixture = fixture
    this.#attempt = attempt
  }

  /** Runs some steps. Then `read_committed` reads both topics, and `judge` decides by what the clients saw. */
  static run(
    attempt: FindingRunOptions,
    steps: (failover: CoordinatorFailover, fixture: KafkaFixture) => Promise<void>,
  ): Promise<RecordedFindingResult> {
    const controllers = listSupportedModes(attempt.release).includes("zookeeper") ? [] : [1]
    const plan = { brokers: [1, 2, 3], controllers, settings }
    const columns = ["leader", "ISR"] as const
    const createView = (cluster: RealKafkaCluster): CoordinatorView => new CoordinatorView(cluster, columns)
    return withFixture(attempt, { ...plan, columns, createView }, async (fixture) => {
      const failover = new CoordinatorFailover(fixture, attempt)
      await failover.#createTopics()
      await steps(failover, fixture)
      await failover.read({ final: true })
      return fixture.judge(plan.brokers)
    })
  }

  /** An instance of the only transactional producer, with the newest protocol of the release. */
  producer(name: string): ScriptedProducer {
    const protocol: ScriptedProtocol = parseReleaseLine(this.#attempt.release) >= 400 ? "KIP-890" : "KIP-98"
    return new ScriptedProducer(this.#fixture.client(name), transactionalId, protocol)
  }

  /** Waits for what a new coordinator does at once. One with a fix may never do it, so the run goes on after a while. */
  async happensSoon(holds: () => boolean): Promise<boolean> {
    return waitFor("the coordinator", holds, { seconds: 30 }).catch(() => false)
  }

  /** From now on, broker 3 gets no record. */
  async pauseThird(): Promise<void> {
    this.#fixture.cluster.processes.pause("3")
    await sleep(fetchWait)
    await this.#fixture.show("pause broker 3")
  }

  async electSecond(): Promise<void> {
    await this.#elect(this.view.topic, 2)
    this.coordinator = 2
  }

  /** Broker 2 does a controlled shutdown, so broker 3 is elected. In the control run, broker 3 first goes on, and catches up. */
  async stopSecond(): Promise<void> {
    const { cluster } = this.#fixture
    if (this.#attempt.isControl) {
      cluster.processes.resume("3")
      await this.#waitUntilCommitted(2, this.view.topic)
      await this.#fixture.show("resume broker 3: it catches up")
    }
    // With KRaft, the process ends only when broker 3 has heard of it.
    void cluster.processes.stop("2")
    await until("broker 3 to be the coordinator", async () => (await this.view.state())?.leaderId === 3)
    this.coordinator = 3
    await until("broker 2 to resign as the coordinator", async () => {
      const response = await cluster.ask(2, "DescribeTransactions", { transactionalIds: [transactionalId] })
      return (
        cluster.processes.hasEnded("2") ||
        errorName(response?.transactionStates[0]?.errorCode ?? 0) === "NOT_COORDINATOR"
      )
    })
    await this.#fixture.show("controlled shutdown of broker 2")
  }

  /** Only after `stopSecond`: a coordinator sends its marker again when the leader changes. */
  async electThirdForPayments(): Promise<void> {
    await this.#elect("payments", 3)
    await this.#fixture.show("elect broker 3 for payments")
  }

  async resumeThird(): Promise<void> {
    const { processes } = this.#fixture.cluster
    if (processes.isRunning("3")) return
    processes.resume("3")
    await until("broker 3 to load", () => processes.log("3").includes("Completed loading transaction metadata"))
    await this.#fixture.show("resume broker 3")
  }

  /** Reads both topics with `read_committed`, once their leaders have committed all that they have. */
  async read(reading: { readonly final?: boolean } = {}): Promise<void> {
    const leaders: Record<string, number> = {}
    for (const topic of topics) {
      const leader = (await this.view.leaderOf(topic)) ?? 1
      await this.#waitUntilCommitted(leader, topic)
      leaders[topic] = leader
    }
    await this.#fixture.showCommitted(leaders, reading)
  }

  async #createTopics(): Promise<void> {
    const { admin } = this.#fixture
    for (const topic of [this.view.topic, ...topics]) {
      await admin.createTopic(topic, [1, 2, 3])
      await this.#fixture.waitForLeader(1, topic)
    }
    await admin.reassign(this.view.topic, [2, 3, 1])
    await admin.reassign("payments", [3, 1, 2])
  }

  #waitUntilCommitted(leader: number, topic: string): Promise<unknown> {
    return until(`broker ${leader} to commit all of ${topic}`, async () => {
      const response = await this.#fixture.reader.send(leader, listOffsets(`${topic}-0`, "latest"))
      return response.type === "ok" && response.offset === this.view.entriesAt(leader, topic).length
    })
  }

  /** A preferred election. Until broker 1 has heard of it, it would still give its records to broker 3. */
  async #elect(topic: string, leader: number): Promise<void> {
    await until(`broker ${leader} to lead ${topic} in place of broker 1`, async () => {
      await this.#fixture.admin.requestElection(topic)
      const response = await this.#fixture.reader.send(1, listOffsets(`${topic}-0`, "latest"))
      const hasResigned = response.type !== "ok" && response.error === "NOT_LEADER_OR_FOLLOWER"
      return hasResigned && (await this.view.leaderOf(topic)) === leader
    })
  }
}
