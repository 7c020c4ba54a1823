import { zooKeeperDefinition } from "../../src/judge/zookeeper/definition.ts"
import { type ZooKeeperConfig, type ZooKeeperState, zooKeeper } from "../../src/model/zookeeper/index.ts"
import { allowedHistories } from "../allowed-histories.ts"
import { type Inclusion, inclusionIn } from "../trace-inclusion.ts"
import { clientEvents, clientHistoryHeader } from "./client-history.ts"

/** Whether clients of an ensemble can see nothing that the judge of histories calls impossible. */
export const visibleToClients = (config: ZooKeeperConfig): Inclusion =>
  inclusionIn<ZooKeeperState>(
    zooKeeper(config),
    allowedHistories(zooKeeperDefinition, clientHistoryHeader.config, "/"),
    (before, step, after) => {
      const events = clientEvents(before, step, after)
      return events.length === 0 ? null : JSON.stringify(events)
    },
  )
