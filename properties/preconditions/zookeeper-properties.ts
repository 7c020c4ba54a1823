import { type EnsembleConfig, ensemblePrecondition } from "./ensemble-facts.ts"
import type { Preconditions } from "./precondition.ts"

const clientBudgets = [
  ...["writes", "creates", "closes", "reads", "plainReads", "watches", "locks", "transactions", "nodeChanges"],
  ...["sessionExpiries", "clientCrashes", "abandonedSessions", "clientCuts"],
]

/** When ZooKeeper guarantees its conditional properties. */
export const zooKeeperPropertyPreconditions: Preconditions<EnsembleConfig> = {
  "a-lost-disk-costs-an-acknowledged-write": ensemblePrecondition("budgets.serverDiskLosses", ({ has }) =>
    has("serverDiskLosses"),
  ),
  "one-client-holds-the-lock": ensemblePrecondition("budgets.locks", ({ has }) => has("locks")),
  // With `grain: server` a transaction counts as committed once a quorum has logged it, before its leader knows that.
  "syncs-are-fresh": ensemblePrecondition(
    "budgets.reads, a grain other than server, and either zookeeper.sync=quorum or no fault that can replace a running leader",
    ({ zookeeper, has, hasOnly }) =>
      has("reads") &&
      zookeeper.grain !== "server" &&
      (zookeeper.sync === "quorum" || hasOnly(...clientBudgets, "serverCrashes", "snapshots")),
  ),
  "up-to-date-servers-take-every-client": ensemblePrecondition(
    "a client, and the fix zookeeper.newEpochZxid=hidden",
    ({ zookeeper, clients }) => clients > 0 && zookeeper.newEpochZxid === "hidden",
  ),
  "majorities-have-a-leader": ensemblePrecondition(
    "working disks, and no single-link network partition",
    ({ hasOnly }) =>
      hasOnly(...clientBudgets, "serverCrashes", "siteCuts", "timeouts", "staleConnections", "snapshots"),
  ),
}
