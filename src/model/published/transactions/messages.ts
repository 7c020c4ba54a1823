import { original } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import { upTo } from "../../up-to.ts"
import type { TxnConfig } from "./config.ts"
import type { ClientAndBroker, TxnDraft, TxnSpecMessage, TxnState } from "./state.ts"

/**
 * Sends a message in the port of the TLA+ specification 02_AddPartitionsToTxn of Vanlightly/kafka-tlaplus. The network
 * has one slot for each client, which holds its request and later the response. One slot is enough, because a client
 * waits for each response before it sends again.
 */
export function send({ messages }: TxnDraft, message: TxnSpecMessage): void {
  messages[message.client] = message
}

/** The text that stands for a message in `delivered`. It omits the client, because each client has its own list. */
const nameOf = ({ type, broker, code, pid, epoch }: TxnSpecMessage): string =>
  [type, broker, code, pid, epoch].filter((part) => part !== undefined).join(" ")

/**
 * Defines the action in which a broker receives a type of request, or a client a type of response. The slot is emptied
 * before `effect` runs, so that `effect` can put a response into it.
 *
 * The message is also added to the sorted set `delivered`. No action or property reads that set. The specification
 * remembers its delivered messages, so TLC tells states apart by them, and the port must do the same to count the same
 * states.
 */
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
