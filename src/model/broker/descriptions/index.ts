/**
 * Builds the part of a counterexample's timeline that both modes share: brokers, partitions and clients. A `Story`
 * turns states into text. `summary` gives the columns for one state, `happenings` the events of one step, `messages`
 * what is in flight, `place` the sentence about the violation, and `reasons` why a healed cluster makes no progress.
 * `where` has the details of the violation, which decide what is shown.
 */
import type { Happening, Step, Story, Where } from "../../../engine/index.ts"
import { describeAction, type TimelinePart } from "../../timeline-parts.ts"
import { replicaName, topicOf } from "../names.ts"
import type { BrokerId, DataPlane, PartitionName } from "../state.ts"
import type { StoredMetadata } from "../stored-metadata.ts"
import { actionDescriptions } from "./actions.ts"
import { describeMetadataUpdate } from "./bootstrap-responses.ts"
import { describeAcknowledgements, describeClients } from "./clients.ts"
import { describeDelivery, describeRejections } from "./deliveries.ts"
import { brokerIds, findShownClient, findShownPartitions } from "./focus.ts"
import { describeDataMessages, newPartitionFilter } from "./messages.ts"
import { describeCheckpoint, describeReplica } from "./replicas.ts"
import { describePartitionChange, describeTopicChange, findStoredPartition } from "./stored.ts"
import { explainStuckClient } from "./stuck-client.ts"
import { explainStuckReplicas } from "./stuck-replicas.ts"
import { legend, needlessLegend, summarizeCluster } from "./summary.ts"
import { describeKafkaViolation } from "./violations.ts"

/** Finds the cluster's metadata in a state. */
type MetadataOf<S> = (state: S) => StoredMetadata

/** Describes the step itself. Each mode puts the events of its controller between this part and `createKafkaTimeline`. */
export const kafkaStepDescriptions: TimelinePart<DataPlane> = {
  happenings: (before, after, step) => [
    ...describeDelivery(step),
    ...describeAction(actionDescriptions, step),
    ...describeStoppedBrokers(before, after, step.action),
  ],
}

/** What a trace of a cluster shows: the log of each broker, and the stored leader and ISR of each partition. */
export const createKafkaTimeline = <S extends DataPlane>(metadataOf: MetadataOf<S>): Story<S> => ({
  summary: (state, where) => summarizeCluster(state, metadataOf(state), where),
  happenings: (before, after, step, where) => [
    ...describeRejections(before.fetchChannels, after.fetchChannels, newPartitionFilter(after, where)),
    ...describeRejections(before.clientChannels, after.clientChannels, newPartitionFilter(after, where)),
    ...describeChanges([before, after], [metadataOf(before), metadataOf(after)], step, where),
    ...describeMetadataUpdate(after, step, where),
  ],
  messages: (state, where) => describeDataMessages(state, newPartitionFilter(state, where)),
  place: (_state, where, property) => describeKafkaViolation(where, property),
  reasons: (state, where, _property, isHealed) =>
    isHealed
      ? [
          ...explainStuckClient(state, metadataOf(state), where),
          ...explainStuckReplicas(state, metadataOf(state), where),
        ]
      : [],
  legend,
  needlessLegend,
})

function describeChanges(
  [before, after]: readonly [DataPlane, DataPlane],
  [old, now]: readonly [StoredMetadata, StoredMetadata],
  { action, choice }: Step,
  where: Where,
): readonly Happening[] {
  const shown = findShownPartitions(after, where)
  const { partition: own, broker: source } = choice as Where
  // A step about another partition can be the cause, for example through a thread that both share.
  const partitions = typeof own === "string" && !shown.includes(own) ? [...shown, own] : shown
  return partitions.flatMap((partition) => {
    const stored = findStoredPartition(now, partition)
    const { minInsyncReplicas = 1 } = now.topics[topicOf(partition)] ?? {}
    const ofPartition = [
      ...describePartitionChange(findStoredPartition(old, partition), stored),
      ...sortLeadersFirst(after, partition).flatMap((broker) =>
        [describeReplica, describeCheckpoint].flatMap((describe) =>
          describe(before, after, { broker, partition, stored, minInsyncReplicas }),
        ),
      ),
      ...describeAcknowledgements(before, after, partition),
      ...describeClients(before, after, partition, { shown: findShownClient(where), source }),
    ]
    return [
      ...describeTopicChange(old, now, partition, action),
      ...ofPartition.map((one) => (shown.join() !== partition ? addPartitionName(partition, one) : one)),
    ]
  })
}

/** Adds the partition's name to an event, for timelines that are not about that partition alone. */
const addPartitionName = (partition: PartitionName, { does, implies = [], ...rest }: Happening): Happening => ({
  ...rest,
  does: rest.who === partition ? does : `${does} (${partition})`,
  implies: implies.map((clause) => `${clause} (${partition})`),
})

/** A leader appends before its followers replicate, where a step does both. */
const sortLeadersFirst = (state: DataPlane, partition: PartitionName): readonly BrokerId[] => {
  const leads = (broker: BrokerId): boolean =>
    (state.replicas[replicaName(broker, partition)]?.leadership ?? null) !== null
  const brokers = brokerIds(state)
  return [...brokers.filter(leads), ...brokers.filter((broker) => !leads(broker))]
}

const describeStoppedBrokers = (before: DataPlane, after: DataPlane, action: string): readonly Happening[] =>
  brokerIds(after)
    .filter(
      (id) =>
        action !== "CrashBroker" && before.brokers[id]?.status === "up" && after.brokers[id]?.status === "crashed",
    )
    .map((id) => ({ who: `broker ${id}`, does: describeEnd(action, after, id) }))

/**
 * How a broker has ended in a step other than `CrashBroker`. The broker of a combined node crashes with its controller. With
 * KRaft, `stoppedCleanly` is null if the broker has left no clean shutdown file.
 */
function describeEnd(action: string, after: DataPlane, broker: BrokerId): string {
  const { followers } = after as { readonly followers?: Readonly<Record<BrokerId, { stoppedCleanly: unknown }>> }
  if (action === "FailDisk") return "halts"
  const isKilled = followers?.[broker]?.stoppedCleanly === null && !/^(SendHeartbeat|Stop)/.test(action)
  return action === "FailSite" || action === "CrashController" || isKilled ? "crashes" : "has shut down"
}
