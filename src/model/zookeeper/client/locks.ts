import { type Action, action } from "../../../engine/model.ts"
import type { ProcessName } from "../../network/state.ts"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { lockPath } from "../data/paths.ts"
import type { ZooKeeperDraft, ZooKeeperState } from "../state.ts"
import { isIdle, request, type ZkClientEvent } from "./client.ts"
import { clientOf, forgetSession } from "./connection.ts"

type Client = { readonly client: ProcessName }

const purpose = "lock"

/** A client creates an ephemeral node, and looks whose it is. */
const clientLocks = (choices: readonly Client[]): Action<ZooKeeperState> =>
  action<ZooKeeperState, Client>("ClientLocks", {
    kind: "workload",
    spends: "locks",
    cites: ["zookeeper.lock", "zookeeper.ephemeral"],
    choices,
    guard: (state, { client }) => isIdle(state, client),
    effect: (draft, { client }) => {
      const create = { op: "create", path: lockPath, data: { by: client }, ephemeral: true } as const
      request(draft, client, [create, { op: "getData", path: lockPath }], purpose)
    },
  })

/** The client's library treats the session as lost and opens a new one. ZooKeeper keeps the old one until it expires. */
const abandonSession = (choices: readonly Client[]): Action<ZooKeeperState> =>
  action<ZooKeeperState, Client>("AbandonSession", {
    kind: "fault",
    spends: "abandonedSessions",
    cites: ["zookeeper.session-expiry"],
    choices,
    guard: (state, { client }) => (state.zkClients[client]?.session ?? null) !== null,
    effect: (draft, { client }) => forgetSession(draft, client, "expired"),
  })

/** Clients lock something, and give up sessions without closing them. */
export const lockActions = (each: readonly Client[]): Action<ZooKeeperState>[] => [
  clientLocks(each),
  abandonSession(each),
]

/** Whether a client that has asked for the lock believes that it holds it now. It believes so until it loses its connection. */
export function takeLock(
  draft: ZooKeeperDraft,
  behaviour: ZooKeeperBehaviour,
  name: ProcessName,
  incoming: ZkClientEvent,
): void {
  if (incoming.kind !== "reply" || incoming.purpose !== purpose) return
  const lock = incoming.results.at(-1)
  const client = clientOf(draft, name)
  if (!lock?.ok) return
  const isOwn = comparesNames(behaviour)
    ? (lock.data as { by: ProcessName }).by === name
    : lock.ephemeralOwner === client.session
  if (isOwn) client.holdsLock = true
}

/** A mutant: a client takes any node with its name for its own, also one of an earlier session. */
const comparesNames = ({ lockOwner }: ZooKeeperBehaviour): boolean => lockOwner === "client"
