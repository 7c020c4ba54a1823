import { alwaysNext, type Where } from "../../src/engine/index.ts"
import type { ClusterState } from "../../src/model/zk-mode/index.ts"
import { metadataIn, paths } from "../../src/model/zk-mode/index.ts"
import { authoritativeTree } from "../../src/model/zookeeper/index.ts"
import { secondController } from "./situations.ts"

/**
 * Several brokers may believe to be the controller, but in different epochs. ZooKeeper accepts only the writes of the
 * one that was elected last.
 */
export const oneControllerActs = alwaysNext<ClusterState>({
  name: "one-controller-acts",
  exercisedBy: secondController,
  says: "In each controller epoch the writes of at most one controller take effect, and a replaced controller changes nothing",
  cites: ["kafka.controller-election", "kafka.controller-write-fencing"],
  broken: (before, after) => findSecondController(after) ?? findZombieWrite(before, after),
})

function findSecondController({ controllers }: ClusterState): Where | null {
  const controllerByEpoch = new Map<number, string>()
  for (const broker in controllers) {
    const epoch = controllers[broker]?.epoch
    if (epoch === undefined) continue
    const other = controllerByEpoch.get(epoch)
    if (other !== undefined) return { controllerEpoch: epoch, brokers: [Number(other), Number(broker)] }
    controllerByEpoch.set(epoch, broker)
  }
  return null
}

/**
 * Finds a state that a replaced controller has written. Every such state carries the controller's epoch. A leader that
 * changes its ISR keeps the leader epoch, so those writes are not counted. Nor is a new topic id, which is in another node.
 */
function findZombieWrite(before: ClusterState, after: ClusterState): Where | null {
  if (before.servers === after.servers) return null
  const old = authoritativeTree(before)
  const now = authoritativeTree(after)
  if (old === now) return null
  const current = Number(old.nodes[paths.controllerEpoch]?.data)
  for (const { partition, leaderEpoch, controllerEpoch } of metadataIn(now).partitions) {
    if (controllerEpoch >= current) continue
    const was = metadataIn(old).partitions.find((each) => each.partition === partition)
    const path = paths.state(partition)
    if (was?.leaderEpoch === leaderEpoch && old.nodes[path]?.czxid === now.nodes[path]?.czxid) continue
    return { partition, leaderEpoch, writtenInControllerEpoch: controllerEpoch, currentControllerEpoch: current }
  }
  return null
}
