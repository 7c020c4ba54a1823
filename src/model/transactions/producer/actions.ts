import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import type { PartitionName } from "../../broker/ids.ts"
import { callOf, isOnItsWay } from "../calls.ts"
import type { Result } from "../entries.ts"
import { hasRoomForLate, leaveBehind } from "../late-requests.ts"
import type { ProducerNumber } from "../requests.ts"
import type { Producer, Transactional, View } from "../state.ts"
import { predecessorOf, producerCall, type Transactions } from "../transactions.ts"
import { include } from "./answers.ts"
import { ended, giveUpRecord, refuseRecord } from "./errors.ts"
import { begin, initialise } from "./next-request.ts"

interface One {
  readonly producer: ProducerNumber
}

/** A transaction writes one record to each of `partitions`, in their order. */
interface Plan extends One {
  readonly partitions: readonly PartitionName[]
  readonly result: Result
}

/** All lists of one to `most` of the partitions, the shorter ones first. */
function listsOf(partitions: readonly PartitionName[], most: number): readonly (readonly PartitionName[])[] {
  const shorter = most > 1 ? listsOf(partitions, most - 1) : []
  return [[], ...shorter].flatMap((list) => partitions.map((partition) => [...list, partition]))
}

const isRunning = (state: View, producer: ProducerNumber): boolean =>
  ["initialising", "ready", "inTransaction"].includes(state.producers[producer]?.status ?? "")

/** A request that is on its way dies with the producer. One that has arrived continues. */
export function crashProducer(draft: Draft<Transactional>, producer: ProducerNumber): void {
  draft.producers[producer] = ended("crashed") as Draft<Producer>
  if (isOnItsWay(draft.calls[producerCall(producer)])) draft.calls[producerCall(producer)] = null
}

/** What applications and their producers do by themselves. */
export function producerActions(transactions: Transactions): readonly Action<Transactional>[] {
  const each = transactions.producers.map((producer) => ({ producer }))
  const lists = listsOf(transactions.dataPartitions, transactions.rules.recordsPerTransaction)
  return [
    action<Transactional, One>("StartProducer", {
      kind: "workload",
      spends: "producerStarts",
      cites: ["transactions.init-producer-id"],
      choices: each.filter(({ producer }) => predecessorOf(transactions, producer) !== undefined),
      guard: (state, { producer }) =>
        state.producers[producer]?.status === "absent" &&
        state.producers[predecessorOf(transactions, producer) ?? 0]?.status !== "absent",
      effect: (draft, { producer }) => initialise(transactions, draft, producer),
    }),
    action<Transactional, Plan>("BeginTransaction", {
      kind: "workload",
      spends: "transactionsBegun",
      cites: ["transactions.producer", "transactions.old-epoch-error", "transactions.unknown-id-error"],
      choices: each.flatMap((one) =>
        lists.flatMap((partitions) => (["commit", "abort"] as const).map((result) => ({ ...one, partitions, result }))),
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
    action<Transactional, One>("CrashProducer", {
      kind: "fault",
      spends: "producerCrashes",
      cites: ["transactions.producer"],
      choices: each,
      guard: (state, { producer }) => isRunning(state, producer),
      effect: (draft, { producer }) => crashProducer(draft, producer),
    }),
    // The next record never leaves the client, as when it is too large.
    action<Transactional, One>("RefuseRecord", {
      kind: "fault",
      spends: "failedSends",
      cites: ["transactions.refused-record"],
      choices: each,
      guard: (state, { producer }) =>
        state.producers[producer]?.transaction?.writes[0]?.payload.kind === "record" &&
        isOnItsWay(state.calls[producerCall(producer)]) &&
        !state.calls[producerCall(producer)]?.wasSent,
      effect(draft, { producer }) {
        draft.calls[producerCall(producer)] = null
        refuseRecord(transactions, draft, producer)
      },
    }),
    // delivery.timeout.ms has passed.
    action<Transactional, One>("GiveUpRecord", {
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
        include(own, call.request.partition)
        leaveBehind(transactions, draft, producerCall(producer))
        draft.calls[producerCall(producer)] = null
        giveUpRecord(transactions, draft, call)
      },
    }),
  ]
}
