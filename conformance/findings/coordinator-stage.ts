import { setTimeout as sleep } from "node:timers/promises"
import { lineOf, modesOf } from "../../src/real-servers/releases.ts"
import type { Settings } from "../../src/real-servers/server-processes.ts"
import { waitFor } from "../../src/real-servers/waiting.ts"
import { errorName } from "../../src/wire/kafka/errors.ts"
import { fetchFrom, offsets } from "../../src/wire/recorder/kafka/calls/logs.ts"
import type { KafkaClient } from "../../src/wire/recorder/kafka/client.ts"
import { CoordinatorView, topics } from "./coordinator-view.ts"
import { type Attempt, judged, type RecordedOutcome } from "./finding.ts"
import { type Protocol, ScriptedProducer } from "./scripted-producer.ts"
import { Stage } from "./stage.ts"

/** The times are longer than Kafka's, so that the paused broker stays in the ISR on a busy machine too. */
const settings: Settings = {
  "broker.session.timeout.ms": 600_000,
  "zookeeper.session.timeout.ms": 60_000,
  "replica.lag.time.max.ms": 600_000,
  "auto.leader.rebalance.enable": false,
}

/** Longer than the fetch of a follower waits at its leader: 500 ms. */
const fetchWait = 1500

const transactionalId = "shop"

const patiently = { seconds: 120, pause: 100 }

/**
 * Three brokers that each have a replica of everything. The transaction coordinator moves from broker 1 to 2 and on to 3, while
 * broker 3 is behind. Broker 1 leads the topics `orders` and `payments`.
 */
export class CoordinatorStage {
  readonly view: CoordinatorView
  /** The broker that was elected last. */
  coordinator = 1
  readonly #stage: Stage
  readonly #attempt: Attempt
  readonly #reader: KafkaClient

  private constructor(stage: Stage, attempt: Attempt) {
    this.view = new CoordinatorView(stage.cluster, [])
    this.#stage = stage
    this.#attempt = attempt
    this.#reader = stage.client("reader")
  }

  /** Plays some steps. Then `read_committed` reads both topics, and `judge` decides by what the clients saw. */
  static async play(attempt: Attempt, steps: (stage: CoordinatorStage) => Promise<void>): Promise<RecordedOutcome> {
    const controllers = modesOf(attempt.release).includes("zookeeper") ? [] : [1]
    const stage = await Stage.set(
      attempt,
      { brokers: [1, 2, 3], controllers, settings },
      { admin: 1, columns: ["leader", "ISR"], viewOf: (cluster, columns) => new CoordinatorView(cluster, columns) },
    )
    try {
      const scene = new CoordinatorStage(stage, attempt)
      await scene.#createTopics()
      await steps(scene)
      await scene.read({ final: true })
      return judged(
        stage.history,
        [1, 2, 3].flatMap((broker) => stage.view.logged(broker)),
      )
    } finally {
      await stage.close()
    }
  }

