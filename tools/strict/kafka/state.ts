// What the strict oracle expects a Kafka cluster to hold during one run: the logs of the run's topic, its producers and
// its groups. Commands compute their expectations from it, and update it after each response.

import type { StrictGroups } from "./groups/state.ts"
import type { StrictRecord } from "./operations/logs.ts"
import type { StrictProducers } from "./producers/state.ts"

/** What a cluster says about itself. */
export interface KafkaCapabilities {
  readonly brokers: number
  /** The versions that both sides know, by the name of the API. */
  readonly versions: { readonly [api: string]: readonly [first: number, last: number] | undefined }
  /** The levels of features such as `transaction.version`. */
  readonly levels: { readonly [feature: string]: number | undefined }
  /** The number of partitions that a policy demands of a new topic. */
  readonly partitions?: number | undefined
  readonly isConsumerProtocolOff?: boolean
}

/** For `lacks` of a feature: those of some APIs that a cluster does not offer. */
export const requireApis =
  (...apis: readonly string[]) =>
  ({ versions }: KafkaCapabilities): string | undefined =>
    apis.filter((api) => versions[api] === undefined).join(", ") || undefined

/** The records of one transaction share this object. */
export interface StrictTransaction {
  outcome: "open" | "committed" | "aborted"
}

export interface StrictLogEntry extends StrictRecord {
  readonly offset: number
  /** The offset of the first record of its batch. */
  readonly batch: number
  readonly transaction?: StrictTransaction | undefined
}

export interface StrictPartition {
  readonly index: number
  /** All records that were written, also deleted ones. Markers take offsets, and have no entry. */
  readonly log: StrictLogEntry[]
  start: number
  /** The next offset. */
  end: number
  /** Reads may be behind, as after a write with acks=1 or the end of a transaction. */
  mayLag: boolean
}

/** What a healthy cluster holds for one run. */
export interface StrictKafkaState {
  readonly offer: KafkaCapabilities
  /** The partitions of the run's topic. Undefined while it is deleted. */
  partitions: StrictPartition[] | undefined
  topicId?: string | undefined
  /** The id of the topic that was deleted last. */
  oldTopicId?: string | undefined
  /** How many records were made. Each has a value of its own. */
  records: number
  readonly producers: StrictProducers
  readonly groups: StrictGroups
}

export const newPartition = (index: number): StrictPartition => ({ index, log: [], start: 0, end: 0, mayLag: false })

/** The partition that an argument of a command stands for. A topic may have only one, or be deleted. */
export const partitionAt = ({ partitions }: StrictKafkaState, choice: number): StrictPartition | undefined =>
  partitions?.[choice % partitions.length]

/** The offset after the last record. Markers may follow. */
export const recordsEnd = ({ log }: StrictPartition): number => (log.at(-1)?.offset ?? -1) + 1

/** Each offset holds a record, and none is part of a transaction. */
export const isPlain = ({ log, end }: StrictPartition): boolean =>
  log.length === end && log.every(({ transaction }) => transaction === undefined)

/** The first offset of the oldest open transaction, or the end. */
export function lastStableOffset({ log, start, end }: StrictPartition): number {
  return Math.max(start, log.find(({ transaction }) => transaction?.outcome === "open")?.offset ?? end)
}

/** The model takes the offset from the response, so that it can follow a server that leaves gaps. */
export function append(
  partition: StrictPartition,
  batch: number,
  records: readonly StrictRecord[],
  transaction?: StrictTransaction,
): void {
  partition.log.push(...records.map((record, index) => ({ ...record, offset: batch + index, batch, transaction })))
  partition.end = batch + records.length
}

/** Plain records with the values r1, r2 and so on. Their times are 10 ms apart. */
export function newRecords(state: StrictKafkaState, count: number): readonly StrictRecord[] {
  return Array.from({ length: count }, () => {
    state.records += 1
    return { key: null, value: `r${state.records}`, headers: [], time: 10 * state.records }
  })
}

/** A transaction may be open without a record. */
export const hasOpenTransaction = ({ producers }: StrictKafkaState): boolean =>
  [...producers.transactional.values()].some(({ open }) => open !== undefined)
