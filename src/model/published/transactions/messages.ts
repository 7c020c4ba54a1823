import { original } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import { upTo } from "../../up-to.ts"
import type { TxnConfig } from "./config.ts"
import type { ClientAndBroker, TxnDraft, TxnSpecMessage, TxnState } from "./state.ts"

export function send({ messages }: TxnDraft, message: TxnSpecMessage): void {
  messages[message.client] = message
}

/** Says everything about a message except its client. */
const nameOf = ({ type, broker, code, pid, epoch }: TxnSpecMessage): string =>
  [type, broker, code, pid, epoch].filter((part) => part !== undefined).join(" ")

/** Defines the action that receives a type of message. The message counts as delivered before `effect` runs. */
export const defineReceiveAction = (
  { brokers, clients }: TxnConfig,
  type: TxnSpecMessage["type"],
  { cites, effect }: { readonly cites: readonly string[]; effect(draft: TxnDraft, message: TxnSpecMessage): void },
): Action<TxnState> =>
  action<TxnState, ClientAndBroker>(`Receive${type}`, {
    kind: "protocol",
    cites,
    choices: upTo(clients).flatMap((client) => upTo(brokers).map((broker) => ({ client, broker }))),
    guard: ({ messages }, { client, broker }) => messages[client]?.type === type && messages[client].broker === broker,
    effect(draft, { client }) {
      const message = original(draft.messages[client]) as TxnSpecMessage
      draft.messages[client] = null
      const delivered = new Set(draft.delivered[client])
      delivered.add(nameOf(message))
      draft.delivered[client] = [...delivered].sort()
      effect(draft, message)
    },
  })
