import { isOk, type Operation, type Read } from "./recorder.ts"
import type { Run } from "./simulate.ts"
import type { Transaction } from "./transactions.ts"

/** A record, and a request that sent it. */
export interface Sent {
  readonly value: string
  readonly partition: string
  /** Only where it was acknowledged with acks=all. */
  readonly offset: number | undefined
  readonly operation: Operation
}

export const operationsOf = ({ recorder }: Run, ...names: readonly string[]): readonly Operation[] =>
  recorder.operations.filter(({ request }) => names.includes(request.f))

export const commitsOf = (run: Run, transaction: Transaction | undefined): readonly Operation[] =>
  operationsOf(run, "commit").filter((one) => transaction !== undefined && one.transaction === transaction)

export function sentIn(run: Run): readonly Sent[] {
  return operationsOf(run, "produce").flatMap((operation) => {
    const { partition = "", values = [], acks } = operation.request
    const first = acks === "all" ? operation.answer?.offset : undefined
    return values.map((value, at) => ({
      value,
      partition,
      offset: first === undefined ? first : first + at,
      operation,
    }))
  })
}

/** The acknowledged records that every reader must get. */
export const durableIn = (run: Run): readonly Sent[] =>
  sentIn(run).filter(
    ({ offset, operation: { transaction } }) =>
      offset !== undefined && (transaction === undefined || commitsOf(run, transaction).some(isOk)),
  )

export const committedReads = ({ recorder }: Run): readonly Read[] =>
  recorder.reads.filter(({ isolation }) => isolation === "read_committed")

export const shows = ({ records }: Read, { value }: Sent): boolean => records.some(([, one]) => one === value)

/** The records that a `read_committed` reader was given. */
export function visibleIn(run: Run): readonly Sent[] {
  const values = new Set(committedReads(run).flatMap(({ records }) => records.map(([, value]) => value)))
  return sentIn(run).filter(({ value }) => values.has(value))
}

/** Whether the read began at or before the record, left it out, and showed a later one. */
export function passes(read: Read, sent: Sent): boolean {
  const { from, partition, records } = read
  const { offset = -1 } = sent
  const isBetween = typeof from === "number" && from <= offset && offset < (records.at(-1)?.[0] ?? -1)
  return partition === sent.partition && isBetween && !shows(read, sent)
}

export const isFetchedPast = (run: Run, sent: Sent): boolean =>
  committedReads(run).some((read) => read.operation.request.f === "fetch" && passes(read, sent))

/** The commits of the same group and partition as a `committed`. */
export const offsetCommitsFor = (run: Run, { request: { group, partition } }: Operation): readonly Operation[] =>
  operationsOf(run, "commit-offsets", "send-offsets").filter(
    ({ request }) => request.group === group && request.partition === partition,
  )

/** Whether a reader could not have known the request's work at that line, since nobody had asked to commit it. */
export const isUncommittedAt = (run: Run, { transaction }: Operation, line: number): boolean =>
  transaction !== undefined &&
  (commitsOf(run, transaction).every(({ sent }) => sent > line) ||
    operationsOf(run, "abort").some((one) => one.transaction === transaction && isOk(one)))

export const somePair = <T>(some: readonly T[], holds: (one: T, other: T) => boolean): boolean =>
  some.some((one) => some.some((other) => one !== other && holds(one, other)))
