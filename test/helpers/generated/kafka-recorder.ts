import type { StrictResponse } from "../../../tools/strict/core/exchange.ts"
import type { ExchangeFields } from "../../../tools/strict/core/pattern.ts"
import type { SimulatedExchange } from "../../../tools/strict/core/simulate.ts"
import type { StrictKafkaOperations } from "../../../tools/strict/kafka/operations/index.ts"
import type {
  OffsetValuePairs,
  StrictBatch,
  StrictFetchRequest,
  StrictProduceRequest,
} from "../../../tools/strict/kafka/operations/logs.ts"
import type {
  StrictProducerIdentity,
  StrictProducerInstance,
} from "../../../tools/strict/kafka/operations/producers.ts"

type Translations = {
  readonly [f in keyof StrictKafkaOperations]?: (
    request: StrictKafkaOperations[f]["request"],
    answer: StrictResponse<StrictKafkaOperations[f]["answer"]>,
  ) => void
}

type Outcome = { readonly error?: string | undefined } & ExchangeFields

const client = "client"

const keyOf = (name: string, { producerId, epoch }: Partial<StrictProducerIdentity>): string =>
  `${name} ${producerId} ${epoch}`

/** Turns those requests of the strict model that a history can show into its lines. */
export class KafkaRecorder {
  readonly lines: ExchangeFields[] = [{ format: "quorate-history/1", system: "kafka", config: {} }]
  /** Marks the next fetches as final. */
  isFinal = false
  /** A topic that is made again gets a new name, because the judge checks little after a deletion. */
  #topics = 0
  /** The process of each epoch of a transactional producer. */
  readonly #processes = new Map<string, string>()
  /** The id and the epoch of the open transaction of each process. */
  readonly #open = new Map<string, string>()

  add({ exchange: { f, request }, answer }: SimulatedExchange): void {
    const translations: Readonly<Record<string, (request: never, answer: never) => void>> = this.#translations
    translations[f]?.(request as never, answer as never)
  }

  readonly #translations: Translations = {
    createTopic: (_, { error }) => this.#record(client, "create-topic", { topic: `t${++this.#topics}` }, { error }),
    produce: (request, answer) => this.#produce(client, request, answer),
    produceToSeveral: ({ batches }, { results = [] }) => {
      for (const [at, batch] of batches.entries()) this.#produce(client, batch, { offset: results[at] })
    },
    fetch: (request, { error, records, highWatermark }) => this.#fetch(request, { error, records, highWatermark }),
    fetchFromSeveral: ({ positions }, { results = [] }) => {
      for (const [at, position] of positions.entries())
        this.#fetch({ ...position, isolation: "read_uncommitted" }, { records: results[at] as OffsetValuePairs })
    },
    offsets: ({ partition, at, isolation }, { error, offset }) => {
      if (at === "earliest" || (at === "latest" && isolation === "read_uncommitted"))
        this.#record(client, "offsets", { partition: this.#name(partition), at }, { error, offset })
    },
    deleteRecords: ({ partition, offset }, { error }) =>
      this.#record(client, "delete-records", { partition: this.#name(partition), offset }, { error }),
    commitOffsets: ({ group, offsets }, { error }) => {
      for (const { partition, offset } of offsets)
        this.#record(client, "commit-offsets", { group, partition: this.#name(partition), offset }, { error })
    },
    fetchOffsets: ({ group, partitions }, { error, offsets = [] }) => {
      for (const [at, partition] of partitions.entries())
        this.#record(client, "committed", { group, partition: this.#name(partition) }, { error, offset: offsets[at] })
    },
    initProducer: ({ name }, answer) => {
      if (name === undefined) return
      const process = keyOf(name, answer)
      this.#processes.set(process, process)
      this.#record(process, "init-producer", { transactionalId: name }, { error: answer.error })
    },
    addToTransaction: ({ partitions }) => {
      // One of them may get a marker and no record. A history cannot show that, so it needs the setting.
      if (partitions.length > 1) this.lines[0] = { ...this.lines[0], config: { gaps: true, compaction: false } }
    },
    produceInTransaction: ({ by, sequence, ...batch }, answer) => {
      const producer = { id: by.producerId, epoch: by.epoch, sequence }
      this.#produce(this.#inTransaction(by, answer), { ...batch, producer }, answer)
    },
    sendOffset: ({ by, group, partition, offset }, answer) => {
      const request = { group, partition: this.#name(partition), offset }
      this.#record(this.#inTransaction(by, answer), "send-offsets", request, answer)
    },
    endTransaction: ({ by, end }, answer) => {
      const process = this.#processOf(by)
      if (answer.epoch !== undefined) this.#processes.set(keyOf(by.name, answer), process)
      // A history has the calls of an application, and so no late copy of a request.
      if (this.#open.get(process) !== keyOf(by.name, by)) return
      this.#open.delete(process)
      this.#record(process, end, {}, { error: answer.error })
    },
  }

  #name(partition: number): string {
    return `t${this.#topics}-${partition}`
  }

  #processOf(by: StrictProducerInstance): string {
    return this.#processes.get(keyOf(by.name, by)) as string
  }

  #inTransaction(by: StrictProducerInstance, { error }: Outcome): string {
    const process = this.#processOf(by)
    if (error !== undefined || this.#open.has(process)) return process
    this.#open.set(process, keyOf(by.name, by))
    this.lines.push({ process, type: "ok", f: "begin" })
    return process
  }

  #produce(process: string, write: StrictBatch & Partial<StrictProduceRequest>, { error, offset }: Outcome): void {
    const { partition, records, acks = "all", producer, isCut } = write
    if (acks === "2") return
    const numbers = producer && { producer: { id: producer.id, epoch: producer.epoch }, sequence: producer.sequence }
    const request = { partition: this.#name(partition), values: records.map(({ value }) => value), acks, ...numbers }
    this.#record(process, "produce", request, isCut === true || acks === "0" ? { type: "info" } : { error, offset })
  }

  #fetch({ partition, offset, isolation }: Omit<StrictFetchRequest, "wait">, answer: Outcome): void {
    this.#record(client, "fetch", { partition: this.#name(partition), offset, isolation, final: this.isFinal }, answer)
  }

  #record(process: string, f: string, request: ExchangeFields, { error, ...answer }: Outcome): void {
    const op = this.lines.length
    this.lines.push(
      { process, op, type: "invoke", f, ...request },
      error === undefined ? { process, op, type: "ok", ...answer } : { process, op, type: "fail", error },
    )
  }
}
