import { type Action, action } from "../../../engine/model.ts"
import type { ProcessName } from "../../network/state.ts"
import type { EnsembleSetup } from "../actions.ts"
import type { ZkOperation } from "../data/operations.ts"
import { parentPath, sharedPath } from "../data/paths.ts"
import { servingIds } from "../ensemble.ts"
import type { ZooKeeperState } from "../state.ts"
import { hasIncoming, isIdle, receive, request } from "./client.ts"
import { canConnect, clientOf, connect, disconnect, mustDisconnect, startClient, stopClient } from "./connection.ts"
import { lockActions, takeLock } from "./locks.ts"

/** The data that a client writes: its name, and how many writes were left then. A later write has a smaller number. */
export interface ClientWriteData {
  readonly by: ProcessName
  readonly left: number
}

type Client = { readonly client: ProcessName }

/** Clients that only use ZooKeeper: they connect, send one request at a time, and read the responses. */
export function plainClientActions(ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] {
  const { clients } = ensemble
  const each: readonly Client[] = clients.map((client) => ({ client }))
  const ids = servingIds(ensemble)
  return [
    action<ZooKeeperState, Client & { readonly server: number }>("ClientConnects", {
      kind: "protocol",
      cites: ["zookeeper.reconnection", "zookeeper.monotonic-client", "zookeeper.session-creation"],
      choices: clients.flatMap((client) => ids.map((server) => ({ client, server }))),
      guard: (state, { client, server }) => canConnect(state, client, server, ensemble.behaviour),
      effect: (draft, { client, server }) => connect(draft, client, server),
    }),
    action<ZooKeeperState, Client>("ClientReceives", {
      kind: "protocol",
      cites: ["zookeeper.response-order", "zookeeper.watch-once", "zookeeper.lock", "network.fifo"],
      choices: each,
      guard: (state, { client }) => hasIncoming(state, client),
      effect: (draft, { client }) => takeLock(draft, ensemble.behaviour, client, receive(draft, client)),
    }),
    action<ZooKeeperState, Client>("ClientDisconnects", {
      kind: "protocol",
      cites: ["zookeeper.connection-loss"],
      choices: each,
      guard: (state, { client }) => mustDisconnect(state, client),
      effect: (draft, { client }) => {
        disconnect(draft, client)
      },
    }),
    defineRequestAction("ClientWrites", "writes", each, ["zookeeper.version-check"], (by, left) => [
      { op: "setData", path: sharedPath, data: { by, left } satisfies ClientWriteData, version: -1 },
    ]),
    defineRequestAction("ClientReads", "reads", each, ["zookeeper.watch-arming", "zookeeper.sync"], () => [
      { op: "sync" },
      { op: "getData", path: sharedPath },
    ]),
    defineRequestAction("ClientWatches", "watches", each, ["zookeeper.watch-arming"], () => [
      { op: "getData", path: sharedPath, watch: true },
      { op: "getChildren", path: parentPath, watch: true },
    ]),
    createsNode(each),
    closesSession(each),
    action<ZooKeeperState, Client>("CrashClient", {
      kind: "fault",
      spends: "clientCrashes",
      cites: ["network.crash"],
      choices: each,
      guard: (state, { client }) => state.zkClients[client]?.alive === true,
      effect: (draft, { client }) => stopClient(draft, client),
    }),
    action<ZooKeeperState, Client>("RestartClient", {
      kind: "healing",
      cites: ["network.crash"],
      choices: each,
      guard: (state, { client }) => state.zkClients[client]?.alive === false,
      effect: (draft, { client }) => startClient(draft, client),
    }),
    readsWithoutSync(each),
    ...lockActions(each),
  ]
}

/** A client reads whatever its server has. */
const readsWithoutSync = (each: readonly Client[]): Action<ZooKeeperState> =>
  defineRequestAction("ClientReadsWithoutSync", "plainReads", each, ["zookeeper.local-reads"], () => [
    { op: "getData", path: sharedPath },
  ])

/** A client without an unfinished request sends one. */
function defineRequestAction(
  name: string,
  budget: string,
  choices: readonly Client[],
  cites: readonly string[],
  operations: (client: ProcessName, left: number) => readonly ZkOperation[],
): Action<ZooKeeperState> {
  return action<ZooKeeperState, Client>(name, {
    kind: "workload",
    spends: budget,
    cites,
    choices,
    guard: (state, { client }) => isIdle(state, client),
    effect: (draft, { client }) => request(draft, client, operations(client, draft.budgets[budget] ?? 0), name),
  })
}

type Creation = Client & { readonly mode: "plain" | "ephemeral" | "sequential" }

const createFlags = { plain: {}, ephemeral: { ephemeral: true }, sequential: { sequential: true } }

const createsNode = (each: readonly Client[]): Action<ZooKeeperState> =>
  action<ZooKeeperState, Creation>("ClientCreates", {
    kind: "workload",
    spends: "creates",
    cites: ["zookeeper.create", "zookeeper.sequential", "zookeeper.ephemeral"],
    choices: each.flatMap(({ client }) =>
      (["plain", "ephemeral", "sequential"] as const).map((mode) => ({ client, mode })),
    ),
    guard: (state, { client }) => isIdle(state, client),
    effect: (draft, { client, mode }) => {
      const path = `${parentPath}/${mode === "sequential" ? "n" : client}`
      const kind = createFlags[mode]
      request(draft, client, [{ op: "create", path, data: null, ...kind }], "create")
    },
  })

/** A client closes its session and sends one more request, which a client library would not allow. */
const closesSession = (each: readonly Client[]): Action<ZooKeeperState> =>
  action<ZooKeeperState, Client>("ClientCloses", {
    kind: "workload",
    spends: "closes",
    cites: ["zookeeper.close-session", "zookeeper.session-expiry", "zookeeper.ephemeral"],
    choices: each,
    guard: (state, { client }) => isIdle(state, client),
    effect: (draft, { client }) => {
      const path = `${parentPath}/${client}`
      delete clientOf(draft, client).holdsLock
      request(draft, client, [{ op: "closeSession" }, { op: "create", path, data: null, ephemeral: true }], "close")
    },
  })
