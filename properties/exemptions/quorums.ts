// What `affected` exempts after a fault of ZooKeeper. Each exemption begins only once the fault has done harm.
import { isAmong, unless } from "../../src/engine/index.ts"
import type { NarrowExemption } from "../../src/formats/spec/system.ts"
import { authoritativeTree, type ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { hasForked } from "../zookeeper/committed.ts"

/** What each server does on its own holds even in a forked ensemble. The durability of writes has its own exemptions. */
const holdAfterFork = [
  "acknowledged-writes-are-durable",
  "leaders-are-voted-for",
  "leaders-are-joined-when-heard",
  "votes-only-improve",
  "proposed-epochs-are-new",
]

/** Sessions, watches and Kafka's metadata all rest on ZooKeeper's single history. */
export const exemptAfterFork =
  (stillHolding: readonly string[]): NarrowExemption<ZooKeeperState> =>
  (property) =>
    isAmong(property, [...holdAfterFork, ...stillHolding]) ? property : unless(property, hasForked)

/** Two leaders can commit different histories. Each server still keeps its own tree and each session's order intact. */
const needOneQuorum = [
  ...["no-split-brain-in-zookeeper", "acknowledged-writes-survive", "servers-agree", "followers-serve-what-is-decided"],
  ...["applied-transactions-are-logged", "watches-fire-once-and-first", "trees-converge", "syncs-are-fresh"],
  ...["up-to-date-servers-take-every-client", "majorities-have-a-leader", "one-client-holds-the-lock"],
]

/** A server follows only a leader that it lists. So a rollout that is never finished can leave servers out for good. */
const hasUnfinishedRollout = ({ servers }: ZooKeeperState): boolean =>
  new Set(Object.values(servers).map(({ members }) => String(members))).size > 1

const exemptAfterMemberChange: NarrowExemption<ZooKeeperState> = (property) => {
  if (!isAmong(property, needOneQuorum)) return property
  return unless(
    property,
    (state) => hasForked(state) || (property.kind === "afterHealing" && hasUnfinishedRollout(state)),
  )
}

/** A client learns too late that its session has expired. Among the clients whose sessions are alive, only one may hold the lock. */
const exemptExpiredHolders: NarrowExemption<ZooKeeperState> = (property) =>
  property.name === "one-client-holds-the-lock"
    ? unless(property, (state) => {
        const holders = Object.values(state.zkClients).filter(({ holdsLock }) => holdsLock)
        const isAlive = ({ session }: (typeof holders)[number]): boolean =>
          session !== null && session in authoritativeTree(state).sessions
        return holders.length > 1 && holders.filter(isAlive).length <= 1
      })
    : property

export const ensembleExemptions = {
  sessionExpiries: exemptExpiredHolders,
  cuts: exemptExpiredHolders,
  serverDiskLosses: exemptAfterFork([
    "epochs-are-promised-once",
    "epochs-begin-with-a-majority",
    "acknowledged-epochs-are-stored",
  ]),
  memberChanges: exemptAfterMemberChange,
}
