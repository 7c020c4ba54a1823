import type { KafkaCluster } from "../../src/real-servers/kafka-cluster.ts"
import { modesOf } from "../../src/real-servers/releases.ts"
import { untilStarted, waitFor } from "../../src/real-servers/waiting.ts"
import { fetchFrom, offsets } from "../../src/wire/recorder/kafka/calls/logs.ts"
import type { KafkaClient } from "../../src/wire/recorder/kafka/client.ts"
import { CoordinatorView, type TransactionState, topics } from "./coordinator-view.ts"
import { type Attempt, judged, type RecordedOutcome } from "./finding.ts"
import { ScriptedProducer, succeeds } from "./scripted-producer.ts"
import { Stage } from "./stage.ts"

/** The only replica of each topic. */
const leaders = { orders: 2, payments: 1 } as const

const settings = {
  "min.insync.replicas": 1,
  "transaction.state.log.min.isr": 1,
  // Brokers must keep their sessions on a busy machine.
  "zookeeper.session.timeout.ms": 60_000,
}

export const until = (what: string, holds: () => boolean | Promise<boolean>): Promise<unknown> =>
  waitFor(what, holds, untilStarted)

class MarkerView extends CoordinatorView {
  protected override titles(): readonly string[] {
    return ["state at 1".padEnd(18), "orders".padEnd(20), "payments"]
  }

  protected override async logs(): Promise<readonly string[]> {
    const { status = "-", topics: listed = [] } = this.transactionAt(1) ?? {}
    const [orders = "", payments = ""] = topics.map((topic) => this.entriesAt(leaders[topic], topic).join(" "))
    return [[status, ...listed.map((topic) => topic[0])].join(" ").padEnd(18), orders.padEnd(20), payments]
  }

  protected override about(): RegExp {
    return /Elected as the txn coordinator|Couldn't find leader endpoint|Completed loading transaction/
  }
}

/** Two brokers, and a transaction that has written to both. Broker 1 is its coordinator, and has `payments`. Broker 2 has `orders`. */
export class MarkerStage {
  readonly cluster: KafkaCluster
  readonly view: CoordinatorView
  readonly #stage: Stage
  readonly #producer: ScriptedProducer
  readonly #reader: KafkaClient

  private constructor(stage: Stage, hasZooKeeper: boolean) {
    this.cluster = stage.cluster
    this.view = new MarkerView(stage.cluster, [])
    this.#stage = stage
    this.#producer = new ScriptedProducer(stage.client("producer"), "shop", hasZooKeeper ? "KIP-98" : "KIP-890")
    this.#reader = stage.client("reader")
  }

  /** The steps must commit, and leave both brokers running. Then the next transaction aborts, and `judge` decides. */
  static async play(attempt: Attempt, steps: (stage: MarkerStage) => Promise<void>): Promise<RecordedOutcome> {
    const hasZooKeeper = modesOf(attempt.release).includes("zookeeper")
    const plan = { brokers: [1, 2], controllers: hasZooKeeper ? [] : [1], settings }
    const stage = await Stage.set(attempt, plan, { admin: 1, columns: [], viewOf: (of) => new MarkerView(of, []) })
    try {
      const scene = new MarkerStage(stage, hasZooKeeper)
      await scene.#writeToBoth()
      await steps(scene)
      await scene.#read({ final: false })
      await scene.#abortNext()
      await scene.#read({ final: true })
      return judged(stage.history, scene.view.logged(1))
    } finally {
      await stage.close()
    }
  }

  show(what: string): Promise<void> {
    return this.#stage.show(what)
  }

  async commit(): Promise<void> {
    await succeeds("the commit", this.#producer.end(1, "commit"))
    await until("the marker of payments", () => this.view.entriesAt(1, "payments").includes("COMMIT"))
    await this.show("the commit succeeds")
  }

  async stop(broker: number): Promise<void> {
    await this.cluster.processes.stop(`${broker}`)
    await this.show(`controlled shutdown of broker ${broker}`)
  }

  reaches(status: TransactionState["status"]): Promise<unknown> {
    return until(`the state ${status}`, () => this.view.transactionAt(1)?.status === status)
  }

  /** Waits until a topic has its leader, and that broker knows it. */
  serves(topic: keyof typeof leaders): Promise<unknown> {
    return until(`a leader of ${topic}`, async () => {
      const answer = await this.#reader.send(leaders[topic], offsets(`${topic}-0`, "latest"))
      return answer.type === "ok" && (await this.view.leaderOf(topic)) === leaders[topic]
    })
  }

  async #writeToBoth(): Promise<void> {
    for (const [topic, leader] of Object.entries({ [this.view.topic]: 1, ...leaders }))
      await until(`the topic ${topic}`, async () => {
        await this.#stage.create(topic, [leader])
        return (await this.view.leaderOf(topic)) === leader
      })
    await succeeds("the producer", this.#producer.init(1))
    await this.#producer.begin()
    await this.#write("orders", "o1")
    await this.#write("payments", "p1")
    await this.show("a transaction writes o1 and p1")
  }

  async #abortNext(): Promise<void> {
    await this.#producer.begin()
    await this.#write("orders", "o2")
    await succeeds("the abort", this.#producer.end(1, "abort"))
    await this.reaches("CompleteAbort")
    await this.show("the next transaction writes o2, and aborts")
  }

  async #write(topic: keyof typeof leaders, value: string): Promise<void> {
    await succeeds(topic, this.#producer.add(1, `${topic}-0`))
    await succeeds(value, this.#producer.produce(leaders[topic], `${topic}-0`, value))
  }

  async #read({ final }: { readonly final: boolean }): Promise<void> {
    const values: string[] = []
    const blocked: string[] = []
    for (const topic of topics) {
      await this.serves(topic)
      const call = fetchFrom(`${topic}-0`, 0, { isolation: "read_committed", ...(final && { final }) })
      const answer = await this.#reader.record(leaders[topic], { ...call, timeout: 60_000 })
      if (answer.type !== "ok") throw new Error(`Kafka did not serve ${topic}: ${answer.error}`)
      values.push(...answer.records.map(([, value]) => value))
      if (answer.lastStable < answer.highWatermark) blocked.push(`, and ${topic} is stuck`)
    }
    await this.show(`read_committed returns ${values.join(" and ") || "nothing"}${blocked.join("")}`)
  }
}
