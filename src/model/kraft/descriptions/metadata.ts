/**
 * Text for counterexamples with KRaft: what the controller has decided about brokers in one step, and why a broker
 * stays out of a healed cluster. `was` and `is` are a broker's registration before and after the step. `selectWhere`
 * keeps the entries whose condition holds.
 */
import type { Happening, Where } from "../../../engine/index.ts"
import { brokerIds, findShownPartitions } from "../../broker/descriptions/focus.ts"
import { type BrokerId, brokerProcess } from "../../broker/index.ts"
import { isUp } from "../../broker/liveness.ts"
import { connected } from "../../network/channels.ts"
import { selectWhere } from "../../timeline-parts.ts"
import { listsDeletedTopic } from "../controller/elr-index.ts"
import { hasRemovedLastLeader } from "../controller/lock-outs.ts"
import { newestVersion } from "../metadata-log.ts"
import { controllerProcess } from "../names.ts"
import { isSameVersion } from "../quorum/voters.ts"
import type { BrokerRegistration, KraftCluster, MetadataImage } from "../state.ts"

/** Whether a new controller lacks the newest decision of the last one. */
export function hasLostMetadata(before: KraftCluster, after: KraftCluster): boolean {
  const newest = newestVersion(before)
  const { versions } = after.metadataLog
  const isForgotten = versions.every(({ offset }) => offset > newest.offset)
  return !isForgotten && !versions.some((version) => isSameVersion(version, newest))
}

/** What the controller has decided about brokers. */
export function describeMetadataLog(before: KraftCluster, after: KraftCluster, where: Where): readonly Happening[] {
  const old = newestVersion(before)
  const now = newestVersion(after)
  if (hasLostMetadata(before, after))
    return [{ who: "the new controller", does: `lacks the metadata at offset ${old.offset}`, isTurn: true }]
  return brokerIds(after).flatMap((id) => {
    const was = old.metadata.brokers[id]
    const is = now.metadata.brokers[id]
    const isOut = is?.isFenced && was?.isFenced === false
    const kept = isOut ? describeKeptRoles([old.metadata, now.metadata], id, findShownPartitions(after, where)) : []
    const { mustRead, unreported = {} } = after.followers[id] ?? {}
    const added = Object.keys(unreported).filter((one) => before.followers[id]?.unreported?.[one] === undefined)
    const stopsAt = after.controller.stopping[id]
    const waits = selectWhere(
      [
        mustRead !== undefined && mustRead !== before.followers[id]?.mustRead,
        `stays fenced until it has read offset ${mustRead}`,
      ],
      [
        stopsAt !== undefined && stopsAt !== before.controller.stopping[id],
        `may stop once the others have read offset ${stopsAt}`,
      ],
      [added.length > 0, `does not report the log directory of ${added.join(", ")}`],
    )
    const who = `broker ${id}`
    return [...describeRegistration(who, was, is), ...[...kept, ...waits].map((does) => ({ who, does }))]
  })
}

function describeRegistration(
  who: string,
  was: BrokerRegistration | undefined,
  is: BrokerRegistration | undefined,
): readonly Happening[] {
  if (is === undefined) return selectWhere([was, { who, does: "is unregistered" }])
  return selectWhere<Happening>(
    [was?.epoch !== is.epoch, { who, does: `registers with broker epoch ${is.epoch}`, isRoutine: true }],
    [was?.isFenced === false && is.isFenced, { who, does: "is fenced" }],
    [was?.isFenced && !is.isFenced, { who, does: "is unfenced", isRoutine: true }],
    [is.isStopping && !was?.isStopping, { who, does: "is marked as shutting down", isRoutine: true }],
  )
}

/**
 * A broker should lose its leaderships in the decision that fences it, so the timeline points out any that it keeps.
 */
const describeKeptRoles = (
  [old, { partitions }]: readonly [MetadataImage, MetadataImage],
  broker: BrokerId,
  shown: readonly string[],
): readonly string[] =>
  shown
    .filter((partition) => partitions[partition]?.leader === broker && old.partitions[partition]?.leader === broker)
    .map((partition) => `stays the leader of ${partition} in epoch ${partitions[partition]?.leaderEpoch}`)

/** Why brokers of a cluster at rest take no part in it, or still count although they are gone. */
export function explainStuckBrokers(state: KraftCluster, where: Where): readonly string[] {
  const { offset, metadata } = newestVersion(state)
  const { brokers } = metadata
  return brokerIds(state).flatMap((id) => {
    const problems = selectWhere(
      [!connected(state.links, brokerProcess(id), controllerProcess), "cannot reach the controller"],
      [brokers[id]?.epoch !== state.brokers[id]?.brokerEpoch, "has no registration of its own"],
      [brokers[id]?.isFenced, "is fenced"],
      [brokers[id]?.isStopping, "is marked as shutting down"],
      [
        "answers" in where && where.broker === id && state.followers[id]?.position === offset,
        "has read all metadata, but has not applied it",
      ],
    )
    const isForgotten = brokers[id]?.isFenced === false && !state.controller.sessions.includes(id)
    const overlooked = selectWhere([
      isForgotten,
      "is never fenced, because the controller has no session for it that could expire",
    ])
    const shown = (isUp(state, id) ? problems.slice(0, 1) : overlooked).map((text) => `Broker ${id} ${text}.`)
    return isUp(state, id) && brokers[id]?.isFenced ? [...shown, ...explainLockOut(metadata, id)] : shown
  })
}

/** Why the controller may throw at the requests of a broker that cannot join. */
const explainLockOut = (metadata: MetadataImage, broker: BrokerId): readonly string[] => [
  ...selectWhere([
    listsDeletedTopic(metadata, broker),
    `The controller's index of eligible replicas still lists broker ${broker} for a deleted topic.`,
  ]),
  ...Object.entries(metadata.partitions)
    .filter(([, partition]) => hasRemovedLastLeader(partition))
    .map(
      ([name, { lastLeader }]) =>
        `Broker ${lastLeader} is the last known leader of ${name}, but is not one of its replicas.`,
    ),
]
