import { type Action, action } from "../../../engine/model.ts"
import type { ZabConfig } from "./config.ts"
import type { ActorAndOther } from "./define-actions.ts"
import { discard, pending, type ZabMessageType } from "./messages.ts"
import { serverIds, serverIn, type ZabState } from "./state.ts"

const fromFollowers: ReadonlySet<ZabMessageType> = new Set(["CEPOCH", "ACKEPOCH", "ACKLD", "ACK"])

/**
 * Removes a message that no server would process. Without a wrong choice there is none. The recorder does not record
 * this action.
 */
export const filterNonexistentMessage = (config: ZabConfig): Action<ZabState> =>
  action<ZabState, ActorAndOther>("FilterNonexistentMessage", {
    kind: "protocol",
    cites: ["published.zab-filter-nonexistent-message"],
    choices: serverIds(config).flatMap((server) =>
      serverIds(config)
        .filter((other) => other !== server)
        .map((other) => ({ server, other })),
    ),
    guard(state, { server: id, other }) {
      const message = pending(state, id, other)
      if (message === undefined) return false
      const server = serverIn(state, id)
      if (server.state === "LOOKING") return true
      if (server.state === "LEADING") return !fromFollowers.has(message.mtype) || !server.learners.includes(other)
      return fromFollowers.has(message.mtype) || server.connectInfo !== other
    },
    effect(draft, { server, other }) {
      discard(draft, other, server)
      draft.violatedInvariants.messageIllegal = true
    },
  })
