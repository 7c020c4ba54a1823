// Counts how many responses of a Kafka history each property applied to, so that the report shows what a pass covers.

import type { KafkaHistoryProperty } from "../../../../src/oracle/history/kafka/properties.ts"
import { type RecordedLine, type RecordedOperation, succeeded } from "../../concurrent/operations.ts"

/** No client of this phase joins a group. */
export type CheckedProperty = Exclude<KafkaHistoryProperty, "one-owner-per-generation" | "consumers-reach-the-end">

type Records = readonly (readonly [offset: number, value: string, epoch: number])[]

/** The fields of a recorded line that are read back. */
export interface KafkaLine extends RecordedLine {
  readonly acks?: string
  readonly isolation?: string
  readonly transactionalId?: string
  readonly group?: string
  readonly partition?: string
  readonly offset?: number
  readonly value?: string
  readonly values?: readonly string[]
  readonly producer?: object
  readonly input?: object
  readonly records?: Records
  readonly polled?: { readonly [partition: string]: Records }
}

export type RecordedKafkaOperation = RecordedOperation<KafkaLine>

/** The operations of a process between its last `begin` and this one. */
export function listTransactionOperations(operation: RecordedKafkaOperation): readonly RecordedKafkaOperation[] {
  const steps: RecordedKafkaOperation[] = []
  for (let one = operation.previous; one !== undefined && one.request.f !== "begin"; one = one.previous) steps.push(one)
  return steps.reverse()
}

export const listWrites = (end: RecordedKafkaOperation): readonly RecordedKafkaOperation[] =>
  listTransactionOperations(end).filter((one) => succeeded(one, "produce"))

/** The partitions of which a response shows records. */
export function listReadPartitions({ request, answer }: RecordedKafkaOperation): readonly string[] {
  return answer.records?.length ? [request.partition ?? ""] : Object.keys(answer.polled ?? {})
}

export function countProgress(operations: readonly RecordedKafkaOperation[]): {
  readonly writes: number
  readonly reads: number
} {
  return {
    writes: operations.filter((one) => succeeded(one, "produce")).length,
    reads: operations.filter((one) => listReadPartitions(one).length > 0).length,
  }
}

/**
 * For each property, the number of responses that could have violated it. The second argument is the configuration in
 * the history's header. `gaps` is set there if the first phase has already found gaps in the offsets.
 */
export function countChecks(
  operations: readonly RecordedKafkaOperation[],
  { uncleanElection, gaps }: Readonly<Record<string, unknown>>,
): Readonly<Record<CheckedProperty, number>> {
  const ok = (...fs: readonly string[]) => operations.filter((one) => succeeded(one, ...fs))
  const reads = operations.filter((one) => listReadPartitions(one).length > 0)
  const polls = reads.filter(({ request }) => request.f === "poll")
  const acknowledged = ok("produce").filter(({ request }) => request.acks === "all")
  const finals = ok("fetch").filter(({ request }) => request.final)
  const readToEnd = new Set(finals.map(({ request }) => request.partition))
  const commits = ok("commit").map(listWrites)
  const transactional = new Set(
    ok("commit", "abort")
      .flatMap(listWrites)
      .map(({ request }) => request.partition),
  )
  // Whether a read with `read_committed` shows records of a partition to which a transaction has written.
  const isolated = (one: RecordedKafkaOperation): boolean =>
    one.request.isolation === "read_committed" &&
    listReadPartitions(one).some((partition) => transactional.has(partition))
  const offsets = ok("committed").filter(({ answer }) => (answer.offset ?? -1) >= 0)
  // With unclean elections, any record may be lost. The checker then keeps no log to compare responses with, so these count as 0.
  const countIfDurable = (answers: readonly unknown[]): number => (uncleanElection === true ? 0 : answers.length)
  return {
    "acknowledged-records-survive": countIfDurable(
      acknowledged.filter(({ request }) => readToEnd.has(request.partition)),
    ),
    "consumers-read-what-stays": countIfDurable(reads),
    "consumers-read-what-was-sent": reads.length,
    "records-appear-once": countIfDurable(reads),
    "records-keep-their-order": countIfDurable(acknowledged),
    "sequences-are-in-order": countIfDurable(acknowledged.filter(({ request }) => request.producer !== undefined)),
    "logs-have-no-gaps":
      gaps === true
        ? 0
        : countIfDurable(
            reads.filter((one) => listReadPartitions(one).some((partition) => !transactional.has(partition))),
          ),
    "one-leader-per-epoch": countIfDurable(reads.filter(hasEpoch)),
    "only-committed-is-visible": reads.filter(isolated).length,
    "one-outcome": countIfDurable(
      commits.filter((writes) => writes.length > 1 && readToEnd.has(writes[0]?.request.partition)),
    ),
    "transactions-end": countIfDurable(finals.filter(isolated)),
    "successors-fence": countLateCommits(operations),
    "polls-go-forward": polls.length,
    "polls-skip-nothing": countIfDurable(polls),
    "committed-offsets-were-sent": offsets.length,
    "acknowledged-offsets-survive": countIfDurable(offsets.filter(({ request }) => request.final)),
    "processed-once": countIfDurable(
      commits.filter((writes) => writes.some(({ request }) => request.input !== undefined)),
    ),
  }
}

const hasEpoch = ({ answer }: RecordedKafkaOperation): boolean =>
  (answer.records ?? Object.values(answer.polled ?? {}).flat()).some(([, , epoch]) => epoch >= 0)

/** The commits that a producer sent after its successor was initialised. */
function countLateCommits(operations: readonly RecordedKafkaOperation[]): number {
  const ids = new Map<unknown, string | undefined>()
  const latest = new Map<string | undefined, unknown>()
  let count = 0
  for (const one of operations) {
    const { f, process, transactionalId } = one.request
    if (succeeded(one, "init-producer")) {
      ids.set(process, transactionalId)
      latest.set(transactionalId, process)
    } else if (f === "commit" && latest.get(ids.get(process)) !== process) count += 1
  }
  return count
}
