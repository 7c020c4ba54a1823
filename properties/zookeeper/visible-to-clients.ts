import { type ZooKeeperConfig, type ZooKeeperState, zooKeeper } from "../../src/model/zookeeper/index.ts"
import { createIdReader } from "../../src/oracle/history/zookeeper/ids.ts"
import { zooKeeperHistories } from "../../src/oracle/history/zookeeper/index.ts"
import { visibleZooKeeper } from "../../src/oracle/history/zookeeper/model/model.ts"
import { zooKeeperObserver } from "../../src/oracle/history/zookeeper/observer.ts"
import { createHistoryAutomaton } from "../allowed-histories.ts"
import { checkInclusion, type InclusionResult } from "../trace-inclusion.ts"
import { clientHistoryHeader, listClientEvents } from "./client-history.ts"

const definition = {
  ...zooKeeperHistories,
  model: visibleZooKeeper,
  observer: () => zooKeeperObserver(createIdReader([])),
}

/** Whether clients of an ensemble can see nothing that the history checker calls impossible. */
export const checkClientHistories = (config: ZooKeeperConfig): InclusionResult =>
  checkInclusion<ZooKeeperState>(
    zooKeeper(config),
    createHistoryAutomaton(definition, clientHistoryHeader.config, "/"),
    (before, step, after) => {
      const events = listClientEvents(before, step, after)
      return events.length === 0 ? null : JSON.stringify(events)
    },
  )
