import { type System, system } from "../../src/formats/spec/system.ts"
import { type ZooKeeperConfig, zooKeeper, zooKeeperConfig } from "../../src/model/zookeeper/index.ts"
import { zooKeeperSettings } from "../../src/model/zookeeper/known-settings.ts"
import { causeOfFault } from "../exemptions/bounds.ts"
import { ensembleExemptions } from "../exemptions/quorums.ts"
import { splitByPreconditions, zooKeeperPreconditions } from "../preconditions/index.ts"
import { replaceableZooKeeperRules } from "../replaceable-rules.ts"
import { ensembleFitting } from "../trace-fitting.ts"
import { visibleProperties } from "../visible-properties.ts"
import { writeLostWithDisk } from "../zookeeper/durability.ts"
import { createZooKeeperProperties } from "../zookeeper/index.ts"
import { notGuaranteed } from "../zookeeper/not-guaranteed.ts"

/** Only these faults add to the history, so other saved searches of an ensemble stay valid. */
const hasQuorumFaults = (config: ZooKeeperConfig | undefined): boolean =>
  Boolean(config?.budgets.serverDiskLosses || config?.budgets.memberChanges)

export const zooKeeperSystem: System = system({
  name: "zookeeper",
  about: "A ZooKeeper ensemble with its clients: leader and followers, the tree, sessions and watches",
  config: zooKeeperConfig,
  rulesAt: [["zookeeper"]],
  profileAt: ["zookeeper"],
  knownSettings: zooKeeperSettings("servers"),
  model: zooKeeper,
  replaceableRules: replaceableZooKeeperRules,
  exemptions: ensembleExemptions,
  harms: {
    isVisible: (name) => visibleProperties.includes(name),
    causeOfFault,
    listCausesByDesign: (config: ZooKeeperConfig) => ({
      [writeLostWithDisk.name]: causeOfFault("serverDiskLosses", config),
    }),
    lossProperties: [],
  },
  revision: (config) =>
    (config?.zookeeper.grain === "server" ? 8 : config?.zookeeper.grain === "zab" ? 4 : 0) +
    (hasQuorumFaults(config) ? 2 : 0),
  storedTraces: ensembleFitting,
  sweep: () => ({ work: { transactions: 1, writes: 1 } }),
  // Elections in one step leave room for several leaders in a row.
  quorum: (config) =>
    config?.zookeeper.grain === "zab"
      ? { work: { timeouts: 2 }, about: "with timeouts, and elections in one step" }
      : undefined,
  ...splitByPreconditions(
    ({ zookeeper }, rules) => [...createZooKeeperProperties(zookeeper, rules), ...notGuaranteed, writeLostWithDisk],
    zooKeeperPreconditions,
  ),
})
