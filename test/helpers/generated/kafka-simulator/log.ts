import type { Transaction } from "./transactions.ts"

export type Isolation = "read_committed" | "read_uncommitted"
export type VisibleRecord = readonly [offset: number, value: string]

/** The numbers of an idempotent producer's batch. */
export interface Numbers {
  readonly producer: { readonly id: number; readonly epoch: number }
  readonly sequence: number
}

/** A record, or without a value an offset that has none, such as a marker's. */
export interface SimulatedLogEntry {
  readonly value?: string
  readonly transaction?: Transaction | undefined
  readonly numbers?: Numbers | undefined
  /** Of a marker. */
  readonly commits?: boolean
}

/** The replicated part of a partition. A replica that lags has its beginning. */
export type Log = readonly SimulatedLogEntry[]

export const markerOf = (log: Log, transaction: Transaction): SimulatedLogEntry | undefined =>
  log.find((one) => one.transaction === transaction && one.commits !== undefined)

export const isPending = (log: Log, { transaction }: SimulatedLogEntry): boolean =>
  transaction !== undefined && markerOf(log, transaction) === undefined

export const isAborted = (log: Log, { transaction }: SimulatedLogEntry): boolean =>
  transaction !== undefined && markerOf(log, transaction)?.commits === false

/** Where a reader must stop: the high watermark, or the last stable offset. */
export function endOf(log: Log, isolation: Isolation): number {
  const unstable = isolation === "read_committed" ? log.findIndex((one) => isPending(log, one)) : -1
  return unstable === -1 ? log.length : unstable
}

/** The offset that the batch has already, an error, or nothing if the leader can append it. */
export function checkNumbers(log: Log, { producer, sequence }: Numbers): number | string | undefined {
  const last = log.findLast((one) => one.numbers?.producer.id === producer.id)?.numbers
  // A leader that does not know the producer takes any sequence.
  if (last === undefined) return undefined
  if (producer.epoch < last.producer.epoch) return "INVALID_PRODUCER_EPOCH"
  const known = log.findIndex(
    ({ numbers }) =>
      numbers?.producer.id === producer.id &&
      numbers.producer.epoch === producer.epoch &&
      numbers.sequence === sequence,
  )
  if (known !== -1) return known
  return sequence === (producer.epoch === last.producer.epoch ? last.sequence + 1 : 0)
    ? undefined
    : "OUT_OF_ORDER_SEQUENCE_NUMBER"
}
