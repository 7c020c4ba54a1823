import { type Action, type ActionKind, action } from "../../../engine/model.ts"
import type { ZabConfig } from "./config.ts"
import { isPending, pending, type ZabMessageOf, type ZabMessageType } from "./messages.ts"
import { record } from "./recorder.ts"
import {
  serverIds,
  serverIn,
  type ZabDraft,
  type ZabServer,
  type ZabServerId,
  type ZabState,
  type ZabView,
} from "./state.ts"

interface Actor {
  readonly server: ZabServerId
}

/** The server that acts, and another one. */
export interface ActorAndOther extends Actor {
  readonly other: ZabServerId
}

interface Definition<Who> {
  readonly kind: ActionKind
  readonly cites: readonly string[]
  guard(state: ZabView, who: Who): boolean
  effect(draft: ZabDraft, who: Who): void
}

/**
 * Defines an action of one server. As in the TLA+ specification of Zab, the effect ends by storing the action's name in
 * the state (`record`), so that the port counts the same states as TLC.
 */
export const defineServerAction = (
  { servers }: Pick<ZabConfig, "servers">,
  name: string,
  { effect, ...definition }: Definition<Actor>,
): Action<ZabState> =>
  action<ZabState, Actor>(name, {
    ...definition,
    choices: serverIds({ servers }).map((server) => ({ server })),
    effect(draft, who) {
      effect(draft, who)
      record(draft, name, who.server)
    },
  })

/** Defines an action of a server with another one. */
export const definePairAction = (
  config: Pick<ZabConfig, "servers">,
  name: string,
  { effect, ...definition }: Definition<ActorAndOther>,
): Action<ZabState> =>
  action<ZabState, ActorAndOther>(name, {
    ...definition,
    choices: pairs(config),
    effect(draft, who) {
      effect(draft, who)
      record(draft, name, who.server, who.other)
    },
  })

const pairs = (config: Pick<ZabConfig, "servers">): readonly ActorAndOther[] =>
  serverIds(config).flatMap((server) =>
    serverIds(config)
      .filter((other) => other !== server)
      .map((other) => ({ server, other })),
  )

/**
 * How a server processes one type of message. The message is still at the head of its channel, so `process` must remove
 * it, either with `discard` or by closing the connection.
 */
interface Processing<Type extends ZabMessageType> {
  readonly type: Type
  readonly cites: readonly string[]
  process(draft: ZabDraft, who: ActorAndOther, message: ZabMessageOf<Type>): void
}

/** Defines how a leader processes a type of message from its learners. */
export const leaderProcesses = <Type extends ZabMessageType>(
  config: Pick<ZabConfig, "servers">,
  processing: Processing<Type>,
): Action<ZabState> =>
  processes(config, `LeaderProcess${processing.type}`, processing, "LEADING", (leader, from) =>
    leader.learners.includes(from),
  )

/** Defines how a follower processes a type of message from the leader that it is connected to. */
export const followerProcesses = <Type extends ZabMessageType>(
  config: Pick<ZabConfig, "servers">,
  processing: Processing<Type>,
): Action<ZabState> =>
  processes(
    config,
    `FollowerProcess${processing.type}`,
    processing,
    "FOLLOWING",
    (follower, from) => follower.connectInfo === from,
  )

const processes = <Type extends ZabMessageType>(
  config: Pick<ZabConfig, "servers">,
  name: string,
  { type, cites, process }: Processing<Type>,
  role: ZabServer["state"],
  isFromPeer: (server: ZabServer, from: ZabServerId) => boolean,
): Action<ZabState> =>
  definePairAction(config, name, {
    kind: "protocol",
    cites,
    guard(state, { server: id, other }) {
      const server = serverIn(state, id)
      return server.state === role && isPending(state, id, other, type) && isFromPeer(server, other)
    },
    effect: (draft, who) => process(draft, who, pending(draft, who.server, who.other) as unknown as ZabMessageOf<Type>),
  })
