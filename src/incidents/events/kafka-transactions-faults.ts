// The faults of transactions: timeouts at the coordinator, records that fail, and requests that arrive late.
//
// A duplicate or an abandoned record is harmless if it arrives at once. So it stays in the network until `deliver`,
// `heal` or the end of the incident.

import { noBroker } from "../../model/broker/index.ts"
import { transactionLog } from "../../model/transactions/entries.ts"
import { isLateCall, producerCall } from "../../model/transactions/transactions.ts"
import { findNamedSteps, type NamedSteps } from "../language/named-steps.ts"
import { ImpossibleEvent, type WantedChoice } from "../language/vocabulary.ts"
import type { KafkaDraft, KafkaWord } from "./kafka-arguments.ts"
import { beginTransaction, offerFields, sendRecord, takeOrExplain } from "./kafka-transactions.ts"
import {
  explainOutage,
  findActingLeader,
  findLastWriter,
  findNewestProducer,
  listProducers,
  requireProcess,
  resolveDataPartition,
  resolveProducer,
  resolveTransactionalId,
  splitProducer,
  stateOf,
  type TransactionalCluster,
} from "./kafka-transactions-state.ts"
import { awaitResponse } from "./kafka-transactions-timing.ts"
import { listPossibleChoices } from "./step-word.ts"

const listLateCalls = (draft: KafkaDraft): readonly string[] =>
  Object.entries(stateOf(draft).calls).flatMap(([name, call]) => (call && isLateCall(name) ? name : []))

/** Takes a step that leaves a late request behind, and holds that request back. */
function leaveLateRequest(draft: KafkaDraft, action: string, choice: WantedChoice, reason: string): void {
  const before = listLateCalls(draft)
  const isFull = Object.entries(stateOf(draft).calls).every(([name, call]) => call || !isLateCall(name))
  const why = isFull ? `${before.length} late requests are in flight already, which is the limit` : reason
  takeOrExplain(draft, action, choice, () => new ImpossibleEvent(why))
  const added = listLateCalls(draft).filter((name) => !before.includes(name))
  const stepsOf = (value: string): NamedSteps =>
    findNamedSteps(draft.model, draft.vocabulary.timeouts, { action: null, field: "call", value })
  draft.delayed = [...draft.delayed, ...added.map(stepsOf)]
}

/**
 * An event about one transactional id at its coordinator. `explain` gets the state of that id, if the coordinator knows
 * it.
 */
function coordinatorWord(
  name: string,
  { about, actions, spends }: Pick<KafkaWord, "about" | "actions" | "spends">,
  explain: (id: string, status: string) => string,
): KafkaWord {
  function apply(draft: KafkaDraft, word?: string): void {
    const id = resolveTransactionalId(draft, word)
    const state = stateOf(draft)
    const broker = findActingLeader(state, transactionLog)
    // A deposed coordinator counts only while it has no successor.
    if (actions.some((action) => draft.tryStep(action, broker === undefined ? { id } : { broker, id }))) return
    const coordinator = state.coordinators[broker ?? noBroker]
    const known = coordinator?.ids[id]
    const reason = draft.whyNoBudget(actions.at(-1) ?? "") ?? explainOutage(state, transactionLog)
    if (reason !== undefined) throw new ImpossibleEvent(reason)
    if (!coordinator) throw new ImpossibleEvent("the coordinator has not loaded its log (COORDINATOR_LOAD_IN_PROGRESS)")
    if (!known) throw new ImpossibleEvent(`the coordinator does not know ${id} (TRANSACTIONAL_ID_NOT_FOUND)`)
    if (known.pending || known.isStuck)
      throw new ImpossibleEvent(`the coordinator is changing the state of ${id} (CONCURRENT_TRANSACTIONS)`)
    throw new ImpossibleEvent(explain(id, known.state.status))
  }
  return { usage: `${name} [ID]`, about, actions, spends, apply, offer: offerFields(actions, "id") }
}

/**
 * An event in which a record fails. It is the one in flight, or else a new one, if necessary in a new transaction.
 * `fail` takes the step `action` that makes it fail.
 */
function failedRecordWord(
  name: string,
  action: string,
  about: string,
  fail: (draft: KafkaDraft, producer: number) => void,
): KafkaWord {
  const senders = ["SendRecord", "BeginTransaction"]
  return {
    usage: `${name} [PRODUCER] [PARTITION]`,
    about,
    actions: [action, ...senders],
    spends: ["failedSends", "records", "transactionsBegun"],
    apply(draft, ...words) {
      const [word, where] = splitProducer(words)
      const { producers } = stateOf(draft)
      const isWriting = Object.values(producers).some(({ transaction }) => transaction !== null)
      const producer = resolveProducer(draft, word, isWriting ? findLastWriter : findNewestProducer)
      const partition = resolveDataPartition(draft, where)
      const { transaction } = producers[producer] ?? {}
      if (!transaction) beginTransaction(draft, producer, [partition])
      else if (transaction.writes.length === 0) sendRecord(draft, producer, partition)
      fail(draft, producer)
      awaitResponse(draft, producer)
    },
    offer(model, state) {
      const { producers } = state as Partial<TransactionalCluster>
      const forNew = listPossibleChoices(model, state, senders)
        .filter(({ producer }) => !producers?.[Number(producer)]?.transaction?.writes.length)
        .map(({ producer, partition, partitions }) => `${producer} ${partition ?? (partitions as string[])[0]}`)
      return [...offerFields([action], "producer")(model, state), ...new Set(forNew)]
    },
  }
}

