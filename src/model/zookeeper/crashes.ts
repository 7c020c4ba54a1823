import { castDraft } from "immer"
import { type Action, action } from "../../engine/model.ts"
import { fromDraft } from "./data/tree.ts"
import { type EnsembleSetup, servingIds } from "./ensemble.ts"
import { recordLostDisk } from "./fault-history.ts"
import { levelOf } from "./levels.ts"
import { listsMember } from "./quorums.ts"
import { emptyDisk, serverOf } from "./servers.ts"
import type { ZooKeeperState } from "./state.ts"

type OneServer = { readonly server: number }

/**
 * How servers crash and start again, at every level of detail. `levelOf` picks the implementation for the configured
 * `grain`. A server starts only if its own list of members includes it.
 */
export function crashActions(ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] {
  const isAtomic = ensemble.behaviour.grain === "atomic"
  const eachServer: readonly OneServer[] = servingIds(ensemble).map((server) => ({ server }))
  const canStart = ({ servers }: Pick<ZooKeeperState, "servers">, { server }: OneServer): boolean =>
    servers[server]?.up === false && listsMember(servers, server, server)
  return [
    action<ZooKeeperState, OneServer>("CrashServer", {
      kind: "fault",
      spends: "serverCrashes",
      cites: ["network.crash"],
      choices: eachServer,
      guard: (state, { server }) => state.servers[server]?.up === true,
      effect: (draft, { server }) => levelOf(draft, server).crash(draft, server),
    }),
    action<ZooKeeperState, OneServer>("RestartServer", {
      kind: "healing",
      cites: ["zookeeper.restart", ...(isAtomic ? [] : ["zookeeper.boot-checks", "zookeeper.replay"])],
      choices: eachServer,
      guard: canStart,
      effect: (draft, { server }) => levelOf(draft, server).start(draft, ensemble, server),
    }),
    action<ZooKeeperState, OneServer>("RestartServerWithoutDisk", {
      kind: "fault",
      spends: "serverDiskLosses",
      cites: ["zookeeper.disk-loss"],
      choices: eachServer,
      guard: canStart,
      effect: (draft, { server: id }) => {
        const disk = { ...fromDraft(serverOf(draft, id)) }
        Object.assign(serverOf(draft, id), emptyDisk())
        recordLostDisk(draft, id, disk)
        // With `grain: zab` or `grain: server`, these fields of the server's entry in `peers` are on its disk too.
        const forgotten = { olderLog: [], newerSnapshot: null, withoutSnapshot: null, acceptedOnDisk: null }
        if (draft.peers[id] !== undefined) Object.assign(draft.peers[id], forgotten)
        levelOf(draft, id).start(draft, ensemble, id)
      },
    }),
    ...(isAtomic ? [restartWithLostTail(ensemble, eachServer)] : []),
  ]
}

/** With `flush: afterAck` a server can lose the last transaction that it has acknowledged. */
const restartWithLostTail = (ensemble: EnsembleSetup, eachServer: readonly OneServer[]): Action<ZooKeeperState> =>
  action<ZooKeeperState, OneServer>("RestartServerWithLostTail", {
    kind: "fault",
    spends: "serverTailLosses",
    cites: ["zookeeper.durable-before-ack"],
    choices: ensemble.behaviour.flush === "afterAck" ? eachServer : [],
    guard: (state, { server: id }) => {
      const server = state.servers[id]
      return server?.up === false && server.log.length > 0
    },
    effect: (draft, { server: id }) => {
      const server = serverOf(draft, id)
      server.log = castDraft(fromDraft(server.log).slice(0, -1))
      levelOf(draft, id).start(draft, ensemble, id)
    },
  })
