import { type Action, action } from "../../../engine/model.ts"
import { upTo } from "../../up-to.ts"
import type { TxnConfig } from "./config.ts"
import { defineReceiveAction, send } from "./messages.ts"
import { type ClientAndBroker, clientIn, type TxnState } from "./state.ts"

/** A client gets a producer id, and then adds the topic partition to a transaction. */
export function clientActions(config: TxnConfig): readonly Action<TxnState>[] {
  const choices = upTo(config.clients).map((client) => ({ client }))
  return [
    action<TxnState, Pick<ClientAndBroker, "client">>("SendInitPidRequest", {
      kind: "protocol",
      cites: ["published.transactions-client-init"],
      choices,
      guard: (state, { client }) => clientIn(state, client).state === "Ready",
      effect(draft, { client }) {
        clientIn(draft, client).state = "SentInitPidRequest"
        send(draft, { type: "InitPidRequest", client, broker: draft.leader })
      },
    }),
    defineReceiveAction(config, "InitPidResponse", {
      cites: ["published.transactions-client-init"],
      effect(draft, { client, broker, code, pid, epoch }) {
        Object.assign(
          clientIn(draft, client),
          code === "OK"
            ? { state: "HasPid", coordinator: broker, pid, epoch, lastError: null }
            : { state: "Ready", lastError: code },
        )
      },
    }),
    action<TxnState, Pick<ClientAndBroker, "client">>("SendAddPartitionsToTxnRequest", {
      kind: "protocol",
      cites: ["published.transactions-client-add"],
      choices,
      guard(state, { client }) {
        const { state: phase, partition } = clientIn(state, client)
        return (phase === "HasPid" || phase === "BegunTxn") && partition === "none"
      },
      effect(draft, { client }) {
        const own = clientIn(draft, client)
        const { coordinator, pid, epoch } = own
        own.state = "BegunTxn"
        own.partition = "pending"
        send(draft, { type: "AddPartitionsToTxnRequest", client, broker: coordinator as number, pid, epoch })
      },
    }),
    defineReceiveAction(config, "AddPartitionsToTxnResponse", {
      cites: ["published.transactions-client-add"],
      effect(draft, { client, code = "OK" }) {
        const own = clientIn(draft, client)
        own.partition = code === "OK" ? "added" : "none"
        if (code === "OK") return
        own.lastError = code
        if (code === "NotCoordinator") own.coordinator = draft.leader
        else if (code !== "ConcurrentTransactions") own.state = "Terminated"
      },
    }),
  ]
}
