import { always } from "../../src/engine/property.ts"
import type { ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { sequentialNode } from "./situations.ts"

/** A client that creates a sequential node cannot do anything with the error that the node exists. */
export const sequentialNamesAreNew = always<ZooKeeperState>({
  name: "sequential-names-are-new",
  exercisedBy: sequentialNode,
  says: "Creating a sequential node never fails because the generated name already exists",
  cites: ["zookeeper.sequential", "zookeeper.multi-rollback", "zookeeper.replay"],
  broken: ({ history }) => {
    const path = history.quorum.collisions[0]
    return path === undefined ? null : { path }
  },
})
