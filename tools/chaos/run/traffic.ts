import { cached, groupBy } from "../../../src/support/collections.ts"
import type { MessageStruct } from "../../wire/kafka/codec.ts"
import { findError } from "../../wire/kafka/errors.ts"
import type { StructOf } from "../../wire/kafka/fields.ts"
import type { Api, apis, KafkaResponses, Sparse } from "../../wire/kafka/messages.ts"
import { readBatches } from "../../wire/kafka/records.ts"
import type { ObservedRequest } from "../cluster/interface.ts"
import type { KafkaRunContext } from "../context/context.ts"
import type { ApplicationInstance } from "../instances/instance.ts"
import { TransactionObserver } from "./transactions.ts"

type RequestOf<A extends Api> = StructOf<(typeof apis)[A]["request"]>
type ResponseOf<A extends Api> = Sparse<KafkaResponses[A]>
type FetchedPartitions = Sparse<KafkaResponses["Fetch"]["responses"][number]["partitions"]>

/** Records what the requests of the application show: what it reads, writes and commits, and which errors it gets. */
export class TrafficObserver {
  /** The partitions that were asked for. */
  readonly fetched = new Set<string>()
  /** For each topic, the groups that consume it, each with the last instance that has used it. */
  readonly #groups = new Map<string, Map<string, ApplicationInstance>>()
  readonly #committed = new Map<string, number>()
  /** The latest offset that each instance was told for each partition. */
  readonly #latest = new Map<string, number>()
  /**
   * Where each instance reads each input partition. In a fetch session, a request names only the offsets that have
   * changed.
   */
  readonly #fetchOffsets = new Map<string, number>()
  readonly #transactions = new TransactionObserver()
  readonly #context: KafkaRunContext

  constructor(context: KafkaRunContext) {
    this.#context = context
  }

  /** Takes a request that the broker has handled. */
  see(instance: ApplicationInstance, request: ObservedRequest): void {
    const { api, broker, response } = request
    const { journal } = this.#context
    journal.use("trigger", api)
    if (/Offset(Fetch|Commit)$/.test(api)) this.#seeGroups(instance, request)
    if (api === "Fetch") this.#seeFetch(instance, request)
    if (api === "Produce") this.#seeProduce(request)
    if (response === undefined) return
    const aborted = this.#transactions.see(request)
    if (aborted) journal.add("abort", { instance: instance.name, outputs: aborted })
    if (api === "OffsetCommit" || api === "EndTxn") this.readCommits()
    if (api === "ListOffsets") this.#seeOffsets(instance, request)
    if (api === "Metadata")
      for (const { name, errorCode } of (response as ResponseOf<"Metadata">).topics ?? [])
        if (name && errorCode) journal.use("lacks", name)
    const error = findError(response)
    if (error !== undefined && error !== "MEMBER_ID_REQUIRED" && api !== "ApiVersions")
      journal.add("error", { instance: instance.name, broker, api, error })
  }

  /** Records each committed offset that has changed. If several groups consume a topic, the slowest one counts. */
  readCommits(): void {
    const { cluster, journal } = this.#context
    for (const [topic, groups] of this.#groups) {
      const all = [...groups].flatMap(([group, { name }]) =>
        cluster
          .committedOffsets(group)
          .map(({ partition, offset, broker }) => ({ instance: name, partition, to: offset, broker })),
      )
      for (const [partition, offsets] of groupBy(all, (one) => one.partition)) {
        const slowest = offsets.reduce((one, other) => (other.to < one.to ? other : one))
        const from = this.#committed.get(partition)
        // A partition has no slowest offset until each group of its topic has committed one.
        if (offsets.length < groups.size || from === slowest.to || partition.replace(/-\d+$/, "") !== topic) continue
        this.#committed.set(partition, slowest.to)
        journal.add("commit", { ...slowest, from: from ?? 0 })
      }
    }
  }

