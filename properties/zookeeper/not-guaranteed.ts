import { always, type Property, whileFaultsStay } from "../../src/engine/property.ts"
import { connected } from "../../src/model/network/channels.ts"
import {
  ensembleSize,
  includesQuorum,
  isServing,
  leaderServer,
  serverProcess,
  type ZooKeeperState,
} from "../../src/model/zookeeper/index.ts"
import { lockRequest } from "../situations.ts"
import { clientSession, syncRequest } from "./situations.ts"

/**
 * A leader answers a sync without asking a quorum, so a deposed leader that has not noticed still answers
 * (ZOOKEEPER-1675).
 */
const syncsAreFresh = always<ZooKeeperState>({
  name: "syncs-are-fresh",
  exercisedBy: syncRequest,
  says: "After a sync, a client reads everything that was committed when it sent the sync",
  cites: ["zookeeper.sync"],
  broken: ({ history }) => {
    const found = history.quorum.staleSyncs[0]
    return found === undefined ? null : { ...found }
  },
})

/** A client of a new leader may have seen (epoch, 0), which no follower reaches before the next transaction. */
const upToDateServersTakeEveryClient = always<ZooKeeperState>({
  name: "up-to-date-servers-take-every-client",
  exercisedBy: clientSession,
  says: "A server that has applied every committed transaction is recent enough for every client",
  cites: ["zookeeper.new-leader-zxid", "zookeeper.monotonic-client"],
  broken: ({ servers, zkClients, history }) => {
    const newest = Math.max(history.zkCompacted, ...history.zkCommitted)
    for (const [id, server] of Object.entries(servers)) {
      if (!isServing(server) || server.lastProcessed < newest) continue
      for (const [client, { session, lastZxidSeen }] of Object.entries(zkClients))
        if (session !== null && lastZxidSeen > server.lastProcessed)
          return { client, seen: lastZxidSeen, server: Number(id), lastProcessed: server.lastProcessed }
    }
    return null
  },
})

/** A client whose session has expired believes in its lock until it receives the news. */
const oneClientHoldsTheLock = always<ZooKeeperState>({
  name: "one-client-holds-the-lock",
  exercisedBy: lockRequest,
  says: "At most one client believes that it holds the lock",
  cites: ["zookeeper.lock", "zookeeper.session-expiry"],
  broken: ({ zkClients }) => {
    const clients = Object.keys(zkClients).filter((client) => zkClients[client]?.holdsLock)
    return clients.length > 1 ? { clients } : null
  },
})

/** Whether some voters that run are connected to one another and make a quorum. */
function hasMajority(state: ZooKeeperState, members: readonly number[] = []): boolean {
  const { servers, links } = state
  if (includesQuorum(servers, "majority", (id) => members.includes(id))) return true
  for (let id = (members.at(-1) ?? 0) + 1; id <= ensembleSize(servers); id += 1) {
    const joins = members.every((other) => connected(links, serverProcess(id), serverProcess(other)))
    if (servers[id]?.up && joins && hasMajority(state, [...members, id])) return true
  }
  return false
}

/** Servers that reach each other may not hear each other's votes (ZOOKEEPER-3756). */
const majoritiesHaveALeader = whileFaultsStay<ZooKeeperState>({
  name: "majorities-have-a-leader",
  says: "While faults last, a running, connected majority eventually has a leader",
  cites: ["zookeeper.election-majority"],
  broken: (state) =>
    leaderServer(state) === null && hasMajority(state) ? { what: "a majority without a leader" } : null,
})

/** Guarantees that users may expect of an ensemble, and that it does not give. */
export const notGuaranteed: readonly Property<ZooKeeperState>[] = [
  syncsAreFresh,
  upToDateServersTakeEveryClient,
  majoritiesHaveALeader,
  oneClientHoldsTheLock,
]
