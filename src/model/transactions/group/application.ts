import type { Draft } from "immer"
import { type Action, action } from "../../../engine/model.ts"
import { send } from "../calls.ts"
import { isInteractive } from "../config.ts"
import { type MemberOffset, offsetsLog } from "../entries.ts"
import { begin, type PlannedEnd } from "../producer/next-request.ts"
import type { ProducerNumber } from "../requests.ts"
import type { TransactionalState, TransactionalView, TxnWrite } from "../state.ts"
import { idOf, producerCall, type TransactionSetup } from "../transactions.ts"
import { isIdle, isSubscribed, polls } from "./membership.ts"

interface Choice {
  readonly member: ProducerNumber
}

/**
 * The application reads one input with each poll, processes it, and commits the offset after it.
 *
 * Each `member` is an instance with a consumer and a producer of the same number, which share one slot for a request in
 * flight (`producerCall`). The consumer's `position` is the next input to poll, or null until it has fetched the
 * committed offset. `input` is the one that is being processed, and `hasMoved` says that an automatic commit is due.
 */
export function applicationActions(transactions: TransactionSetup): readonly Action<TransactionalState>[] {
  const { rules } = transactions
  const choices = transactions.members.map((member) => ({ member }))
  const isTransactional = rules.application === "exactly-once"
  // Only an automatic commit does not block the application.
  const isFree = rules.application === "auto-commit" ? polls : isIdle
  const hasInput = (state: TransactionalView, { member }: Choice): boolean =>
    (state.members[member]?.position ?? rules.inputs) < rules.inputs && isFree(state, member)
  // An interactive application may pause for any time, but it does its work once faults stop.
  const kind = isInteractive(rules) ? "healing" : "protocol"
  const end = isInteractive(rules) ? "open" : "commit"
  return [
    action<TransactionalState, Choice>("PollInput", {
      kind,
      cites: ["offsets.application", "offsets.in-transaction"],
      choices,
      guard: hasInput,
      effect: (draft, { member }) => poll(transactions, draft, member, end),
    }),
    action<TransactionalState, Choice>("PollInputAndAbort", {
      kind: "fault",
      spends: "applicationAborts",
      cites: ["offsets.application", "offsets.rewind"],
      choices: isTransactional ? choices : [],
      guard: hasInput,
      effect: (draft, { member }) => poll(transactions, draft, member, "abort"),
    }),
    action<TransactionalState, Choice>("ProcessInput", {
      kind,
      cites: ["offsets.application"],
      choices: isTransactional ? [] : choices,
      guard: (state, { member }) =>
        (state.members[member]?.input ?? null) !== null && state.producers[member]?.status === "ready",
      effect(draft, { member }) {
        const own = draft.members[member]
        if (!own || own.input === null) return
        const { processed } = draft.history.group
        processed[own.input] = (processed[own.input] ?? 0) + 1
        own.input = null
        if (rules.application === "commits-offsets") commit(transactions, draft, member)
      },
    }),
    action<TransactionalState, Choice>("AutoCommit", {
      kind: "protocol",
      cites: ["offsets.auto-commit"],
      choices: rules.application === "auto-commit" ? choices : [],
      guard: (state, { member }) =>
        state.members[member]?.hasMoved === true &&
        !state.calls[producerCall(member)] &&
        (polls(state, member) || (isSubscribed(state, member) && rules.autoCommit === "anyTime")),
      effect: (draft, { member }) => commit(transactions, draft, member),
    }),
  ]
}

function positionOf(state: TransactionalView, member: ProducerNumber): MemberOffset {
  const { position, generation = 0 } = state.members[member] ?? {}
  return { kind: "offset", offset: position ?? 0, member, generation }
}

/** With transactions, the application writes an output and sends its position (sendOffsetsToTransaction), and then calls `result`. */
function poll(
  transactions: TransactionSetup,
  draft: Draft<TransactionalState>,
  member: ProducerNumber,
  result: PlannedEnd,
): void {
  const { rules, dataPartitions } = transactions
  const own = draft.members[member]
  if (!own || own.position === null) return
  const input = own.position
  Object.assign(own, { input, position: input + 1, hasMoved: rules.application === "auto-commit" })
  if (rules.application !== "exactly-once") return
  const writes: readonly TxnWrite[] = [
    { partition: dataPartitions[0] ?? "", payload: { kind: "record", value: 1, input } },
    { partition: offsetsLog, payload: { ...positionOf(draft, member), value: 2 } },
  ]
  begin(transactions, draft, member, writes, result)
}

function commit(transactions: TransactionSetup, draft: Draft<TransactionalState>, member: ProducerNumber): void {
  Object.assign(draft.members[member] ?? {}, { hasMoved: false })
  send(draft, producerCall(member), {
    kind: "OffsetCommit",
    producer: member,
    id: idOf(transactions, member),
    partition: offsetsLog,
    committed: positionOf(draft, member),
  })
}
