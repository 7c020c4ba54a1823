import { alwaysNext } from "../../src/engine/property.ts"
import type { ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { reconnection } from "./situations.ts"

/**
 * ZooKeeper calls this a single system image: many servers look like one to each client. Two clients may still see
 * different states.
 */
export const clientsNeverGoBack = alwaysNext<ZooKeeperState>({
  name: "clients-never-go-back",
  exercisedBy: reconnection,
  says: "Within a session, a client never sees an older state than before, whichever server it uses",
  cites: ["zookeeper.monotonic-client", "zookeeper.session-order", "zookeeper.session-reattach"],
  broken: (before, after) => {
    if (before.zkClients === after.zkClients) return null
    for (const [client, { session, lastZxidSeen }] of Object.entries(after.zkClients)) {
      const was = before.zkClients[client]
      if (was && was.session !== null && was.session === session && lastZxidSeen < was.lastZxidSeen)
        return { client, from: was.lastZxidSeen, to: lastZxidSeen }
    }
    return null
  },
})
