import type { Action } from "../../../engine/model.ts"
import type { KraftConfig } from "./config.ts"
import { actionOfOne } from "./define-actions.ts"
import { take } from "./standing.ts"
import { type KraftState, noOffsets, serverIn } from "./state.ts"

/** A server restarts as a follower without a leader. It keeps its epoch, its vote and its log. */
export const restart = (config: KraftConfig): Action<KraftState> =>
  actionOfOne(config, "Restart", {
    kind: "fault",
    cites: ["published.kraft-restart"],
    guard: ({ restartCtr }) => restartCtr < config.maxRestarts,
    effect(draft, id) {
      const server = serverIn(draft, id)
      take(server, { state: "Follower", currentEpoch: server.currentEpoch, leader: null })
      server.votesGranted = []
      server.endOffset = noOffsets(config)
      server.highWatermark = 0
      server.pendingFetch = null
      draft.restartCtr += 1
    },
  })
