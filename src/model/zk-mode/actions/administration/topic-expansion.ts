import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../../engine/model.ts"
import { topicConfig } from "../../../broker/config.ts"
import { assignmentFunction } from "../../../broker/initial.ts"
import { brokerProcess } from "../../../broker/names.ts"
import type { BrokerId, TopicName } from "../../../broker/state.ts"
import { partitionsAtMost } from "../../../broker/topics-config.ts"
import {
  canRequest,
  children,
  type Ensemble,
  leaderServer,
  type Result,
  request,
  type Tree,
  writeThroughLeader,
} from "../../../zookeeper/index.ts"
import { liveBrokers } from "../../controller/context.ts"
import { checksVersionOfTopic } from "../../controller/read-results.ts"
import type { StoredTopic } from "../../controller/state.ts"
import type { ZkBehaviour, ZkKafka } from "../../kafka.ts"
import { paths } from "../../paths.ts"
import type { ClusterState } from "../../state.ts"
import { servingController, writeToZooKeeper } from "./serving-controller.ts"

/**
 * Adds partitions to a topic: through the controller (KIP-195), or with the old tool that wrote to ZooKeeper itself.
 */
export const expandTopic = (kafka: ZkKafka, ensemble: Ensemble): Action<ClusterState> =>
  kafka.behaviour.topicExpansion === "asked" ? expandByController(kafka) : expandByTool(kafka, ensemble)

const expandByController = (kafka: ZkKafka): Action<ClusterState> =>
  action<ClusterState, { broker: BrokerId; topic: TopicName }>("ExpandTopic", {
    kind: "workload",
    spends: "topicsExpanded",
    cites: ["kafka.topic-expansion", "kafka.expansion-write", "kafka.replica-assignment"],
    choices: kafka.brokers.flatMap((broker) => kafka.topics.map((topic) => ({ broker, topic }))),
    guard(state, { broker, topic }) {
      const controller = servingController(state, broker)
      const known = controller?.topics[topic]
      if (!controller || !known || controller.deletions[topic] !== undefined) return false
      return canExpand(kafka, topic, known, liveBrokers(controller))
    },
    effect(draft, { broker, topic }) {
      const controller = draft.controllers[broker]
      const known = controller?.topics[topic]
      if (!controller || !known) return
      if (!checksVersionOfTopic(kafka.behaviour)) {
        request(draft, brokerProcess(broker), [{ op: "getData", path: paths.topic(topic) }], {
          kind: "expansion",
          topic,
        })
        return
      }
      const { version, ...stored } = known
      const data = expandedTopic(kafka, topic, stored, liveBrokers(controller))
      writeToZooKeeper(draft, broker, [{ op: "setData", path: paths.topic(topic), data, version }])
    },
  })

/**
 * Kafka refuses more partitions while the topic is being reassigned. A reassignment that begins after the check is undone, because
 * the whole assignment is written, whatever the node has by then (ZkAdminManager.createPartitions).
 */
export function expandStoredTopic(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  broker: BrokerId,
  topic: TopicName,
  [found]: readonly Result[],
): void {
  const controller = draft.controllers[broker]
  if (!controller || !found?.ok || !canRequest(draft, brokerProcess(broker))) return
  const stored = found.data as StoredTopic
  const live = liveBrokers(controller)
  if (stored.reassignments !== undefined || !canExpand(kafka, topic, stored, live)) return
  const data = expandedTopic(kafka, topic, stored, live)
  writeToZooKeeper(draft, broker, [{ op: "setData", path: paths.topic(topic), data, version: -1 }])
}

const expandByTool = (kafka: ZkKafka, ensemble: Ensemble): Action<ClusterState> =>
  action<ClusterState, { topic: TopicName }>("ExpandTopic", {
    kind: "workload",
    spends: "topicsExpanded",
    cites: ["kafka.topic-expansion", "kafka.replica-assignment"],
    choices: kafka.topics.map((topic) => ({ topic })),
    guard(state, { topic }) {
      const tree = leaderTree(state)
      const node = tree?.nodes[paths.topic(topic)]
      if (!tree || !node) return false
      return canExpand(kafka, topic, node.data as StoredTopic, registeredBrokers(tree))
    },
    effect(draft, { topic }) {
      const tree = leaderTree(draft)
      const node = tree?.nodes[paths.topic(topic)]
      if (!tree || !node) return
      const expanded = expandedTopic(kafka, topic, node.data as StoredTopic, registeredBrokers(tree))
      const data = dropsTopicId(kafka.behaviour) ? { ...expanded, hasNoId: true } : expanded
      writeThroughLeader(draft, ensemble, null, { op: "setData", path: paths.topic(topic), data, version: -1 })
    },
  })

/** The tree of ZooKeeper's leader, which the tool reads and writes. */
function leaderTree(state: Visible<ClusterState>): Tree | undefined {
  const leader = leaderServer(state)
  return leader === null ? undefined : state.servers[leader]?.tree
}

const registeredBrokers = (tree: Tree): BrokerId[] =>
  children(tree, paths.brokerIds)
    .map(Number)
    .sort((a, b) => a - b)

function canExpand(kafka: ZkKafka, topic: TopicName, { assignment }: StoredTopic, live: readonly BrokerId[]): boolean {
  const config = topicConfig(kafka, topic)
  return assignment.length < partitionsAtMost(config) && live.length >= config.replicationFactor
}

/**
 * The topic with all partitions that it can have. The assignment of the new ones starts at the first replica of
 * partition 0.
 */
function expandedTopic(kafka: ZkKafka, topic: TopicName, stored: StoredTopic, live: readonly BrokerId[]) {
  const { assignment } = stored
  const config = topicConfig(kafka, topic)
  const firstPartition = assignment.length
  const preferred = assignment[0]?.[0] ?? 0
  const startIndex = Math.max(
    0,
    live.findIndex((broker) => broker >= preferred),
  )
  const start = { startIndex, shift: startIndex, firstPartition }
  const count = partitionsAtMost(config) - firstPartition
  const added = assignmentFunction(kafka)(live, count, config.replicationFactor, start)
  return { ...stored, assignment: [...assignment.map((replicas) => [...replicas]), ...added] }
}

/** A tool from before 2.8 leaves out the topic id (KAFKA-14190). */
const dropsTopicId = ({ topicExpansion }: ZkBehaviour): boolean => topicExpansion === "writtenWithoutId"
