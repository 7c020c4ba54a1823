import { sameData } from "../../src/engine/data.ts"
import { heal } from "../../src/engine/healing.ts"
import { applyStep, initialState, type Model, type Step } from "../../src/engine/index.ts"
import type { FinerStep } from "../../src/engine/story.ts"
import type { PartitionName } from "../../src/model/broker/ids.ts"
import { selectWhere } from "../../src/model/timeline-parts.ts"
import { callOf } from "../../src/model/transactions/calls.ts"
import { offsetsLog } from "../../src/model/transactions/entries.ts"
import type { FetchedTxnRecords } from "../../src/model/transactions/history.ts"
import { committedOffset } from "../../src/model/transactions/offsets/offsets-log.ts"
import { fetchEnd, visibleWrites } from "../../src/model/transactions/partition/stable-offset.ts"
import type { ProducerNumber } from "../../src/model/transactions/requests.ts"
import type { TransactionalState } from "../../src/model/transactions/state.ts"
import { idOf, producerCall, type TransactionSetup } from "../../src/model/transactions/transactions.ts"
import { upTo } from "../../src/model/up-to.ts"
import { latestLog } from "./leaders.ts"
import { isAvailable } from "./outages.ts"

type Event = Readonly<Record<string, unknown>>

/** Ends the healing of a cluster that never settles. Its history then has no final reads. */
const healingStepsMax = 3_000

/** The group of the application, and the partition that it reads. */
const input = { group: "group", partition: "input-0" }

/**
 * What transactional producers and their consumers see of a run, as a history that `judgeHistory` reads. At the end everything heals,
 * and each partition is read with both isolation levels. So the model is checked by the same properties as a real cluster.
 */
export function buildTransactionHistory<S extends TransactionalState>(
  transactions: TransactionSetup,
  model: Model<S>,
  steps: readonly Step[],
): readonly Event[] {
  let state = initialState(model)
  const events = [...firstEvents(transactions, state)]
  const take = (step: Step): void => {
    const after = applyStep(model, state, step)
    if (after === undefined) return
    const within = model.story?.within?.(state, step) ?? []
    for (const finer of within.length > 0 ? within : [{ ...step, after }]) {
      events.push(...listStepEvents(transactions, state, finer))
      state = finer.after
    }
    state = after
  }
  for (const step of steps) take(step)
  const { steps: healing, settled } = heal(model, state, healingStepsMax)
  for (const step of healing) take(step)
  const canRead = settled && transactions.partitions.every((partition) => isAvailable(transactions, state, partition))
  return canRead ? [...events, ...createFinalReads(transactions, state)] : events
}

const createCompletedCall = (request: Event, response: Event = {}): readonly Event[] => [
  { ...request, type: "invoke" },
  { process: request.process, f: request.f, type: "ok", ...response },
]

const initRequest = (transactions: TransactionSetup, producer: ProducerNumber): Event => ({
  process: producer,
  f: "init-producer",
  transactionalId: idOf(transactions, producer),
})

/** The header, the inputs of the application, and the producers that are ready from the start. */
function firstEvents(transactions: TransactionSetup, { history }: TransactionalState): readonly Event[] {
  const { rules, producers, members } = transactions
  const { partition } = input
  return [
    { format: "quorate-history/1", system: "kafka", config: { reset: rules.offsetReset } },
    ...upTo(members.length > 0 ? rules.inputs : 0).flatMap((number) =>
      createCompletedCall(
        { process: "source", f: "produce", partition, value: `input ${number}` },
        { offset: number - 1 },
      ),
    ),
    ...producers
      .filter((one) => history.identities[one])
      .flatMap((one) => createCompletedCall(initRequest(transactions, one))),
  ]
}

function listStepEvents(
  transactions: TransactionSetup,
  before: TransactionalState,
  step: FinerStep<TransactionalState>,
): readonly Event[] {
  const { after } = step
  return [
    ...transactions.producers.flatMap((producer) => {
      const was = findPendingWrite(before, producer)
      const is = findPendingWrite(after, producer)
      // An offset commit has no sequence number, so each copy counts as a request of its own.
      const isRepeated = was?.f === "commit-offsets" && isStepOf(producer, "RepeatRequest", step)
      const hasChanged = isRepeated || !sameData(was, is)
      return [
        ...(was && hasChanged ? [createWriteResponse(before, producer, was, step)] : []),
        ...initEvents(transactions, producer, before, after),
        ...transactionEvents(producer, before, after),
        ...(is && hasChanged ? [{ ...is, type: "invoke" }] : []),
      ]
    }),
    ...Object.entries(after.history.fetched)
      .filter(([partition, fetched]) => !sameData(fetched, before.history.fetched[partition]))
      .flatMap(([partition, { records }]) =>
        read(partition, { isolation: transactions.rules.isolationLevel }, records.map(toHistoryRecord)),
      ),
  ]
}

