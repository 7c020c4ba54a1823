import type { StoredRecord } from "../../serve/index.ts"
import { cached } from "../../support/collections.ts"
import { cut } from "../../support/text.ts"
import type { Instance } from "./instances/fleet.ts"
import { unlessLeaderless } from "./partitions.ts"
import type { Run } from "./run.ts"
import type { ApplicationProperty } from "./types.ts"

/** An input, or a record that the application has sent. */
export interface Item {
  readonly id: string
  /** Its place among all items. */
  readonly number: number
  /** Only an input has these. */
  key?: string
  place?: { readonly partition: string; readonly offset: number }
  sent: number
  acknowledged: number
  /** The instance that waits for the result of its send. */
  sender?: Instance | undefined
  /** It fails each time, so it need not be processed. */
  isPoison?: true
  /** How often it has appeared, in each output topic or in reports. */
  readonly seen: Map<string, number>
}

/** A violated property, and the record that shows it. */
export interface Breach {
  readonly property: ApplicationProperty
  readonly says: string
  readonly item?: Item | undefined
}

const inReports = ""

/** What was sent and what has appeared in one run. */
export class Ledger {
  readonly items = new Map<string, Item>()
  readonly inputs: Item[] = []
  /** Rises with each record that is finished for the first time. A producer finishes one with each acknowledgement. */
  progress = 0
  /** The first repeat while only graceful shutdowns and joins had happened. */
  cleanRepeat: Item | undefined
  readonly #run: Run
  readonly #processed: string[] = []
  readonly #ends = new Map<string, number[]>()

  constructor(run: Run) {
    this.#run = run
  }

  item(id: string): Item {
    return cached(this.items, id, () => ({ id, number: this.items.size, sent: 0, acknowledged: 0, seen: new Map() }))
  }

  /** The stored inputs that are not processed. */
  get missing(): readonly Item[] {
    return this.inputs.filter(({ place, seen, isPoison }) => place && seen.size === 0 && !isPoison)
  }

  report(what: "sent" | "acknowledged" | "failed" | "processed", id: string, by: Instance): void {
    if (what === "processed") {
      this.#processed.push(id)
      this.#appeared(this.items.get(id), inReports, `${by.name} processes ${id}`)
      return
    }
    const item = this.item(id)
    item.sender = what === "sent" ? by : undefined
    if (what !== "failed") item[what] += 1
    this.#run.tell(`${by.name} ${what === "sent" ? `sends ${id}` : `reports ${id} as ${what}`}`, { id })
    if (what === "acknowledged" && this.#run.setup.input === undefined) this.#advance()
  }

  itemOf(record: StoredRecord): Item | undefined {
    const { match } = this.#run.setup
    const words = (text: string | null): readonly string[] => text?.match(/[\w-]+/g) ?? []
    if (match) return this.items.get(match(record))
    return this.items.get(
      [record.key, record.value, ...words(record.value), ...words(record.key)].find(
        (id) => id !== null && this.items.has(id),
      ) ?? "",
    )
  }

  /** Takes the outputs that have become visible. */
  readOutputs(): void {
    for (const topic of this.#run.setup.output) {
      const ends = cached(this.#ends, topic, () => [])
      for (const record of unlessLeaderless(() => this.#run.cluster.records(topic, { from: ends }))) {
        const item = this.itemOf(record)
        ends[record.partition] = record.offset + 1
        this.#appeared(item, topic, `${item?.id} appears in ${topic}-${record.partition} at offset ${record.offset}`)
      }
    }
  }

  /** All that has appeared, in its order: the outputs as they are stored now, and the reports. */
  appearances(): readonly Appearance[] {
    const { setup, cluster } = this.#run
    const outputs = setup.output.flatMap((topic) =>
      cluster.records(topic).map((record) => ({
        item: this.itemOf(record),
        topic,
        key: record.key,
        lane: `${topic}-${record.partition}`,
        says: `${topic}-${record.partition} has a record with the key ${cut(JSON.stringify(record.key), 60)} and the value ${cut(JSON.stringify(record.value), 60)}`,
      })),
    )
    return [
      ...outputs,
      ...this.#processed.map((id) => ({
        item: this.items.get(id),
        topic: inReports,
        key: null,
        lane: inReports,
        says: `the application has processed ${id}`,
      })),
    ]
  }

  #appeared(item: Item | undefined, where: string, says: string): void {
    if (item === undefined) return
    const [isFirst, before] = [item.seen.size === 0, item.seen.get(where) ?? 0]
    item.seen.set(where, before + 1)
    this.#run.tell(before > 0 ? `${says}, again` : says, { id: item.id })
    if (item.key === undefined) return
    if (before > 0 && this.#run.isClean) this.cleanRepeat ??= item
    if (isFirst) this.#advance()
  }

  #advance(): void {
    this.progress += 1
    this.#run.injector.reach("record")
  }
}

export interface Appearance {
  /** Undefined if nobody sent it. */
  readonly item: Item | undefined
  /** Empty for a report. */
  readonly topic: string
  /** Only within one of these is there an order. */
  readonly lane: string
  readonly key: string | null
  readonly says: string
}
