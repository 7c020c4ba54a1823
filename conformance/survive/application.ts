import { setTimeout as sleep } from "node:timers/promises"
import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { firstProtocol } from "../../tools/wire/kafka/apis/transactions.ts"
import { errorName } from "../../tools/wire/kafka/errors.ts"
import type { keyTypes } from "../../tools/wire/kafka/field-codes.ts"
import { type Api, type KafkaRequests, type KafkaResponses, only } from "../../tools/wire/kafka/messages.ts"
import type { KafkaCall } from "../../tools/wire/recorder/kafka/calls/call.ts"
import { fetchCommitted, findCoordinator } from "../../tools/wire/recorder/kafka/calls/groups.ts"
import { fetchFrom, produce } from "../../tools/wire/recorder/kafka/calls/logs.ts"
import { addPartition, endTransaction, initProducer } from "../../tools/wire/recorder/kafka/calls/transactions.ts"
import { ProducerEpoch } from "../../tools/wire/recorder/kafka/producer-epoch.ts"

/** The topic of the application. It has as many partitions as each internal topic. */
export const topic = "orders"
export const partitions = [0, 1, 2] as const

/** A request that did not succeed. The message has the request and Kafka's name of the error. */
export class RequestFailedError extends Error {}

function check(api: Api, errorCode: number): void {
  if (errorCode !== 0) throw new RequestFailedError(`${api}: ${errorName(errorCode)}`)
}

/** Everything that an application does with Kafka. Each method tries once, and throws `RequestFailedError`. */
export class ProbeApplication {
  readonly #cluster: RealKafkaCluster
  readonly #acknowledged: string[][] = partitions.map(() => [])
  #count = 0

  constructor(cluster: RealKafkaCluster) {
    this.#cluster = cluster
  }

