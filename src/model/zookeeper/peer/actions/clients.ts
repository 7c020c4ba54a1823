import { type Action, action } from "../../../../engine/model.ts"
import { receive } from "../../../network/channels.ts"
import type { EnsembleSetup } from "../../ensemble.ts"
import type { ZkMessage } from "../../messages.ts"
import { isReadOnly, nextMessage } from "../../serving/client-messages.ts"
import { serverProcess, type ZooKeeperState, type ZooKeeperView } from "../../state.ts"
import { sendToLearner } from "../connections.ts"
import { prepareRequest, respondToSync, revalidate } from "../leader-requests.ts"
import { canPropose } from "../next-proposal.ts"
import { peerIds } from "../peers.ts"
import { handleRevalidationResponse, handleSyncResponse, serveMessage } from "../serve-clients.ts"
import { leaderHandles, learnerHandles } from "./packets.ts"

/**
 * Serving clients, with the help of the leader. A learner, which is a follower or an observer, forwards writes
 * (REQUEST), syncs (SYNC) and the question whether a session still exists (REVALIDATE). `leaderHandles` and
 * `learnerHandles` build the action that handles the next packet of these kinds. `phases` restricts it by the leader's
 * record of that learner, in which `upToDate` means that the leader has sent UPTODATE.
 */
export const clientActions = (ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] => [
  action<ZooKeeperState, { server: number; client: string }>("ServeRequest", {
    kind: "protocol",
    cites: [
      "zookeeper.local-reads",
      "zookeeper.writes-through-leader",
      "zookeeper.session-order",
      "zookeeper.response-order",
      "zookeeper.session-creation",
      "zookeeper.session-reattach",
      "zookeeper.monotonic-client",
      "zookeeper.new-leader-zxid",
      "zookeeper.watch-arming",
      "zookeeper.watch-reconnect",
    ],
    choices: peerIds(ensemble).flatMap((server) => ensemble.clients.map((client) => ({ server, client }))),
    guard: (state, { server, client }) => {
      const message = nextMessage(state, server, client)
      return message !== undefined && canServe(state, ensemble, server, message)
    },
    effect: (draft, { server, client }) =>
      serveMessage(
        draft,
        ensemble,
        server,
        client,
        receive<ZkMessage>(draft.zkChannels, client, serverProcess(server)),
      ),
  }),
  leaderHandles(ensemble, "HandleRequest", {
    kinds: ["REQUEST"],
    cites: [
      "zookeeper.writes-through-leader",
      "zookeeper.zxid",
      "zookeeper.create",
      "zookeeper.sequential",
      "zookeeper.version-check",
      "zookeeper.transaction-content",
      "zookeeper.multi",
      "zookeeper.node-zxids",
      "zookeeper.ephemeral",
      "zookeeper.session-creation",
      "zookeeper.session-moved",
      "zookeeper.close-session",
    ],
    phases: ["upToDate"],
    effect: (draft, { leader, learner }, { client, asked }) =>
      prepareRequest(draft, ensemble, leader, learner, client, asked),
  }),
  leaderHandles(ensemble, "HandleSync", {
    kinds: ["SYNC"],
    cites: ["zookeeper.sync"],
    phases: ["upToDate"],
    effect: (draft, { leader, learner }, { client }) => respondToSync(draft, leader, learner, client),
  }),
  leaderHandles(ensemble, "HandleRevalidation", {
    kinds: ["REVALIDATE"],
    cites: ["zookeeper.session-reattach", "zookeeper.session-moved"],
    phases: ["upToDate"],
    effect: (draft, { leader, learner }, { client, session }) => {
      const isValid = revalidate(draft, leader, session, learner)
      sendToLearner(draft, leader, learner, { kind: "REVALIDATE", client, session, isValid })
    },
  }),
  learnerHandles(ensemble, "HandleSynced", {
    kinds: ["SYNC"],
    cites: ["zookeeper.sync", "zookeeper.session-order"],
    when: ({ synchronisation, phase }) => synchronisation === null && phase === "broadcast",
    effect: (draft, { server }, { client }) => handleSyncResponse(draft, ensemble, server, client),
  }),
  learnerHandles(ensemble, "HandleRevalidated", {
    kinds: ["REVALIDATE"],
    cites: ["zookeeper.session-reattach", "zookeeper.watch-reconnect"],
    when: ({ synchronisation, phase }) => synchronisation === null && phase === "broadcast",
    effect: (draft, { server }, packet) => handleRevalidationResponse(draft, server, packet),
  }),
]

/**
 * A server serves nothing while it is applying a transaction. A leader without zxids, which is about to step down, only
 * serves reads. `partsApplied` is above 0 while an older server is in the middle of a multi.
 */
function canServe(state: ZooKeeperView, ensemble: EnsembleSetup, id: number, message: ZkMessage): boolean {
  if ((state.peers[id]?.partsApplied ?? 0) > 0) return false
  if (state.peers[id]?.state !== "leading" || canPropose(state, ensemble, id)) return true
  return isReadOnly(message)
}
