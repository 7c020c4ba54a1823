import type { Draft } from "immer"
import { original } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import { upTo } from "../../up-to.ts"
import type { TxnConfig } from "./config.ts"
import { send } from "./messages.ts"
import {
  brokerIn,
  type ClientAndBroker,
  type TxnSpecBroker,
  type TxnSpecMessage,
  type TxnSpecMetadata,
  type TxnState,
} from "./state.ts"

type OfBroker = Pick<ClientAndBroker, "broker">

/**
 * Starts a change of the transaction. It takes effect when its entry is committed. Until then the change is the
 * broker's `transition`, and `txn` is still the old state. `response` is sent to the client at the commit.
 */
export function append(broker: Draft<TxnSpecBroker>, txn: TxnSpecMetadata, response: TxnSpecMessage | null): void {
  broker.log.push({ txn, response })
  broker.transition = txn
}

const completeAbort = (broker: Draft<TxnSpecBroker>): void =>
  append(broker, { ...(broker.txn as TxnSpecMetadata), state: "CompleteAbort" }, null)

/**
 * The transaction log commits its entries and changes its leader. The log's leader is the transaction coordinator.
 * `state.leader` and `state.epoch` are the result of the last election, whereas a broker's own `leader` and `epoch` are
 * what it believes, so a deposed coordinator goes on until BecomeFollower. A broker's `hwm` is the number of committed
 * entries.
 */
export function logActions({ brokers, maxElections, coordinatorEpoch }: TxnConfig): readonly Action<TxnState>[] {
  const ids = upTo(brokers)
  const choices = ids.map((broker) => ({ broker }))
  return [
    // One step replicates the next entry to all brokers and commits it, provided that all are in the leader's epoch.
    action<TxnState, OfBroker>("CommitTxnLogAppend", {
      kind: "protocol",
      cites: ["published.transactions-commit"],
      choices,
      guard(state, { broker }) {
        if (state.leader !== broker) return false
        const { log, hwm, epoch } = brokerIn(state, broker)
        return hwm < log.length && ids.every((id) => brokerIn(state, id).epoch === epoch)
      },
      effect(draft, { broker }) {
        const own = brokerIn(draft, broker)
        const hwm = own.hwm + 1
        const entry = original(own.log[own.hwm]) as TxnSpecBroker["log"][number]
        for (const id of ids) {
          brokerIn(draft, id).hwm = hwm
          if (id !== broker) brokerIn(draft, id).log.push(entry)
        }
        own.txn = entry.txn
        own.transition = null
        if (entry.response !== null) send(draft, entry.response)
        if (entry.txn.state === "PrepareAbort") completeAbort(own)
      },
    }),
    action<TxnState, OfBroker>("ElectLeader", {
      kind: "fault",
      cites: ["published.transactions-elect-leader"],
      choices,
      guard: (state, { broker }) => state.electionCtr < maxElections && brokerIn(state, broker).leader !== broker,
      effect(draft, { broker }) {
        const { txn } = brokerIn(draft, draft.leader)
        if (coordinatorEpoch === "raised") draft.epoch += 1
        draft.leader = broker
        draft.electionCtr += 1
        Object.assign(brokerIn(draft, broker), { leader: broker, epoch: draft.epoch, txn: txn && { ...txn } })
      },
    }),
    action<TxnState, OfBroker>("BecomeFollower", {
      kind: "protocol",
      cites: ["published.transactions-become-follower"],
      choices,
      guard(state, { broker }) {
        const { leader, epoch } = brokerIn(state, broker)
        return leader === broker && state.leader !== broker && epoch < state.epoch
      },
      effect(draft, { broker }) {
        const own = brokerIn(draft, broker)
        for (const { response } of own.log.splice(own.hwm))
          if (response !== null)
            send(draft, { type: response.type, client: response.client, broker, code: "NotCoordinator" })
        Object.assign(own, { leader: draft.leader, epoch: draft.epoch, txn: null, transition: null })
      },
    }),
    // A new coordinator finishes an abort that its predecessor had prepared.
    action<TxnState, OfBroker>("CompletePartialTxn", {
      kind: "protocol",
      cites: ["published.transactions-complete-partial"],
      choices,
      guard(state, { broker }) {
        const { leader, txn, transition } = brokerIn(state, broker)
        return leader === broker && txn?.state === "PrepareAbort" && transition === null
      },
      effect: (draft, { broker }) => completeAbort(brokerIn(draft, broker)),
    }),
  ]
}
