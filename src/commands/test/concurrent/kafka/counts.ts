import type { PropertyName } from "../../../../oracle/history/kafka/properties.ts"
import { type Line, type Operation, succeeded } from "../operations.ts"

/** No client of this phase joins a group. */
export type Judged = Exclude<PropertyName, "one-owner-per-generation" | "consumers-reach-the-end">

type Records = readonly (readonly [offset: number, value: string, epoch: number])[]

/** The fields of a recorded line that are read back. */
export interface KafkaLine extends Line {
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

export type KafkaOperation = Operation<KafkaLine>

/** The operations of a process between its last `begin` and this one. */
export function transactionOf(operation: KafkaOperation): readonly KafkaOperation[] {
  const steps: KafkaOperation[] = []
  for (let one = operation.previous; one !== undefined && one.request.f !== "begin"; one = one.previous) steps.push(one)
  return steps.reverse()
}

export const writesOf = (end: KafkaOperation): readonly KafkaOperation[] =>
  transactionOf(end).filter((one) => succeeded(one, "produce"))

/** The partitions of which a response shows records. */
export function shownBy({ request, answer }: KafkaOperation): readonly string[] {
  return answer.records?.length ? [request.partition ?? ""] : Object.keys(answer.polled ?? {})
}

export function progressOf(operations: readonly KafkaOperation[]): { readonly writes: number; readonly reads: number } {
  return {
    writes: operations.filter((one) => succeeded(one, "produce")).length,
    reads: operations.filter((one) => shownBy(one).length > 0).length,
  }
}

/** For each property, the number of responses that could have violated it. */
export function countsOf(
  operations: readonly KafkaOperation[],
  { uncleanElection, gaps }: Readonly<Record<string, unknown>>,
): Readonly<Record<Judged, number>> {
  const ok = (...fs: readonly string[]) => operations.filter((one) => succeeded(one, ...fs))
  const reads = operations.filter((one) => shownBy(one).length > 0)
  const polls = reads.filter(({ request }) => request.f === "poll")
  const acknowledged = ok("produce").filter(({ request }) => request.acks === "all")
  const finals = ok("fetch").filter(({ request }) => request.final)
  const readToEnd = new Set(finals.map(({ request }) => request.partition))
  const commits = ok("commit").map(writesOf)
  const transactional = new Set(
    ok("commit", "abort")
      .flatMap(writesOf)
      .map(({ request }) => request.partition),
  )
  const isolated = (one: KafkaOperation): boolean =>
    one.request.isolation === "read_committed" && shownBy(one).some((partition) => transactional.has(partition))
  const offsets = ok("committed").filter(({ answer }) => (answer.offset ?? -1) >= 0)
  // With unclean elections, the checker keeps no log that answers must agree with.
  const firm = (answers: readonly unknown[]): number => (uncleanElection === true ? 0 : answers.length)
  return {
    "acknowledged-records-survive": firm(acknowledged.filter(({ request }) => readToEnd.has(request.partition))),
    "consumers-read-what-stays": firm(reads),
    "consumers-read-what-was-sent": reads.length,
    "records-appear-once": firm(reads),
    "records-keep-their-order": firm(acknowledged),
    "sequences-are-in-order": firm(acknowledged.filter(({ request }) => request.producer !== undefined)),
    "logs-have-no-gaps":
      gaps === true ? 0 : firm(reads.filter((one) => shownBy(one).some((partition) => !transactional.has(partition)))),
    "one-leader-per-epoch": firm(reads.filter(hasEpoch)),
    "only-committed-is-visible": reads.filter(isolated).length,
    "one-outcome": firm(commits.filter((writes) => writes.length > 1 && readToEnd.has(writes[0]?.request.partition))),
    "transactions-end": firm(finals.filter(isolated)),
    "successors-fence": lateCommitsIn(operations),
    "polls-go-forward": polls.length,
    "polls-skip-nothing": firm(polls),
    "committed-offsets-were-sent": offsets.length,
    "acknowledged-offsets-survive": firm(offsets.filter(({ request }) => request.final)),
    "processed-once": firm(commits.filter((writes) => writes.some(({ request }) => request.input !== undefined))),
  }
}

const hasEpoch = ({ answer }: KafkaOperation): boolean =>
  (answer.records ?? Object.values(answer.polled ?? {}).flat()).some(([, , epoch]) => epoch >= 0)

/** The commits that a producer sent after its successor was initialised. */
function lateCommitsIn(operations: readonly KafkaOperation[]): number {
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
