import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import type { PartitionName } from "../../broker/ids.ts"
import { callOf, isInFlight } from "../calls.ts"
import { isInteractive } from "../config.ts"
import { hasRoomForLate, keepAsLateRequest } from "../late-requests.ts"
import type { ProducerNumber } from "../requests.ts"
import type { TransactionalState, TransactionalView, TxnProducer } from "../state.ts"
import { predecessorOf, producerCall, type TransactionSetup } from "../transactions.ts"
import { giveUpRecord, inactiveProducer, refuseRecord } from "./errors.ts"
import { begin, initialise, type PlannedEnd } from "./next-request.ts"
import { includePartition } from "./responses.ts"

interface Choice {
  readonly producer: ProducerNumber
}

/** A transaction writes one record to each of `partitions`, in their order. */
interface Plan extends Choice {
  readonly partitions: readonly PartitionName[]
  readonly result: PlannedEnd
}

/** All lists of one to `most` of the partitions, the shorter ones first. */
function listSequences(partitions: readonly PartitionName[], most: number): readonly (readonly PartitionName[])[] {
  const shorter = most > 1 ? listSequences(partitions, most - 1) : []
  return [[], ...shorter].flatMap((list) => partitions.map((partition) => [...list, partition]))
}

export const isRunning = (state: TransactionalView, producer: ProducerNumber): boolean =>
  ["initialising", "ready", "inTransaction"].includes(state.producers[producer]?.status ?? "")

/** A request that is on its way dies with the producer. One that has arrived continues. */
export function crashProducer(draft: Draft<TransactionalState>, producer: ProducerNumber): void {
  draft.producers[producer] = inactiveProducer("crashed") as Draft<TxnProducer>
  if (isInFlight(draft.calls[producerCall(producer)])) draft.calls[producerCall(producer)] = null
}

/**
 * What applications and their producers do by themselves. A transaction is planned whole when it begins, and its
 * `writes` are those without an acknowledgement yet. Each producer has at most one request in flight, in
 * `calls[producerCall(producer)]`.
 */
export function producerActions(transactions: TransactionSetup): readonly Action<TransactionalState>[] {
  const each = transactions.producers.map((producer) => ({ producer }))
  const lists = listSequences(transactions.dataPartitions, transactions.rules.recordsPerTransaction)
  const ends: readonly PlannedEnd[] = isInteractive(transactions.rules)
    ? ["commit", "abort", "open"]
    : ["commit", "abort"]
  return [
    action<TransactionalState, Choice>("StartProducer", {
      kind: "workload",
      spends: "producerStarts",
      cites: ["transactions.init-producer-id"],
      choices: each.filter(({ producer }) => predecessorOf(transactions, producer) !== undefined),
      guard: (state, { producer }) =>
        state.producers[producer]?.status === "absent" &&
        state.producers[predecessorOf(transactions, producer) ?? 0]?.status !== "absent",
      effect: (draft, { producer }) => initialise(transactions, draft, producer),
    }),
    action<TransactionalState, Plan>("BeginTransaction", {
      kind: "workload",
      spends: "transactionsBegun",
      cites: ["transactions.producer", "transactions.old-epoch-error", "transactions.unknown-id-error"],
      choices: each.flatMap((one) =>
        lists.flatMap((partitions) => ends.map((result) => ({ ...one, partitions, result }))),
      ),
      guard: (state, { producer }) =>
        state.producers[producer]?.status === "ready" && !state.calls[producerCall(producer)],
      effect(draft, { producer, partitions, result }) {
        const writes = partitions.map((partition, at) => ({
          partition,
          payload: { kind: "record" as const, value: at + 1 },
        }))
        begin(transactions, draft, producer, writes, result)
      },
    }),
    action<TransactionalState, Choice>("CrashProducer", {
      kind: "fault",
      spends: "producerCrashes",
      cites: ["transactions.producer"],
      choices: each,
      guard: (state, { producer }) => isRunning(state, producer),
      effect: (draft, { producer }) => crashProducer(draft, producer),
    }),
    // The next record never leaves the client, as when it is too large.
    action<TransactionalState, Choice>("RefuseRecord", {
      kind: "fault",
      spends: "failedSends",
      cites: ["transactions.refused-record"],
      choices: each,
      guard: (state, { producer }) =>
        // `committedWith` is set if the application has already called commit, and `wasSent` if the request has left
        // before.
        state.producers[producer]?.transaction?.writes[0]?.payload.kind === "record" &&
        !state.producers[producer].transaction.committedWith &&
        isInFlight(state.calls[producerCall(producer)]) &&
        !state.calls[producerCall(producer)]?.wasSent,
      effect(draft, { producer }) {
        draft.calls[producerCall(producer)] = null
        refuseRecord(transactions, draft, producer)
      },
    }),
    // delivery.timeout.ms has passed.
    action<TransactionalState, Choice>("GiveUpRecord", {
      kind: "fault",
      spends: "failedSends",
      cites: ["transactions.failed-send"],
      choices: each,
      guard: (state, { producer }) =>
        callOf(state, producerCall(producer), "Produce")?.request.written.kind === "record" &&
        isRunning(state, producer) &&
        hasRoomForLate(transactions, state),
      effect(draft, { producer }) {
        const own = draft.producers[producer]
        const call = current(callOf(draft, producerCall(producer), "Produce"))
        if (!own || !call) return
        // The record goes on as a late request. It may still start the transaction, so the producer must send EndTxn.
        includePartition(own, call.request.partition)
        keepAsLateRequest(transactions, draft, producerCall(producer))
        draft.calls[producerCall(producer)] = null
        giveUpRecord(transactions, draft, call)
      },
    }),
  ]
}
