import { type Sometimes, sometimes } from "../../src/engine/index.ts"
import type { ClusterState } from "../../src/model/zk-mode/index.ts"
import { storedPartitions } from "./stored-partitions.ts"

const activeControllers = ({ controllers }: ClusterState) =>
  Object.values(controllers).filter((controller) => controller !== null)

const controllerFailsOver = sometimes<ClusterState>({
  name: "a-controller-fails-over",
  says: "Another broker is elected controller and takes over",
  cites: ["kafka.controller-failover"],
  reached: (before, after) =>
    before.controllers !== after.controllers &&
    activeControllers(after).some(({ epoch, live }) => epoch > 1 && Object.keys(live).length > 0),
})

const zombieController = sometimes<ClusterState>({
  name: "a-zombie-controller",
  says: "A controller is still active after another one has been elected",
  cites: ["kafka.controller-resignation"],
  reached: (before, after) => before.controllers !== after.controllers && activeControllers(after).length > 1,
})

const topicDeletedWhileBrokerIsDown = sometimes<ClusterState>({
  name: "a-topic-is-deleted-while-one-of-its-brokers-is-down",
  says: "A topic is being deleted while one of its brokers is down",
  cites: ["kafka.topic-deletion"],
  reached: (_, after) =>
    storedPartitions(after).some(
      ({ isBeingDeleted, replicas }) =>
        isBeingDeleted && replicas.some((broker) => after.brokers[broker]?.status !== "up"),
    ),
})

const topicDeletionCompletes = sometimes<ClusterState>({
  name: "a-topic-deletion-completes",
  says: "A topic is deleted from ZooKeeper and from every disk",
  cites: ["kafka.topic-deletion"],
  reached: (_, after) => after.history.deletedTopicIds.length > 0,
})

/** What must happen in some run of a cluster. */
export const kafkaGoals: readonly Sometimes<ClusterState>[] = [
  controllerFailsOver,
  zombieController,
  topicDeletedWhileBrokerIsDown,
  topicDeletionCompletes,
]
