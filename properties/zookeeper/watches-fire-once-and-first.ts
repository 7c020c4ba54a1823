import { always } from "../../src/engine/property.ts"
import type { ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { watch } from "./situations.ts"

/** This is checked by what clients see, and not by what servers remember. */
export const watchesFireOnceAndFirst = always<ZooKeeperState>({
  name: "watches-fire-once-and-first",
  exercisedBy: watch,
  says: "A watch fires once, and its client receives the event before it can see the change",
  cites: [
    "zookeeper.watch-arming",
    "zookeeper.watch-triggers",
    "zookeeper.watch-once",
    "zookeeper.watch-before-data",
    "zookeeper.watch-reconnect",
  ],
  broken: ({ history: { watchFaults } }) => (watchFaults[0] === undefined ? null : { ...watchFaults[0] }),
})
