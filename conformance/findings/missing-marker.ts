import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { listSupportedModes } from "../../tools/real-servers/releases.ts"
import { CoordinatorView, type LoggedTransaction, topics } from "./coordinator-view.ts"
import type { FindingRunOptions, RecordedFindingResult } from "./finding.ts"
import { type KafkaFixture, until, withFixture } from "./fixture.ts"
import { requireOk, ScriptedProducer } from "./scripted-producer.ts"

/** The only replica of each topic. */
const leaders = { orders: 2, payments: 1 } as const

const settings = {
  "min.insync.replicas": 1,
  "transaction.state.log.min.isr": 1,
  // Brokers must keep their sessions on a busy machine.
  "zookeeper.session.timeout.ms": 60_000,
}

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
export class TwoBrokerTransaction {
  readonly view: CoordinatorView
  readonly #fixture: KafkaFixture
  readonly #producer: ScriptedProducer

  private constructor(fixture: KafkaFixture, hasZooKeeper: boolean) {
    this.view = new MarkerView(fixture.cluster, [])
    this.#fixture = fixture
    this.#producer = new ScriptedProducer(fixture.client("producer"), "shop", hasZooKeeper ? "KIP-98" : "KIP-890")
  }

  /** The steps must commit, and leave both brokers running. Then the next transaction aborts, and `judge` decides. */
  static run(
    attempt: FindingRunOptions,
    steps: (transaction: TwoBrokerTransaction, fixture: KafkaFixture) => Promise<void>,
  ): Promise<RecordedFindingResult> {
    const hasZooKeeper = listSupportedModes(attempt.release).includes("zookeeper")
    const plan = { brokers: [1, 2], controllers: hasZooKeeper ? [] : [1], settings }
    const createView = (cluster: RealKafkaCluster): MarkerView => new MarkerView(cluster, [])
    return withFixture(attempt, { ...plan, columns: [], createView }, async (fixture) => {
      const transaction = new TwoBrokerTransaction(fixture, hasZooKeeper)
      await transaction.#writeToBoth()
      await steps(transaction, fixture)
      await transaction.#read({ final: false })
      await transaction.#abortNext()
      await transaction.#read({ final: true })
      return fixture.judge([1])
    })
  }

  async commit(): Promise<void> {
    await requireOk("the commit", this.#producer.end(1, "commit"))
    await until("the marker of payments", () => this.view.entriesAt(1, "payments").includes("COMMIT"))
    await this.#fixture.show("the commit succeeds")
  }

  async stopBroker(broker: number): Promise<void> {
    await this.#fixture.cluster.processes.stop(`${broker}`)
    await this.#fixture.show(`controlled shutdown of broker ${broker}`)
  }

  waitForStatus(status: LoggedTransaction["status"]): Promise<unknown> {
    return until(`the state ${status}`, () => this.view.transactionAt(1)?.status === status)
  }

  /** Waits until a topic has its leader, and that broker knows it. */
  async waitUntilOnline(topic: keyof typeof leaders): Promise<void> {
    await this.#fixture.waitUntilServing(leaders[topic], topic)
    await this.#fixture.waitForLeader(leaders[topic], topic)
  }

  async #writeToBoth(): Promise<void> {
    for (const [topic, leader] of Object.entries({ [this.view.topic]: 1, ...leaders })) {
      await this.#fixture.admin.createTopic(topic, [leader])
      await this.#fixture.waitForLeader(leader, topic)
    }
    await requireOk("the producer", this.#producer.init(1))
    await this.#producer.begin()
    await this.#write("orders", "o1")
    await this.#write("payments", "p1")
    await this.#fixture.show("a transaction writes o1 and p1")
  }

  async #abortNext(): Promise<void> {
    await this.#producer.begin()
    await this.#write("orders", "o2")
    await requireOk("the abort", this.#producer.end(1, "abort"))
    await this.waitForStatus("CompleteAbort")
    await this.#fixture.show("the next transaction writes o2, and aborts")
  }

  async #write(topic: keyof typeof leaders, value: string): Promise<void> {
    await requireOk(topic, this.#producer.add(1, `${topic}-0`))
    await requireOk(value, this.#producer.produce(leaders[topic], `${topic}-0`, value))
  }

  async #read({ final }: { readonly final: boolean }): Promise<void> {
    for (const topic of topics) await this.waitUntilOnline(topic)
    await this.#fixture.showCommitted(leaders, { final })
  }
}
