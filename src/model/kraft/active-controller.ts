/**
 * What the active KRaft controller keeps in memory, and how its responses depend on commits. It responds only when the
 * records behind a response are committed, so a failover drops the responses that still wait.
 */
import type { Draft } from "immer"
import type { Kafka } from "../broker/index.ts"
import type { KraftBehaviour } from "./behaviour.ts"
import { recordCommit } from "./commit-history.ts"
import { forgetOldVersions } from "./metadata-log.ts"
import type {
  ActiveController,
  BrokerRegistration,
  KraftCluster,
  MetadataImage,
  MetadataLog,
  VersionedMetadata,
} from "./state.ts"

/**
 * What a new controller remembers. It has a session for each broker that is not fenced, so that a dead one is fenced
 * when its session expires. It knows of no controlled shutdown (`stopping`).
 */
export function newController(
  { brokers: all }: Pick<Kafka, "brokers">,
  rules: KraftBehaviour,
  { brokers }: MetadataImage,
): Pick<ActiveController, "sessions" | "stopping"> {
  const watched = all.filter((broker) => canBeFenced(rules, brokers[broker]))
  return { sessions: startsWithoutSessions(rules) ? [] : watched, stopping: {} }
}

/** The controller responds to a request once the records behind the response, up to this offset, are committed. */
export const canRespond = (rules: KraftBehaviour, log: MetadataLog, offset: number): boolean =>
  respondsBeforeCommit(rules) || offset <= log.committed

/**
 * Drops the responses about records that were not committed when the controller was replaced, even though the next
 * controller may still commit some of those records. `keeps` is the last offset that survives. `committedAt` is the
 * offset that an AlterPartition response waits for, and `registering` is the offset of a registration whose response
 * the broker waits for.
 */
export function dropResponses(draft: Draft<KraftCluster>, keeps: number): void {
  const { metadataLog, controllerChannels, followers } = draft
  for (const link of Object.keys(controllerChannels))
    controllerChannels[link] = (controllerChannels[link] ?? []).filter(
      (message) => !("committedAt" in message) || message.committedAt <= metadataLog.committed,
    )
  for (const follower of Object.values(followers)) if ((follower.registering ?? 0) > keeps) follower.registering = null
}

/** Everything up to a version is committed. */
export function commit(kafka: Kafka, draft: Draft<KraftCluster>, version: VersionedMetadata): void {
  if (!kafka.isServed) recordCommit(kafka, draft, version)
  draft.metadataLog.committed = version.offset
  forgetOldVersions(draft)
}

/** In 4.0 (KAFKA-19130), a fenced broker got a session too. At its end the broker was fenced again, which can cause an election. */
export const canBeFenced = (rules: KraftBehaviour, registration: BrokerRegistration | undefined): boolean =>
  registration !== undefined && (!registration.isFenced || rules.failoverSessions === "all")

/** KAFKA-18138: a new controller had no session for a broker that had died with the old one, and so never fenced it. */
const startsWithoutSessions = (rules: KraftBehaviour): boolean => rules.failoverSessions === "none"

/** A mutant: the next controller may lack the records behind a response. */
const respondsBeforeCommit = (rules: KraftBehaviour): boolean => rules.answers === "atOnce"