function giveUpRecord(draft: KafkaDraft, producer: number): void {
  // With KIP-98 the record leaves only after the coordinator has added its partition.
  const isAdding = (): boolean => stateOf(draft).calls[producerCall(producer)]?.request.kind === "AddPartitionsToTxn"
  const waits = ({ choice }: { readonly choice: unknown }): boolean =>
    !isAdding() && (choice as WantedChoice).call === producerCall(producer)
  if (isAdding()) draft.waitUntil(() => !isAdding(), waits)
  leaveLateRequest(draft, "GiveUpRecord", { producer }, `producer ${producer} has no record in flight`)
}

/** The marker calls that are on their way, with the partition of each. */
const listMarkers = (state: object): readonly { readonly call: string; readonly partition: string }[] =>
  Object.entries((state as Partial<TransactionalCluster>).calls ?? {}).flatMap(([call, one]) =>
    one?.request.kind === "WriteTxnMarkers" && one.atLeader === null && !isLateCall(call)
      ? { call, partition: one.request.partition }
      : [],
  )

/** The `offer` of an event whose step names the call of a producer. */
export const offerCallers = (action: string): NonNullable<KafkaWord["offer"]> => {
  const offer = offerFields([action], "call")
  return (model, state) => offer(model, state).map((call) => call.replace("producer", ""))
}

export const transactionFaultWords: readonly KafkaWord[] = [
  coordinatorWord(
    "expire-transaction",
    {
      about: "abort the open transaction of a transactional id, as after transaction.timeout.ms",
      // The first is possible only if the producer is gone, and then the timeout is no fault.
      actions: ["AbortAbandonedTransaction", "TimeOutTransaction"],
      spends: ["transactionTimeouts"],
    },
    (id, status) =>
      status === "Ongoing"
        ? `the coordinator cannot raise the epoch of ${id}`
        : `${id} has no open transaction: its state is ${status}`,
  ),
  coordinatorWord(
    "expire-transactional-id",
    {
      about: "delete an idle transactional id, as after transactional.id.expiration.ms",
      actions: ["ExpireTransactionalId"],
      spends: ["idExpiries"],
    },
    (id, status) => `an id does not expire during a transaction, and the state of ${id} is ${status}`,
  ),
  coordinatorWord(
    "time-out-state-write",
    {
      about: "let the coordinator give up on a write to `__transaction_state`; only while that write is not replicated",
      actions: ["TimeOutStateWrite"],
      spends: ["stateWriteTimeouts"],
    },
    (id) => `the coordinator waits for no write of ${id}`,
  ),
  failedRecordWord(
    "refuse-record",
    "RefuseRecord",
    "send a record that the producer itself rejects, as if it were too large; the application aborts",
    (draft, producer) =>
      takeOrExplain(
        draft,
        "RefuseRecord",
        { producer },
        () => new ImpossibleEvent(`producer ${producer} waits for the response to an earlier write`),
      ),
  ),
  failedRecordWord(
    "give-up-record",
    "GiveUpRecord",
    "send a record that is delayed beyond delivery.timeout.ms, and arrives at `deliver`; the application aborts",
    giveUpRecord,
  ),
  {
    usage: "repeat-request [PRODUCER]",
    about:
      "send the producer's request again, and delay the duplicate until `deliver`; only while that request is in flight",
    actions: ["RepeatRequest"],
    spends: ["lateRequests"],
    apply(draft, word) {
      const { calls } = stateOf(draft)
      const waiting = listProducers(stateOf(draft)).findLast((one) => calls[producerCall(one)])
      const producer = resolveProducer(draft, word, () => waiting ?? findLastWriter(draft))
      requireProcess(stateOf(draft), producer)
      const choice = { call: producerCall(producer) }
      leaveLateRequest(draft, "RepeatRequest", choice, `producer ${producer} has no request in flight`)
    },
    offer: offerCallers("RepeatRequest"),
  },
  {
    usage: "repeat-marker [PARTITION]",
    about:
      "send a commit or abort marker again, and delay the duplicate until `deliver`; only while that marker is in flight",
    actions: ["RepeatMarker"],
    spends: ["lateMarkers"],
    apply(draft, word) {
      const partition = word === undefined ? undefined : resolveDataPartition(draft, word)
      const marker = listMarkers(stateOf(draft)).find((one) => (partition ?? one.partition) === one.partition)
      const reason = `no marker${partition === undefined ? "" : ` for ${partition}`} is in flight`
      leaveLateRequest(draft, "RepeatMarker", { call: marker?.call ?? "" }, reason)
    },
    offer: (_, state) => listMarkers(state).map(({ partition }) => (partition.startsWith("__") ? "" : partition)),
  },
]
