import type { Action } from "../../../engine/model.ts"
import type { ZabConfig } from "./config.ts"
import { definePairAction, defineServerAction } from "./define-actions.ts"
import { cleanInputBuffer } from "./messages.ts"
import { quorumSize } from "./quorum.ts"
import { isWithin } from "./recorder.ts"
import { followerShutdown, leaderShutdown, loseLearner } from "./roles.ts"
import { serverIn, type ZabDraft, type ZabServerId, type ZabState } from "./state.ts"

/**
 * A fault and its effect on the other side are one step, so no server is ever down. A follower's `connectInfo` is the
 * leader that it is connected to, and a leader's `learners` include the leader itself. `recorder` counts the faults, to
 * bound the search.
 */
export function faultActions(config: ZabConfig): readonly Action<ZabState>[] {
  const timeout = definePairAction(config, "Timeout", {
    kind: "fault",
    cites: ["published.zab-timeout", "published.zab-leader-shutdown", "published.zab-quorum"],
    guard(state, { server, other }) {
      if (!isWithin(state, "nTimeout", config.maxTimeouts)) return false
      const leader = serverIn(state, server)
      const follower = serverIn(state, other)
      return (
        leader.state === "LEADING" &&
        follower.state === "FOLLOWING" &&
        follower.connectInfo === server &&
        leader.learners.includes(other)
      )
    },
    effect(draft, { server, other }) {
      leave(draft, server, other, config)
      draft.recorder.nTimeout += 1
    },
  })

  const restart = defineServerAction(config, "Restart", {
    kind: "fault",
    cites: ["published.zab-restart", "published.zab-leader-shutdown"],
    guard: (state) => isWithin(state, "nRestart", config.maxRestarts),
    effect(draft, { server }) {
      stop(draft, server, config)
      // The log and the epochs survive a restart, but the commit index does not. A restart also counts as a timeout.
      serverIn(draft, server).lastCommitted = { index: 0, zxid: 0 }
      draft.recorder.nTimeout += 1
      draft.recorder.nRestart += 1
    },
  })

  return [timeout, restart]
}

/**
 * A leader that loses a follower continues if it still has a quorum. Otherwise it looks for a leader, with all its
 * learners.
 */
function leave(draft: ZabDraft, leader: ZabServerId, follower: ZabServerId, config: ZabConfig): void {
  const others = serverIn(draft, leader).learners.filter((learner) => learner !== follower)
  if (others.length >= quorumSize(config)) loseLearner(draft, leader, follower)
  else leaderShutdown(draft, leader)
}

function stop(draft: ZabDraft, id: ZabServerId, config: ZabConfig): void {
  const { state, connectInfo } = serverIn(draft, id)
  if (state === "LEADING") leaderShutdown(draft, id)
  if (state === "FOLLOWING" && connectInfo !== null) leave(draft, connectInfo, id, config)
  if (state === "FOLLOWING" && connectInfo === null) {
    followerShutdown(draft, id)
    cleanInputBuffer(draft, [id])
  }
}
