/**
 * A simplified consumer group with one input partition, for transactions that commit offsets. Each producer has a
 * consumer with the same number. A whole rebalance is one record in the offsets log, which names the partition's owner
 * and the generation. The members learn of it later, when they poll.
 */
import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import type { BrokerId } from "../../broker/ids.ts"
import { type InputAssignment, offsetsLog } from "../entries.ts"
import { findAssignment } from "../offsets/offsets-log.ts"
import { noteCoordinator } from "../offsets/responses.ts"
import type { ProducerNumber } from "../requests.ts"
import type { TransactionalState, TransactionalView } from "../state.ts"
import { producerCall, type TransactionSetup } from "../transactions.ts"
import { unassigned } from "./state.ts"

/** A member, and the broker that it treats as the group coordinator. */
export interface MemberAndCoordinator {
  readonly member: ProducerNumber
  readonly broker: BrokerId
}

export const contacts = ({ members, logs }: TransactionSetup): readonly MemberAndCoordinator[] =>
  members.flatMap((member) => logs.brokers.map((broker) => ({ member, broker })))

/** An instance subscribes once its producer is initialised. It leaves the group when its producer fails. */
export const isSubscribed = (state: TransactionalView, member: ProducerNumber): boolean =>
  (state.producers[member]?.identity ?? null) !== null

/** Whether the application is done with all that its consumer has returned, and polls again. */
export const polls = (state: TransactionalView, member: ProducerNumber): boolean =>
  state.members[member]?.input === null && state.producers[member]?.status === "ready"

/** Whether it polls, and waits for no response. */
export const isIdle = (state: TransactionalView, member: ProducerNumber): boolean =>
  polls(state, member) && !state.calls[producerCall(member)]

/** A whole rebalance is one record of the group coordinator. Each member learns of it later, in a poll. */
export function membershipActions(transactions: TransactionSetup): readonly Action<TransactionalState>[] {
  const { logs } = transactions
  const choices = contacts(transactions)
  const writable = (state: TransactionalView, broker: BrokerId): InputAssignment | null => {
    const log = logs.leader(state, broker, offsetsLog)
    return log && logs.takesWrites(state, broker, offsetsLog) ? findAssignment(current(log.entries)) : null
  }
  const assign = (draft: Draft<TransactionalState>, { member, broker }: MemberAndCoordinator): void => {
    const generation = (writable(draft, broker)?.generation ?? 0) + 1
    logs.append(draft, broker, offsetsLog, [{ kind: "assignment", generation, owner: member }])
  }
  /** The assignment that a coordinator can hand out. Null while a newer one is not committed. */
  const announced = (state: TransactionalView, broker: BrokerId): InputAssignment | null => {
    const log = current(logs.leader(state, broker, offsetsLog))
    if (log === null) return null
    const committed = findAssignment(log.entries.slice(0, log.highWatermark))
    return committed.generation === findAssignment(log.entries).generation ? committed : null
  }
  return [
    // The owner may only be slow, and reads on.
    action<TransactionalState, MemberAndCoordinator>("MoveInputPartition", {
      kind: "fault",
      spends: "rebalances",
      cites: ["offsets.membership"],
      choices,
      guard: (state, { member, broker }) =>
        isSubscribed(state, member) && (writable(state, broker)?.owner ?? member) !== member,
      effect: assign,
    }),
    // Once the owner has left, nobody would read the input, so this rebalance needs no budget.
    action<TransactionalState, MemberAndCoordinator>("ReplaceOwner", {
      kind: "healing",
      cites: ["offsets.membership"],
      choices,
      guard(state, { member, broker }) {
        const present = isSubscribed(state, member) ? writable(state, broker) : null
        return present !== null && hasLeft(state, present)
      },
      effect: assign,
    }),
    action<TransactionalState, MemberAndCoordinator>("LearnAssignment", {
      kind: "protocol",
      cites: ["offsets.membership", "offsets.lost-partition"],
      choices,
      guard(state, { member, broker }) {
        const own = state.members[member]
        const assignment = own && isIdle(state, member) ? announced(state, broker) : null
        return (
          !!own &&
          assignment !== null &&
          assignment.generation > own.generation &&
          (own.isOwner || assignment.owner === member)
        )
      },
      effect(draft, { member, broker }) {
        const assignment = announced(draft, broker)
        if (assignment === null) return
        Object.assign(draft.members[member] ?? {}, unassigned(assignment.generation), {
          isOwner: assignment.owner === member,
        })
        noteCoordinator(transactions, draft, member, logs.leader(draft, broker, offsetsLog)?.leaderEpoch ?? 0)
      },
    }),
  ]
}

/** Whether the owner has ended, or has given up the partition and joins again. */
function hasLeft(state: TransactionalView, { owner, generation }: InputAssignment): boolean {
  const { status } = state.producers[owner] ?? {}
  const own = state.members[owner]
  return status === "failed" || status === "crashed" || (own?.generation === generation && !own.isOwner)
}
