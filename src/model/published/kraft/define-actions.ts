import { original } from "../../../engine/draft/index.ts"
import { type Action, type ActionKind, action } from "../../../engine/model.ts"
import type { KraftConfig } from "./config.ts"
import { channelOf, deliverable, discard, type KraftMessageOf, type KraftMessageType } from "./messages.ts"
import { type KraftDraft, type KraftServerId, type KraftState, othersThan, serverIds } from "./state.ts"

/** The server that acts. */
export interface ActingServer {
  readonly server: KraftServerId
}

interface Definition {
  readonly kind: ActionKind
  readonly cites: readonly string[]
  guard(state: KraftState, server: KraftServerId): boolean
  effect(draft: KraftDraft, server: KraftServerId): void
}

/** Defines an action that a server takes without a message. */
export const defineServerAction = (
  config: Pick<KraftConfig, "servers">,
  name: string,
  { kind, cites, guard, effect }: Definition,
): Action<KraftState> =>
  action<KraftState, ActingServer>(name, {
    kind,
    cites,
    choices: serverIds(config).map((server) => ({ server })),
    guard: (state, { server }) => guard(state, server),
    effect: (draft, { server }) => effect(draft, server),
  })

/**
 * A message that a server receives. Messages can arrive in any order, so `nth`, counted from 1, picks one of those of
 * its type that wait in the channel from the server `from`, sorted by name.
 */
export interface MessageReceipt extends ActingServer {
  readonly from: KraftServerId
  readonly nth: number
}

/** How a server processes one type of message. */
interface Processing<Type extends KraftMessageType> {
  readonly type: Type
  readonly cites: readonly string[]
  /** Whether the server can process the message now. If it cannot, the message waits. By default it can. */
  guard?(state: KraftState, message: KraftMessageOf<Type>): boolean
  /** Handles the message. One copy of it has already been taken from the channel, so the effect need not remove it. */
  effect(draft: KraftDraft, message: KraftMessageOf<Type>): void
}

/** Defines how any server processes a type of message from any other one. */
export const defineReceiveAction = <Type extends KraftMessageType>(
  config: KraftConfig,
  name: string,
  { type, cites, guard = () => true, effect }: Processing<Type>,
): Action<KraftState> =>
  action<KraftState, MessageReceipt>(name, {
    kind: "protocol",
    cites,
    choices: listReceipts(config),
    guard(state, receipt) {
      const message = findMessage(state, receipt, type)
      return message !== undefined && guard(state, message)
    },
    effect(draft, receipt) {
      const message = original(findMessage(draft as KraftState, receipt, type)) as KraftMessageOf<Type>
      discard(draft, message)
      effect(draft, message)
    },
  })

const findMessage = <Type extends KraftMessageType>(
  state: Pick<KraftState, "messages">,
  { server, from, nth }: MessageReceipt,
  type: Type,
): KraftMessageOf<Type> | undefined =>
  deliverable(state, channelOf({ mtype: type, msource: from, mdest: server }))[nth - 1] as
    | KraftMessageOf<Type>
    | undefined

function listReceipts(config: KraftConfig): readonly MessageReceipt[] {
  const numbers = Array.from({ length: mostDeliverable(config) }, (_, index) => index + 1)
  return serverIds(config).flatMap((server) =>
    othersThan(config, server).flatMap((from) => numbers.map((nth) => ({ server, from, nth }))),
  )
}

/**
 * How many different messages of a type can wait in a channel. A server sends a fetch while an earlier one waits only after
 * it has forgotten that one: in an election, when it learns of the new leader, or in a restart.
 */
const mostDeliverable = ({ maxElections, maxRestarts }: KraftConfig): number => 2 * maxElections + maxRestarts + 2
