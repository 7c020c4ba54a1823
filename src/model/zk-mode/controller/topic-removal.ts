import type { Draft } from "immer"
import { topicOf } from "../../broker/names.ts"
import type { BrokerId, PartitionName, TopicName } from "../../broker/state.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"
import { markFinished } from "./assignments.ts"
import { dropHolds, setReplicaDeletion } from "./deletion-state.ts"
import { targetsOf } from "./reassignment-start.ts"
import { controllerIn } from "./state.ts"
import { deletesInReassignment, dropsHoldWithTopic, removesRequestWithTopic } from "./topic-deletion.variants.ts"
import { resumeElections } from "./unelected.ts"
import { setTracked } from "./untracked-replicas.ts"

/**
 * The topic is gone from ZooKeeper, removed by the last write or by an earlier one whose response was lost. The
 * controller forgets it, except that its partitions still count as being reassigned, and that a hold on its deletion
 * stays (ControllerContext.removeTopic). Its requests stay in /admin/reassign_partitions too.
 *
 * A reassignment that stays is `stalled`, so it takes no further step. All other calls here clear what the controller
 * has noted about the topic, so that a later topic of the same name starts afresh.
 */
export function forgetTopic(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId, topic: TopicName): void {
  const controller = controllerIn(draft, me)
  const topicId = controller.topics[topic]?.topicId
  if (topicId !== undefined) draft.history.deletedTopicIds.push(topicId)
  const isOfTopic = (partition: PartitionName): boolean => topicOf(partition) === topic
  for (const [partition, target] of Object.entries(targetsOf(controller))) {
    if (!isOfTopic(partition)) continue
    if (removesRequestWithTopic(kafka)) markFinished(kafka, controller, partition, target)
    if (deletesInReassignment(kafka)) delete controller.reassignments[partition]
    else controller.reassignments[partition] = { kind: "stalled" }
  }
  for (const partition of kafka.partitions.filter(isOfTopic)) {
    delete controller.states[partition]
    delete controller.unseenWrites?.[partition]
    setTracked(controller, partition, kafka.brokers, true)
  }
  resumeElections(controller, isOfTopic)
  controller.notCreated &&= controller.notCreated.filter((partition) => !isOfTopic(partition))
  // A later topic of this name starts with the brokers' default, so the name leaves the list only if that default is `off`.
  if (kafka.behaviour.uncleanElection === "off")
    controller.uncleanTopics &&= controller.uncleanTopics.filter((other) => other !== topic)
  delete controller.settingsVersions?.[topic]
  if (dropsHoldWithTopic(kafka)) dropHolds(controller, [topic])
  for (const broker of kafka.brokers) setReplicaDeletion(controller, topic, broker, undefined)
  delete controller.topics[topic]
  delete controller.deletions[topic]
}