  /** Creates a topic with the default number of replicas, and waits for its first leader. */
  async createTopic(name = this.#newName(), numPartitions = 1): Promise<void> {
    const request = { topics: [{ name, numPartitions, replicationFactor: -1 }], timeoutMs: 2500 }
    const { errorCode } = only((await this.#ask(this.#anyBroker, "CreateTopics", request)).topics)
    if (errorName(errorCode) !== "TOPIC_ALREADY_EXISTS") check("CreateTopics", errorCode)
    await this.#soon(`a leader of ${name}`, async () => (await this.#leaderOf(name, 0)) >= 0)
  }

  /** Writes to every partition with acks=all. */
  async write(): Promise<void> {
    for (const partition of partitions) await this.#produce(partition)
  }

  /** Reads a record from every partition. */
  async read(): Promise<void> {
    for (const partition of partitions)
      if ((await this.#fetch(partition)).values.length === 0) throw new RequestFailedError("Fetch: no record")
  }

  /** The acknowledged records that are missing. A leader that has acknowledged a new record shows all records before it. */
  async lostRecords(): Promise<readonly string[]> {
    const lost: string[] = []
    for (const partition of partitions) {
      const offset = await this.#produce(partition)
      const { values, highWatermark } = await this.#fetch(partition)
      if (highWatermark <= offset) throw new RequestFailedError("Fetch: the leader has changed")
      lost.push(...(this.#acknowledged[partition] ?? []).filter((value) => !values.includes(value)))
    }
    return lost
  }

  /**
   * Uses a new group on each partition of `__consumer_offsets`. Kafka finds the partition by the hash code of the name, and names
   * with consecutive last characters have consecutive hash codes.
   */
  async useGroups(): Promise<void> {
    const name = this.#newName()
    for (const partition of partitions) await this.#useGroup(`${name}-${partition}`)
  }

  /** Commits a transaction on each partition of `__transaction_state`. The ids stay, so a new attempt aborts an unfinished one. */
  async useTransactions(): Promise<void> {
    for (const partition of partitions) await this.#commit(`transaction-${partition}`, partition)
  }

  /** Joins a group, gets an assignment, commits an offset and reads it back. */
  async #useGroup(groupId: string): Promise<void> {
    const coordinator = await this.#coordinatorOf("group", groupId)
    const protocol = { protocolType: "quorate", protocolName: "all" }
    const join = {
      groupId,
      ...protocol,
      protocols: [{ name: "all" }],
      sessionTimeoutMs: 600_000,
      rebalanceTimeoutMs: 5000,
    }
    const first = await this.#ask(coordinator, "JoinGroup", join)
    if (errorName(first.errorCode) !== "MEMBER_ID_REQUIRED") check("JoinGroup", first.errorCode)
    const member = { groupId, memberId: first.memberId }
    const { errorCode, generationId } = await this.#ask(coordinator, "JoinGroup", { ...join, ...member })
    check("JoinGroup", errorCode)
    const sync = { ...member, ...protocol, generationId, assignments: [{ ...member, assignment: Buffer.from(topic) }] }
    check("SyncGroup", (await this.#ask(coordinator, "SyncGroup", sync)).errorCode)

    const offsets = [{ name: topic, partitions: [{ partitionIndex: 0, committedOffset: 1n }] }]
    const commit = { ...member, generationIdOrMemberEpoch: generationId, topics: offsets }
    const response = await this.#ask(coordinator, "OffsetCommit", commit)
    check("OffsetCommit", only(only(response.topics).partitions).errorCode)
    const { offset } = await this.#send(coordinator, fetchCommitted(groupId, `${topic}-0`))
    if (offset !== 1) throw new RequestFailedError("OffsetFetch: another offset")
  }

  /** Writes one record in a transaction, and waits until a consumer with `read_committed` may read it. */
  async #commit(transactionalId: string, partition: number): Promise<void> {
    const coordinator = await this.#coordinatorOf("transaction", transactionalId)
    const { producer } = await this.#send(coordinator, initProducer(transactionalId))
    const epoch = new ProducerEpoch(transactionalId, producer)
    await this.#send(coordinator, addPartition(epoch.instance, `${topic}-${partition}`))
    const offset = await this.#produce(partition, epoch.nextBatch.bind(epoch))
    await this.#send(coordinator, endTransaction(epoch.instance, "commit"))
    await this.#soon("the commit marker", async () => (await this.#fetch(partition)).lastStable > offset)
  }

  async #coordinatorOf(type: keyof typeof keyTypes, key: string): Promise<number> {
    return (await this.#send(this.#anyBroker, findCoordinator(type, key))).coordinator
  }

  /** Returns the offset of the record. */
  async #produce(index: number, batchOf: ProducerEpoch["nextBatch"] = produce): Promise<number> {
    const value = this.#newName()
    const batch = batchOf(`${topic}-${index}`, [value], { wait: 2500 })
    const { offset } = await this.#send(await this.#leaderOf(topic, index), batch)
    this.#acknowledged[index]?.push(value)
    return offset
  }

  async #fetch(index: number) {
    const response = await this.#send(await this.#leaderOf(topic, index), fetchFrom(`${topic}-${index}`, 0))
    return { ...response, values: response.records.map(([, value]) => value) }
  }

  async #send<A extends Api, Observed>(
    broker: number,
    { api, request, read }: KafkaCall<A, Observed>,
  ): Promise<Observed> {
    const observed = read(await this.#ask(broker, api, request))
    check(api, observed.errorCode)
    return observed
  }

  /** -1 if there is none. */
  async #leaderOf(name: string, index: number): Promise<number> {
    const { topics } = await this.#ask(this.#anyBroker, "Metadata", { topics: [{ name }] })
    return topics[0]?.partitions.find(({ partitionIndex }) => partitionIndex === index)?.leaderId ?? -1
  }

  async #ask<A extends Api>(broker: number, api: A, request: KafkaRequests[A]): Promise<KafkaResponses[A]> {
    if (broker < 0) throw new RequestFailedError(`${api}: LEADER_NOT_AVAILABLE`)
    const response = await this.#cluster.ask(broker, api, request, { maxVersion: firstProtocol[api] })
    if (response === undefined) throw new RequestFailedError(`${api}: no response`)
    return response
  }

  /** Waits for work that Kafka finishes after its response. */
  async #soon(what: string, isDone: () => Promise<boolean>): Promise<void> {
    for (let left = 100; !(await isDone()); left -= 1) {
      if (left === 0) throw new RequestFailedError(`Timed out waiting for ${what}`)
      await sleep(30)
    }
  }

  get #anyBroker(): number {
    return this.#cluster.running[0] ?? -1
  }

  #newName(): string {
    this.#count += 1
    return `n${this.#count}`
  }
}
