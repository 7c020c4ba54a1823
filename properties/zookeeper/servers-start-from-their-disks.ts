import { always } from "../../src/engine/property.ts"
import type { ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { serverRestart } from "./situations.ts"

/**
 * If a server refuses to start, an operator has to empty its disk. The ensemble then loses its data and the epochs that
 * it has accepted.
 */
export const serversStartFromTheirDisks = always<ZooKeeperState>({
  name: "servers-start-from-their-disks",
  exercisedBy: serverRestart,
  says: "A crashed server can always restart from its disk",
  cites: ["zookeeper.boot-checks", "zookeeper.restart", "zookeeper.replay", "zookeeper.epoch-files"],
  broken: ({ history }) => {
    const found = history.quorum.refusals[0]
    return found === undefined ? null : { ...found }
  },
})
