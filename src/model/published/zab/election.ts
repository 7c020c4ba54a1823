import type { Action } from "../../../engine/model.ts"
import type { ZabConfig } from "./config.ts"
import { definePairAction, defineServerAction } from "./define-actions.ts"
import { send } from "./messages.ts"
import { switchToFollower, switchToLeader } from "./roles.ts"
import { serverIn, type ZabState } from "./state.ts"

/**
 * An oracle replaces the election. A looking server becomes the leader by the oracle's choice, or follows that leader.
 */
export function electionActions(config: ZabConfig): readonly Action<ZabState>[] {
  const updateLeader = defineServerAction(config, "UpdateLeader", {
    kind: "protocol",
    cites: ["published.zab-update-leader"],
    guard: (state, { server }) => serverIn(state, server).state === "LOOKING" && state.leaderOracle !== server,
    effect(draft, { server }) {
      draft.leaderOracle = server
      switchToLeader(draft, server)
    },
  })

  const followLeader = defineServerAction(config, "FollowLeader", {
    kind: "protocol",
    cites: ["published.zab-follow-leader"],
    guard: (state, { server }) => serverIn(state, server).state === "LOOKING" && state.leaderOracle !== null,
    effect(draft, { server }) {
      if (draft.leaderOracle === server) switchToLeader(draft, server)
      else switchToFollower(draft, server)
    },
  })

  const connect = definePairAction(config, "ConnectAndFollowerSendCEPOCH", {
    kind: "protocol",
    cites: ["published.zab-connect"],
    guard(state, { server, other }) {
      const leader = serverIn(state, server)
      if (leader.state !== "LEADING" || state.leaderOracle !== server) return false
      const follower = serverIn(state, other)
      return follower.state === "FOLLOWING" && follower.connectInfo === null && !leader.learners.includes(other)
    },
    effect(draft, { server, other }) {
      const leader = serverIn(draft, server)
      const follower = serverIn(draft, other)
      leader.learners = [...leader.learners, other].sort((a, b) => a - b)
      follower.connectInfo = server
      send(draft, other, server, { mtype: "CEPOCH", mepoch: follower.acceptedEpoch })
    },
  })

  return [updateLeader, followLeader, connect]
}
