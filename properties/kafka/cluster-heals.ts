import { dataText } from "../../src/engine/data.ts"
import { afterHealing, type Where } from "../../src/engine/index.ts"
import { topicOf } from "../../src/model/broker/index.ts"
import type { ClusterState } from "../../src/model/zk-mode/index.ts"
import { paths, type StoredTopic } from "../../src/model/zk-mode/index.ts"
import { authoritativeTree, children } from "../../src/model/zookeeper/index.ts"
import { brokersWithDisk, copyOf, storedPartitions, upBrokers } from "./stored-partitions.ts"
import { unhealedBrokers } from "./unhealed-brokers.ts"

/** The state that an operator waits for after an incident. docs/limits.md names the defects that it finds or skips. */
export const clusterHeals = afterHealing<ClusterState>({
  name: "cluster-heals",
  says: "Once faults stop, the cluster recovers. ZooKeeper has one leader and equal trees, there is one controller, and all running brokers are registered. A partition with a live ISR member, or whose replicas all run, has a leader, and its live replicas are in sync. Deletions and reassignments are complete, unless they wait for a missing broker or a failed disk. No broker serves a partition that it has no replica of. Partitions that wait after a lost answer of ZooKeeper are not judged",
  cites: [
    "kafka.controller-failover",
    "kafka.failover-offline-replicas",
    "kafka.broker-startup",
    "kafka.broker-failure",
    "kafka.isr-expansion",
    "kafka.topic-deletion",
    "kafka.reassignment",
    "kafka.reassignment-replacement",
    "kafka.stop-replica",
    "zookeeper.synchronisation",
  ],
  broken: (state) => ensemble(state) ?? controller(state) ?? unhealedBrokers(state) ?? deletions(state),
})

/**
 * Ignores servers that have accepted a later epoch than the leader's, as a leader that failed early does. They take no
 * part until the next election.
 */
function ensemble({ servers }: ClusterState): Where | null {
  const leaders = Object.keys(servers).filter((id) => servers[Number(id)]?.role === "leading")
  if (leaders.length !== 1) return { what: "not one ZooKeeper leader", leaders: leaders.map(Number) }
  const epoch = servers[Number(leaders[0])]?.currentEpoch ?? 0
  const all = Object.values(servers).filter(({ acceptedEpoch }) => acceptedEpoch <= epoch)
  const trees = new Set(all.map(({ tree }) => dataText(tree.nodes)))
  return trees.size > 1 ? { what: "trees differ", lastProcessed: all.map(({ lastProcessed }) => lastProcessed) } : null
}

function controller(state: ClusterState): Where | null {
  const active = Object.keys(state.controllers).filter((broker) => state.controllers[Number(broker)] !== null)
  const expected = upBrokers(state).length === 0 ? 0 : 1
  return active.length === expected ? null : { what: "not one controller", controllers: active.map(Number) }
}

/**
 * A topic is gone once all its brokers have deleted their replicas. The deletion can wait for a missing broker, a failed disk or a
 * reassignment. If the reassignment has no leader to fetch from, the deletion waits for ever, because a topic that is
 * being deleted gets no leader. The same happens if the leader was down when the new replicas were to follow it in a new
 * leader epoch: they do not enter that epoch, and nobody begins another one.
 */
function deletions(state: ClusterState): Where | null {
  const tree = authoritativeTree(state)
  const up = upBrokers(state)
  for (const topic of children(tree, paths.deletions)) {
    const stored = tree.nodes[paths.topic(topic)]?.data as StoredTopic | undefined
    const hosts = stored?.assignment.flat() ?? []
    if (hosts.every((broker) => up.includes(broker)) && !isHeldUp(state, topic))
      return { what: "a deletion that is not completed", topic }
  }
  return null
}

const isHeldUp = (state: ClusterState, topic: string): boolean =>
  storedPartitions(state).some((stored) => {
    const { partition, replicas, target, leader } = stored
    if (topicOf(partition) !== topic) return false
    const working = brokersWithDisk(state, stored)
    if (!replicas.every((broker) => working.includes(broker))) return true
    if (replicas.length === target.length) return false
    if (leader === null || !replicas.includes(leader)) return true
    return target.some((broker) => copyOf(state, stored, broker)?.leaderEpoch !== stored.leaderEpoch)
  })
