import { type Action, action } from "../../../engine/model.ts"
import { invariant } from "../../../support/errors.ts"
import { receive } from "../../network/channels.ts"
import { upTo } from "../../up-to.ts"
import { fromDraft } from "../data/tree.ts"
import { type EnsembleSetup, eachVoter } from "../ensemble.ts"
import { isInTouch, leaderFor } from "../leaders.ts"
import type { ZkMessage } from "../messages.ts"
import { applyToServer } from "../serving/apply-transaction.ts"
import { isReadOnly, nextMessage } from "../serving/client-messages.ts"
import { serverProcess, type ZooKeeperState } from "../state.ts"
import { compact } from "./compact.ts"
import { serveConnect } from "./serve-connect.ts"
import { serveOperations } from "./serve-operations.ts"

/**
 * A server handles a client's oldest message. It responds to reads from its own tree. Everything else goes through its
 * leader in the same step, which is coarse: servers exchange no messages.
 */
export const serveRequest = (ensemble: EnsembleSetup): Action<ZooKeeperState> =>
  action<ZooKeeperState, { server: number; client: string }>("ServeRequest", {
    kind: "protocol",
    cites: [
      "zookeeper.local-reads",
      "zookeeper.writes-through-leader",
      "zookeeper.session-order",
      "zookeeper.sync",
      "zookeeper.response-order",
      "zookeeper.zxid",
      "zookeeper.write-majority",
      "zookeeper.commit-order",
      "zookeeper.create",
      "zookeeper.sequential",
      "zookeeper.version-check",
      "zookeeper.transaction-content",
      "zookeeper.multi",
      "zookeeper.node-zxids",
      "zookeeper.ephemeral",
      "zookeeper.session-creation",
      "zookeeper.session-reattach",
      "zookeeper.session-moved",
      "zookeeper.close-session",
      "zookeeper.watch-arming",
      "zookeeper.watch-triggers",
      "zookeeper.watch-reconnect",
      "quorum.majority",
    ],
    choices: upTo(ensemble.servers).flatMap((server) => ensemble.clients.map((client) => ({ server, client }))),
    guard: (state, { server, client }) => {
      const message = nextMessage(state, server, client)
      return message !== undefined && (isReadOnly(message) || leaderFor(state, server) !== null)
    },
    effect: (draft, { server, client }) => {
      const message = receive<ZkMessage>(draft.zkChannels, client, serverProcess(server))
      if (message.kind === "ConnectRequest")
        serveConnect(draft, ensemble.behaviour, server, client, message, ensemble.replacedRules)
      else if (message.kind === "Request")
        serveOperations(draft, ensemble.behaviour, server, client, message.operations, ensemble.replacedRules)
      else invariant(false, `a client sent a ${message.kind}`)
      compact(draft)
    },
  })

/** A follower applies the next transaction that its leader has committed. */
export const applyCommitted = (ensemble: EnsembleSetup): Action<ZooKeeperState> =>
  action<ZooKeeperState, { server: number }>("ApplyCommitted", {
    kind: "protocol",
    cites: ["zookeeper.apply", "zookeeper.commit-order", "zookeeper.watch-triggers"],
    choices: eachVoter(ensemble),
    guard: (state, { server: id }) => {
      const server = state.servers[id]
      if (!server?.up || server.role !== "following" || server.leader === null) return false
      const last = server.log.at(-1)
      return last !== undefined && last.zxid > server.lastProcessed && isInTouch(state, id, server.leader)
    },
    effect: (draft, { server: id }) => {
      const server = draft.servers[id]
      invariant(server, `no server ${id}`)
      const next = fromDraft(server.log).find(({ zxid }) => zxid > server.lastProcessed)
      invariant(next, `server ${id} has applied everything`)
      applyToServer(draft, ensemble.behaviour, id, next)
      compact(draft)
    },
  })
