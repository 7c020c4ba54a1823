import type { Draft } from "immer"
import { original } from "../../engine/draft/index.ts"
import { type Kafka, targetReplicas, topicOf } from "../broker/index.ts"
import type { KraftBehaviour } from "./behaviour.ts"
import { committedVersion, forgetOldVersions } from "./metadata-log.ts"
import type { ActiveController, KraftCluster, Metadata, Version } from "./state.ts"

/** What a new controller remembers: nothing but the brokers that are not fenced. */
export function newController(
  { brokers: all }: Pick<Kafka, "brokers">,
  { failoverSessions }: Pick<KraftBehaviour, "failoverSessions">,
  { brokers }: Metadata,
): Pick<ActiveController, "sessions" | "stopping"> {
  const unfenced = all.filter((broker) => brokers[broker]?.isFenced === false)
  return { sessions: failoverSessions === "unfenced" ? unfenced : [], stopping: {} }
}

/** Nobody gets an answer about records that were not committed when the controller was replaced, though some may be in the end. */
export function dropAnswers(draft: Draft<KraftCluster>, keeps: number): void {
  const { metadataLog, controllerChannels, followers } = draft
  for (const link of Object.keys(controllerChannels))
    controllerChannels[link] = (controllerChannels[link] ?? []).filter(
      (message) => !("committedAt" in message) || message.committedAt <= metadataLog.committed,
    )
  for (const follower of Object.values(followers)) if ((follower.registering ?? 0) > keeps) follower.registering = null
}

/** Everything up to a version is committed. For the properties: records what that means for topics and reassignments. */
export function commit(draft: Draft<KraftCluster>, { offset, metadata }: Version): void {
  const { history, metadataLog } = draft
  const { topics } = committedVersion(draft as KraftCluster).metadata
  const isNew = (version: Version): boolean => version.offset > metadataLog.committed && version.offset <= offset
  const between = (metadataLog as KraftCluster["metadataLog"]).versions.filter(isNew).map(original)
  const seen = [topics, ...between.map((version) => version.metadata.topics)].flatMap((known) => Object.values(known))
  const left = Object.values(metadata.topics).map(({ topicId }) => topicId)
  for (const { topicId } of seen)
    if (!left.includes(topicId) && !history.deletedTopicIds.includes(topicId)) history.deletedTopicIds.push(topicId)
  for (const [partition, registration] of Object.entries(metadata.partitions)) {
    const all = history.reassigned[partition]
    const known = all?.topicId === metadata.topics[topicOf(partition)]?.topicId ? all : undefined
    const target = targetReplicas(registration).join()
    const accepted = known?.asked.findLastIndex((asked) => asked.join() === target) ?? -1
    if (known && accepted > 0) known.asked.splice(0, accepted)
  }
  metadataLog.committed = offset
  forgetOldVersions(draft)
}