  #seeGroups(instance: ApplicationInstance, { body, topicName }: ObservedRequest): void {
    for (const { groupId, topics } of [body, ...((body.groups ?? []) as MessageStruct[])])
      for (const topic of ((topics ?? []) as MessageStruct[]).map(topicName)) {
        const groups = cached(this.#groups, topic, () => new Map<string, ApplicationInstance>())
        // With a random group id, each instance leaves a group behind.
        if (!groups.has(`${groupId}`))
          for (const [group, { status }] of groups) if (status === "ended") groups.delete(group)
        groups.set(`${groupId}`, instance)
        this.#context.journal.use("commits", topic)
      }
  }

  #seeProduce({ body, topicName }: ObservedRequest): void {
    const { journal } = this.#context
    const { acks, topicData, transactionalId } = body as RequestOf<"Produce">
    const isTransactional = Boolean(transactionalId)
    for (const data of topicData) {
      const topic = topicName(data)
      journal.use("writes", topic)
      const known = journal.events.producer.filter((one) => one.topic === topic)
      if (known.some((one) => one.acks === acks && one.isTransactional === isTransactional)) continue
      const isIdempotent = hasProducerId(data.partitionData[0]?.records ?? null)
      journal.add("producer", { topic, acks, isIdempotent, isTransactional })
    }
  }

  #seeFetch({ name: instance }: ApplicationInstance, { body, broker, response, topicName }: ObservedRequest): void {
    const { journal, setup } = this.#context
    const { responses = [] } = (response ?? {}) as ResponseOf<"Fetch">
    for (const asked of (body as RequestOf<"Fetch">).topics) {
      const topic = topicName(asked)
      journal.use("reads", topic)
      for (const { partition: index, fetchOffset: from } of asked.partitions) {
        const partition = `${topic}-${index}`
        this.fetched.add(partition)
        if (!setup.input.includes(topic)) continue
        this.#fetchOffsets.set(`${instance} ${partition}`, from)
        // An empty fetch matters only as the first one, which shows where the instance begins.
        if (!journal.events.fetch.findLast((one) => one.instance === instance && one.partition === partition))
          journal.add("fetch", { instance, broker, partition, from, to: from })
      }
    }
    for (const topic of responses) this.#seeFetched(instance, broker, topicName(topic), topic.partitions)
  }

  #seeFetched(instance: string, broker: number, topic: string, partitions: FetchedPartitions = []): void {
    for (const { partitionIndex = 0, records = null } of partitions) {
      const partition = `${topic}-${partitionIndex}`
      const from = this.#fetchOffsets.get(`${instance} ${partition}`)
      if (from === undefined) continue
      const last = readBatches(records).at(-1)
      if (last) this.#context.journal.add("fetch", { instance, broker, partition, from, to: last.lastOffset + 1 })
    }
  }

  #seeOffsets({ name: instance }: ApplicationInstance, { body, broker, response }: ObservedRequest): void {
    for (const topic of (body as RequestOf<"ListOffsets">).topics)
      for (const { partitionIndex, timestamp } of topic.partitions) {
        const partition = `${topic.name}-${partitionIndex}`
        const listed = (response as ResponseOf<"ListOffsets">).topics?.find(({ name }) => name === topic.name)
        const to = listed?.partitions?.find((one) => one.partitionIndex === partitionIndex)?.offset ?? 0
        // A micro-batch reader asks a hundred times a second.
        const isNew = this.#latest.get(`${instance} ${partition}`) !== to
        if (timestamp !== -1 || !isNew) continue
        this.#latest.set(`${instance} ${partition}`, to)
        this.#context.journal.add("latest", {
          instance,
          broker,
          partition,
          from: this.#committed.get(partition) ?? 0,
          to,
        })
      }
  }
}

function hasProducerId(records: Buffer | null): boolean {
  try {
    return readBatches(records).some(({ producer }) => producer.id >= 0)
  } catch {
    // The broker has rejected the corrupt batch, and that error is recorded.
    return false
  }
}