function initEvents(
  transactions: TransactionSetup,
  producer: ProducerNumber,
  before: TransactionalState,
  after: TransactionalState,
): readonly Event[] {
  if (before.history.identities[producer]) return []
  const request = initRequest(transactions, producer)
  if (after.history.identities[producer]) return [{ ...request, type: "ok" }]
  const starts = before.producers[producer]?.status === "absent" && after.producers[producer]?.status !== "absent"
  return starts ? [{ ...request, type: "invoke" }] : []
}

/** The calls of begin, commit and abort. An error does not tell what has become of a transaction. */
function transactionEvents(
  producer: ProducerNumber,
  before: TransactionalState,
  after: TransactionalState,
): readonly Event[] {
  return Object.entries(after.history.begun).flatMap(([number, is]) => {
    if (is.producer !== producer) return []
    const was = before.history.begun[Number(number)]
    const called = was?.called ?? null
    const hadSucceeded = was?.hasSucceeded ?? false
    const fails = after.producers[producer]?.status === "failed" && before.producers[producer]?.transaction
    const error = after.history.producerErrors[producer]
    return selectWhere(
      [was === undefined, { f: "begin", type: "ok" }],
      [called !== null && called !== is.called, { f: called, type: "fail", error }],
      [called !== is.called, { f: is.called, type: "invoke" }],
      [!hadSucceeded && is.hasSucceeded, { f: is.called, type: "ok" }],
      [!!fails && is.called !== null && !is.hasSucceeded, { f: is.called, type: "fail", error }],
    ).map((event) => ({ process: producer, ...event }))
  })
}

const formatValue = ({ transaction, value }: Omit<FetchedTxnRecords["records"][number], "offset">): string =>
  `t${transaction}.${value}`

/** The record or the offset for whose response an application waits. It waits for a record from before its partition is added. */
function findPendingWrite(state: TransactionalState, process: ProducerNumber): Event | null {
  const commit = callOf(state, producerCall(process), "OffsetCommit")?.request.committed
  if (commit) return { process, f: "commit-offsets", ...input, offset: commit.offset }
  const { number: transaction = 0, writes = [] } = state.producers[process]?.transaction ?? {}
  if (writes[0] === undefined) return null
  const { partition, payload } = writes[0]
  if (payload.kind === "offset") return { process, f: "send-offsets", ...input, offset: payload.offset }
  const source = payload.input !== undefined && { input: { partition: input.partition, offset: payload.input } }
  return { process, f: "produce", partition, value: formatValue({ ...payload, transaction }), ...source }
}

const isStepOf = (producer: ProducerNumber, name: string, { action, choice }: Step): boolean =>
  action === name && (choice as { readonly call: string }).call === producerCall(producer)

/** A write that is not acknowledged may be in the log all the same, since another copy of its request may have arrived. */
function createWriteResponse(before: TransactionalState, process: ProducerNumber, { f }: Event, step: Step): Event {
  const place = before.calls[producerCall(process)]?.atLeader
  const isAcknowledged = isStepOf(process, "AcknowledgeAppend", step) && place?.stage === "appended"
  return isAcknowledged
    ? { process, f, type: "ok", ...(f === "produce" && { offset: place.offset }) }
    : { process, f, type: "info" }
}

type HistoryRecord = readonly [offset: number, value: string]

const toHistoryRecord = (record: FetchedTxnRecords["records"][number]): HistoryRecord => [
  record.offset,
  formatValue(record),
]

const read = (partition: PartitionName, how: Event, records: readonly HistoryRecord[]): readonly Event[] =>
  createCompletedCall({ process: "reader", f: "fetch", partition, offset: 0, ...how }, { records })

/** Appends a non-transactional record first. That distinguishes an aborted transaction from a hanging one, which would hide the record. */
function readWholePartition(
  transactions: TransactionSetup,
  state: TransactionalState,
  partition: PartitionName,
): readonly Event[] {
  const log = latestLog(transactions, state, partition)
  if (log === null || log.highWatermark < log.entries.length) return []
  const last = [log.highWatermark, "last"] as const
  return [
    ...createCompletedCall({ process: "reader", f: "produce", partition, value: last[1] }, { offset: last[0] }),
    ...(["read_uncommitted", "read_committed"] as const).flatMap((isolation) => {
      const rules = { ...transactions.rules, isolationLevel: isolation }
      const records = visibleWrites(rules, log).map(({ offset, written }) => toHistoryRecord({ ...written, offset }))
      const all = fetchEnd(rules, log) === log.highWatermark ? [...records, last] : records
      return read(partition, { isolation, final: true }, all)
    }),
  ]
}

function createFinalReads(transactions: TransactionSetup, state: TransactionalState): readonly Event[] {
  const reads = transactions.dataPartitions.flatMap((partition) => readWholePartition(transactions, state, partition))
  const offsets = transactions.members.length > 0 ? latestLog(transactions, state, offsetsLog) : null
  if (offsets === null) return reads
  const offset = committedOffset(offsets.entries)?.offset ?? -1
  return [...reads, ...createCompletedCall({ process: "reader", f: "committed", ...input, final: true }, { offset })]
}
