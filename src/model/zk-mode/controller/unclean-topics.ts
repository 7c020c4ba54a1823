import type { Draft } from "immer"
import { topicOf } from "../../broker/names.ts"
import type { ZkKafka } from "../kafka.ts"
import { paths } from "../paths.ts"
import { allowsUncleanElection } from "../topic-settings.ts"
import type { ReadResults } from "./read-results.ts"
import type { ZkController } from "./state.ts"
import { resumeElections } from "./unelected.ts"

/**
 * Takes over which topics allow unclean elections, if the event has read their settings. Any change of the settings of
 * such a topic starts its elections (KafkaController.processTopicUncleanLeaderElectionEnable). A change shows as a new
 * version of the settings node. It resumes the elections that were postponed for the topic's `offline` partitions.
 */
export function updateSettings(kafka: ZkKafka, controller: Draft<ZkController>, found: ReadResults): void {
  const nodeOf = (topic: string) => found.get(paths.topicConfig(topic))
  if (!kafka.topics.some(nodeOf)) return
  const byDefault = kafka.behaviour.uncleanElection === "on"
  controller.uncleanTopics = kafka.topics.filter((topic) => allowsUncleanElection(nodeOf(topic), byDefault))
  for (const topic of kafka.topics) {
    const version = nodeOf(topic)?.version ?? 0
    if (version === (controller.settingsVersions?.[topic] ?? 0)) continue
    controller.settingsVersions = { ...controller.settingsVersions, [topic]: version }
    if (allowsUncleanElection(nodeOf(topic)))
      resumeElections(controller, (partition, state) => topicOf(partition) === topic && state === "offline")
  }
}
