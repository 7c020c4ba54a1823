import { invariant } from "../../../../src/support/errors.ts"
import { splitPartitionName } from "../../../wire/recorder/kafka/calls/call.ts"
import { metadata } from "../../../wire/recorder/kafka/calls/topics.ts"
import { KafkaClient } from "../../../wire/recorder/kafka/client.ts"
import { KafkaRouter } from "../../../wire/recorder/kafka/router.ts"
import type { PhaseDeadline } from "../../concurrent/deadline.ts"
import type { ConcurrentWorkload, WorkloadContext } from "../../concurrent/workload.ts"
import type { LeaderAddress } from "../../options.ts"
import { BlockedError, MissingResponseError } from "../../server.ts"
import type { TestedBrokers } from "../brokers.ts"
import { checkRecovered, createTopics, type WorkloadTopics } from "./topics.ts"
import { startClients, type WorkloadClients } from "./workload/clients.ts"
import { readOffsets, readPartition, writeOne } from "./workload/final-reads.ts"

/** How long a final read may lag, as a divisor of the request timeout. Several reads must fit into the phase. */
const lagDivisor = 5

const oneReplica =
  "The partitions have one replica. Kafka acknowledges a write before it is on the disk. So one replica keeps its records when " +
  "its process is killed, but may lose the last ones when its machine loses power. After such a fault, Kafka fails this test too."

/** Producers, consumers and transactions on four new partitions. */
export class KafkaWorkload implements ConcurrentWorkload {
  readonly #brokers: TestedBrokers
  readonly #assignment: WorkloadContext
  readonly #routers: KafkaRouter[] = []
  readonly #admin: KafkaRouter
  #created: WorkloadTopics | undefined
  #clients: WorkloadClients | undefined

  constructor(brokers: TestedBrokers, assignment: WorkloadContext) {
    this.#brokers = brokers
    this.#assignment = assignment
    this.#admin = this.#connect("admin")
  }

  async prepare(deadline: PhaseDeadline): Promise<void> {
    const { history, hasFaults, isViolated, note } = this.#assignment
    this.#created = await createTopics(this.#brokers, this.#admin, deadline)
    const { config } = this.#created
    // If the first phase has found gaps in the offsets, the checker is told to accept them, so that the report does not
    // show the same difference twice.
    const gaps = isViolated("offsets-have-no-gaps") && { gaps: true, compaction: false }
    history.describe({ config: { ...config, ...gaps, reset: "earliest" } })
    if (hasFaults && config.replicationFactor === 1) note(oneReplica)
    if (config.uncleanElection === true)
      note("The topic allows unclean leader election, so lost records were not checked.")
  }

  async work(isOver: () => boolean): Promise<void> {
    const { seed, mayUse, isViolated } = this.#assignment
    const transactions = mayUse("transactions")
    const level = this.#brokers.offer.levels["transaction.version"] ?? 0
    // This link sends nothing. It only gives out names that are unique, and that the cleanup removes.
    const link = this.#brokers.newLink()
    const context = {
      partitions: this.#topics.partitions,
      uses: {
        offsets: mayUse("offsets") && !isViolated("latest-offset-is-the-next-offset"),
        metadata: mayUse("metadata"),
        idempotence: mayUse("idempotence"),
        transactions,
        committedOffsets: mayUse("committed-offsets"),
      },
      // All producers must agree on the protocol, or fencing can fail.
      hasKip890: transactions && level >= 2 && mayUse("transactions-kip-890"),
      transactionTimeout: this.#brokers.constraints.transactionTimeout,
      connect: (process: string) => this.#connect(process),
      group: (name: string) => link.group(name),
      transactionalId: (name: string) => link.named(name),
    }
    this.#assignment.history.describe({ hasKip890: context.hasKip890 })
    this.#clients = startClients(context, seed, isOver)
    await this.#clients.done
  }

  /** The leader of the first partition. */
  async leader(): Promise<LeaderAddress | undefined> {
    const [partition] = this.#topics.partitions
    const admin = this.#admin
    admin.learn(await admin.client.send(admin.anyBroker(), metadata([splitPartitionName(partition)[0]])))
    const id = admin.leaderOf(partition) ?? -1
    const address = this.#brokers.addresses.get(id)
    return address && { id, host: address.host, port: address.port }
  }

  async recover(deadline: PhaseDeadline): Promise<void> {
    for (const broker of this.#brokers.ids)
      await deadline.retry(`broker ${broker}`, () => checkRecovered(broker, this.#admin, this.#topics))
    for (const partition of this.#topics.partitions) await writeOne(this.#admin, partition, deadline)
  }

  async settle(deadline: PhaseDeadline): Promise<void> {
    const producers = this.#clients?.producers ?? []
    await Promise.all(producers.map((one) => deadline.retry("the end of a transaction", () => one.settle())))
  }

  async readToEnd(deadline: PhaseDeadline): Promise<void> {
    const lag = this.#assignment.timeout / lagDivisor
    let count = 0
    const reader = (): KafkaRouter => this.#connect(`final${++count}`)
    await Promise.all([
      ...this.#topics.partitions.map((partition) => readPartition(reader(), partition, lag, deadline)),
      ...[...(this.#clients?.groups ?? [])].map(([group, partitions]) =>
        readOffsets(reader(), group, partitions, deadline),
      ),
    ])
  }

  close(): void {
    for (const { client } of this.#routers) client.close()
  }

  get #topics(): WorkloadTopics {
    invariant(this.#created !== undefined, "clients work only on topics that exist")
    return this.#created
  }

  #connect(process: string): KafkaRouter {
    const connect = (broker: number) =>
      this.#brokers.connect(broker).catch((error: unknown) => {
        if (error instanceof MissingResponseError || error instanceof BlockedError) return undefined
        throw error
      })
    const onThrottled = this.#brokers.noteThrottling.bind(this.#brokers)
    const router = new KafkaRouter(
      new KafkaClient({ connect, onThrottled }, this.#assignment.history, process),
      this.#brokers.ids,
    )
    this.#routers.push(router)
    return router
  }
}
