// What a transactional producer, or a consumer with read_committed, has seen of its event.

import type { EnabledStep } from "../../engine/index.ts"
import { replicaName } from "../../model/broker/index.ts"
import { producerCall } from "../../model/transactions/transactions.ts"
import { hasTransactionEvents, type TransactionalCluster } from "../events/kafka-transactions-state.ts"
import type { DrivenState, WantedChoice } from "../language/vocabulary.ts"
import type { AppliedEvent } from "../run/apply-event.ts"
import type { EventOutcome } from "./client-view.ts"

type View = Pick<EventOutcome, "outcome" | "error" | "records">

interface Transition {
  readonly step: EnabledStep<DrivenState>
  readonly after: TransactionalCluster
}

/** The last of these steps in an event is the call whose result counts. */
const ending = ["CommitTransaction", "AbortTransaction", "PollInputAndAbort"]
const writing = ["BeginTransaction", "SendRecord", "PollInput", "RefuseRecord", "GiveUpRecord"]
const calls = [...ending, ...writing, "StartProducer", "ReadPartition"]

/** The errors that a client raises on its own. */
const clientErrors: Readonly<Record<string, string>> = {
  RefuseRecord: "MESSAGE_TOO_LARGE",
  GiveUpRecord: "REQUEST_TIMED_OUT",
  CrashProducer: "REQUEST_TIMED_OUT",
}

/**
 * Undefined for any other event. `events` are this one and the rest of its list, during which a response can still
 * arrive. `obstacle` is the error of a call that gets no response, if a note names one.
 */
export function viewTransactionEvent(events: readonly AppliedEvent[], obstacle: string | null): View | undefined {
  const [own] = events
  const at = own?.steps.findLastIndex(({ action }) => calls.includes(action)) ?? -1
  if (own === undefined || at < 0 || !hasTransactionEvents(own.after.setup.config)) return undefined
  const transitions = events
    .flatMap(({ steps, states }) =>
      steps.map((step, index) => ({ step, after: states[index] as TransactionalCluster })),
    )
    .slice(at)
  const [{ step, after }] = transitions as [Transition]
  const choice = step.choice as WantedChoice
  if (step.action === "ReadPartition") return viewRead(transitions, String(choice.partition), Number(choice.broker))
  const producer = Number(choice.producer ?? choice.member)
  const number = Object.keys(after.history.begun).findLast(
    (one) => after.history.begun[Number(one)]?.producer === producer,
  )
  // An application without transactions only polls.
  if (step.action === "PollInput" && !after.producers[producer]?.transaction) return undefined
  const ended = transitions
    .map((one) => findResponse(step.action, producer, Number(number), one))
    .find((one) => one !== undefined)
  const error = ended === undefined ? (obstacle ?? "REQUEST_TIMED_OUT") : ended
  const records = step.action === "StartProducer" ? [] : [-Number(number)]
  return { outcome: error === null ? "acknowledged" : "failed", error, records }
}

/** Null if the call has succeeded with this step, its error if it has failed, and undefined while it goes on. */
function findResponse(
  action: string,
  producer: number,
  transaction: number,
  { step, after }: Transition,
): string | null | undefined {
  const own = after.producers[producer]
  const { called, hasSucceeded } = after.history.begun[transaction] ?? {}
  const error = clientErrors[step.action] ?? after.history.producerErrors[producer] ?? "REQUEST_TIMED_OUT"
  if (action in clientErrors || own?.status === "failed" || own?.status === "crashed") return error
  if (action === "StartProducer") return own?.status === "ready" ? null : undefined
  const isAcknowledged =
    step.action === "AcknowledgeAppend" && (step.choice as WantedChoice).call === producerCall(producer)
  if (writing.includes(action) && isAcknowledged && own?.transaction?.writes.length === 0) return null
  // The application aborts on its own after an error.
  const wantsAbort = action === "AbortTransaction" || action === "PollInputAndAbort"
  if (called === "abort" && !wantsAbort) return error
  return hasSucceeded ? null : undefined
}

/** The history has only the records of transactions, so the others come from the leader's log. */
function viewRead(transitions: readonly Transition[], partition: string, broker: number): View {
  const { after } = transitions.find((one) => one.after.slowReads[partition] === undefined) ?? {}
  const fetched = after?.history.fetched[partition]
  if (after === undefined || fetched === undefined)
    return { outcome: "failed", error: "REQUEST_TIMED_OUT", records: [] }
  const log = after.replicas[replicaName(broker, partition)]?.log.slice(0, fetched.end) ?? []
  const records = log.flatMap((entry, offset) =>
    entry && (entry.content === undefined || fetched.records.some((one) => one.offset === offset)) ? entry.value : [],
  )
  return { outcome: "done", error: null, records }
}
