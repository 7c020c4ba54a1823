import { emptyTree, fromDraft } from "../data/tree.ts"
import type { DetailLevel } from "../levels.ts"
import { serverOf } from "../servers.ts"
import { commit } from "./broadcast.ts"
import { compact } from "./compact.ts"
import { crash, start } from "./lifecycle.ts"
import { isOutOfZxids, nextZxid } from "./next-zxid.ts"

/**
 * `grain: atomic`: an election or a write is one step. After a write, `compact` moves what every server has from the logs into
 * the snapshots, which leaves fewer states to search. `write` is for transactions that no connected client waits for. So it gives
 * `commit` the leader as the responding server too, and no requester.
 */
export const atomicLevel: DetailLevel = {
  canWrite(state, { behaviour }, id) {
    const leader = state.servers[id]
    return leader !== undefined && !isOutOfZxids(leader, behaviour)
  },
  newestTree: (state, id) => fromDraft(state.servers[id]?.tree ?? emptyTree()),
  nextZxid: (draft, _, id) => nextZxid(serverOf(draft, id)),
  write(draft, { behaviour, replacedRules }, id, txn) {
    commit(draft, behaviour, id, id, txn, null, replacedRules)
    compact(draft)
  },
  crash,
  start: (draft, _, id) => start(draft, id),
}
