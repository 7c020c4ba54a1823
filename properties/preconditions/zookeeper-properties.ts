import { type EnsembleConfig, ensembleNeed } from "./ensemble-facts.ts"
import type { Needs } from "./need.ts"

const ofClients = [
  ...["writes", "creates", "closes", "reads", "plainReads", "watches", "locks", "transactions", "nodeChanges"],
  ...["sessionExpiries", "clientCrashes", "abandonedSessions", "clientCuts"],
]

/** When ZooKeeper guarantees its conditional properties. */
export const zooKeeperPropertyNeeds: Needs<EnsembleConfig> = {
  "one-client-holds-the-lock": ensembleNeed("budgets.locks", ({ has }) => has("locks")),
  // With `grain: server` a transaction counts as committed once a quorum has logged it, before its leader knows that.
  "syncs-are-fresh": ensembleNeed(
    "budgets.reads, a grain other than server, and either zookeeper.sync=quorum or no fault that can replace a running leader",
    ({ zookeeper, has, hasOnly }) =>
      has("reads") &&
      zookeeper.grain !== "server" &&
      (zookeeper.sync === "quorum" || hasOnly(...ofClients, "serverCrashes", "snapshots")),
  ),
  "up-to-date-servers-take-every-client": ensembleNeed(
    "a client, and the fix zookeeper.newEpochZxid=hidden",
    ({ zookeeper, clients }) => clients > 0 && zookeeper.newEpochZxid === "hidden",
  ),
  "majorities-have-a-leader": ensembleNeed("working disks, and no single-link network partition", ({ hasOnly }) =>
    hasOnly(...ofClients, "serverCrashes", "siteCuts", "timeouts", "staleConnections", "snapshots"),
  ),
}