  /** An instance of the only transactional producer, with the newest protocol of the release. */
  producer(name: string): ScriptedProducer {
    const protocol: Protocol = lineOf(this.#attempt.release) >= 400 ? "KIP-890" : "KIP-98"
    return new ScriptedProducer(this.#stage.client(name), transactionalId, protocol)
  }

  show(what: string): Promise<void> {
    return this.#stage.show(what)
  }

  until(what: string, holds: () => boolean | Promise<boolean>): Promise<unknown> {
    return waitFor(what, holds, patiently)
  }

  /** Waits for what a new coordinator does at once. One with a fix may never do it, so the run goes on after a while. */
  async expect(holds: () => boolean): Promise<boolean> {
    return waitFor("the coordinator", holds, { seconds: 30 }).catch(() => false)
  }

  /** From now on, broker 3 gets no record. */
  async pauseThird(): Promise<void> {
    this.#stage.cluster.processes.pause("3")
    await sleep(fetchWait)
    await this.show("pause broker 3")
  }

  async electSecond(): Promise<void> {
    await this.#elect(this.view.topic, 2)
    this.coordinator = 2
  }

  /** Broker 2 shuts down in order, so broker 3 is elected. In the control run, broker 3 first goes on, and catches up. */
  async stopSecond(): Promise<void> {
    const { cluster } = this.#stage
    if (this.#attempt.isControl) {
      cluster.processes.resume("3")
      await this.#isCommitted(2, this.view.topic)
      await this.show("resume broker 3: it catches up")
    }
    // With KRaft, the process ends only when broker 3 has heard of it.
    void cluster.processes.stop("2")
    await this.until("broker 3 to be the coordinator", async () => (await this.view.state())?.leaderId === 3)
    this.coordinator = 3
    await this.until("broker 2 to resign as the coordinator", async () => {
      const answer = await cluster.ask(2, "DescribeTransactions", { transactionalIds: [transactionalId] })
      return (
        cluster.processes.hasEnded("2") || errorName(answer?.transactionStates[0]?.errorCode ?? 0) === "NOT_COORDINATOR"
      )
    })
    await this.show("controlled shutdown of broker 2")
  }

  /** Only after `stopSecond`: a coordinator sends its marker again when the leader changes. */
  async electThirdForPayments(): Promise<void> {
    await this.#elect("payments", 3)
    await this.show("elect broker 3 for payments")
  }

  async resumeThird(): Promise<void> {
    const { processes } = this.#stage.cluster
    if (processes.isRunning("3")) return
    processes.resume("3")
    await this.until("broker 3 to load", () => processes.log("3").includes("Completed loading transaction metadata"))
    await this.show("resume broker 3")
  }

  /** Reads both topics with `read_committed`, once their leaders have committed all that they have. */
  async read(reading: { readonly final?: boolean } = {}): Promise<void> {
    const values: string[] = []
    const blocked: string[] = []
    for (const topic of topics) {
      const leader = (await this.view.leaderOf(topic)) ?? 1
      await this.#isCommitted(leader, topic)
      const call = fetchFrom(`${topic}-0`, 0, { isolation: "read_committed", ...reading })
      const answer = await this.#reader.record(leader, { ...call, timeout: 60_000 })
      if (answer.type !== "ok") throw new Error(`Broker ${leader} did not serve ${topic}: ${answer.error}`)
      values.push(...answer.records.map(([, value]) => value))
      if (answer.lastStable < answer.highWatermark) blocked.push(`, and ${topic} is stuck`)
    }
    await this.show(`read_committed returns ${values.join(" and ") || "nothing"}${blocked.join("")}`)
  }

  async #createTopics(): Promise<void> {
    for (const topic of [this.view.topic, ...topics])
      await this.until(`the topic ${topic}`, async () => {
        await this.#stage.create(topic, [1, 2, 3])
        return (await this.view.leaderOf(topic)) === 1
      })
    await this.#stage.reassign([2, 3, 1])
    await this.#stage.reassign([3, 1, 2], "payments")
  }

  #isCommitted(leader: number, topic: string): Promise<unknown> {
    return this.until(`broker ${leader} to commit all of ${topic}`, async () => {
      const answer = await this.#reader.send(leader, offsets(`${topic}-0`, "latest"))
      return answer.type === "ok" && answer.offset === this.view.entriesAt(leader, topic).length
    })
  }

  /** A preferred election. Until broker 1 has heard of it, it would still give its records to broker 3. */
  async #elect(topic: string, leader: number): Promise<void> {
    await this.until(`broker ${leader} to lead ${topic} in place of broker 1`, async () => {
      await this.#stage.elect(topic)
      const answer = await this.#reader.send(1, offsets(`${topic}-0`, "latest"))
      const hasResigned = answer.type !== "ok" && answer.error === "NOT_LEADER_OR_FOLLOWER"
      return hasResigned && (await this.view.leaderOf(topic)) === leader
    })
  }
}
