import { type EnsembleConfig, type EnsembleFacts, ensembleGoalPrecondition } from "./ensemble-facts.ts"
import type { Preconditions } from "./precondition.ts"

/** Whether these faults can hit half of the servers. A quorum of groups may do without them, so it does not count. */
const hitsHalf = ({ servers, zookeeper, count }: EnsembleFacts, ...faults: readonly string[]): boolean =>
  servers > 1 && zookeeper.groups === undefined && 2 * count(...faults) >= servers

const electsAgain = (ensemble: EnsembleFacts): boolean =>
  ensemble.has("serverCrashes") || hitsHalf(ensemble, "cuts", "timeouts")

/** Brokers write to ZooKeeper when they register, and the controller when it takes over: about this often after one fault. */
const writesOfBrokers = 5

/** How many transactions a run can have. */
function countTransactions({ config, clients, count, has }: EnsembleFacts): number {
  if ("kafka" in config) return has("brokerCrashes", "sessionExpiries", "controllerMoves") ? writesOfBrokers : 0
  return count("transactions", "nodeChanges") + (clients > 0 ? count("writes", "creates") : 0)
}

const crashesInWrite = (ensemble: EnsembleFacts): boolean =>
  ensemble.servers > 1 && ensemble.has("serverCrashes") && countTransactions(ensemble) > 0

/** What the goals of an ensemble need. */
export const zooKeeperGoalPreconditions: Preconditions<EnsembleConfig> = {
  "zookeeper-fails-over": ensembleGoalPrecondition("a leader that crashes, or loses half of the servers", electsAgain),
  "a-candidate-gives-way": ensembleGoalPrecondition(
    "two servers, and a leader that fails",
    (ensemble) => ensemble.servers > 1 && electsAgain(ensemble),
  ),
  "an-election-is-refused": ensembleGoalPrecondition("two servers, and crashes of half of the servers", (ensemble) =>
    hitsHalf(ensemble, "serverCrashes"),
  ),
  "a-living-client-is-expired": ensembleGoalPrecondition(
    "budgets.sessionExpiries, and a client that learns of the expiry late",
    ({ config, clients, has }) =>
      clients > 0 && has("sessionExpiries") && !("prompt" in config && config.prompt.includes("zookeeper")),
  ),
  "an-old-zookeeper-leader-lingers": ensembleGoalPrecondition(
    "three servers, and faults that separate a majority from its leader",
    ({ servers, zookeeper, count }) =>
      servers > 2 && zookeeper.groups === undefined && 2 * count("cuts", "timeouts", "serverCrashes") > servers,
  ),
  "a-server-restarts-behind": ensembleGoalPrecondition(
    "three servers, a write and a crash",
    (ensemble) => ensemble.servers > 2 && crashesInWrite(ensemble),
  ),
  "a-server-restarts-ahead": ensembleGoalPrecondition("two servers, a write and a crash", crashesInWrite),
  "a-learner-is-synchronised-by-diff": ensembleGoalPrecondition(
    "two servers, and a learner that rejoins",
    ({ servers, has }) => servers > 1 && has("serverCrashes", "cuts", "timeouts"),
  ),
  "a-learner-is-synchronised-by-trunc": ensembleGoalPrecondition(
    "three servers, a write and a crash",
    (ensemble) => ensemble.servers > 2 && crashesInWrite(ensemble),
  ),
  "a-learner-is-synchronised-by-snap": ensembleGoalPrecondition(
    "three servers, a crash, and more writes than zookeeper.commitLogCount",
    (ensemble) =>
      ensemble.servers > 2 &&
      crashesInWrite(ensemble) &&
      countTransactions(ensemble) > ensemble.zookeeper.commitLogCount,
  ),
}
