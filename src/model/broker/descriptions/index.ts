import type { Happening, Step, Story, Where } from "../../../engine/index.ts"
import { deedIn, type StoryPart } from "../../story-parts.ts"
import { replicaName, topicOf } from "../names.ts"
import type { BrokerId, DataPlane, PartitionName } from "../state.ts"
import type { StoredMetadata } from "../stored-metadata.ts"
import { answerNews } from "./answers.ts"
import { acknowledgements, clientNews } from "./clients.ts"
import { deeds } from "./deeds.ts"
import { deliveryOf, refusals } from "./deliveries.ts"
import { brokerIds, clientTold, partitionsTold } from "./focus.ts"
import { dataMessages, toldBy } from "./messages.ts"
import { placeOf } from "./places.ts"
import { checkpointNews, replicaNews } from "./replicas.ts"
import { partitionNews, storedIn, topicNews } from "./stored.ts"
import { stuckClient } from "./stuck-client.ts"
import { stuckReplicas } from "./stuck-replicas.ts"
import { legend, summaryOf } from "./summary.ts"

/** Finds the cluster's metadata in a state. */
type MetadataOf<S> = (state: S) => StoredMetadata

/** Describes the step itself. Each mode puts the events of its controller between this part and `kafkaStory`. */
export const kafkaDeeds: StoryPart<DataPlane> = {
  happenings: (before, after, step) => [
    ...deliveryOf(step),
    ...deedIn(deeds, step),
    ...stopped(before, after, step.action),
  ],
}

/** What a trace of a cluster shows: the log of each broker, and the stored leader and ISR of each partition. */
export const kafkaStory = <S extends DataPlane>(metadataOf: MetadataOf<S>): Story<S> => ({
  summary: (state, where) => summaryOf(state, metadataOf(state), where),
  happenings: (before, after, step, where) => [
    ...refusals(before.fetchChannels, after.fetchChannels, toldBy(after, where)),
    ...refusals(before.clientChannels, after.clientChannels, toldBy(after, where)),
    ...news([before, after], [metadataOf(before), metadataOf(after)], step, where),
    ...answerNews(after, step, where),
  ],
  messages: (state, where) => dataMessages(state, toldBy(state, where)),
  place: (_state, where, property) => placeOf(where, property),
  reasons: (state, where, _property, isHealed) =>
    isHealed
      ? [...stuckClient(state, metadataOf(state), where), ...stuckReplicas(state, metadataOf(state), where)]
      : [],
  legend,
})

function news(
  [before, after]: readonly [DataPlane, DataPlane],
  [old, now]: readonly [StoredMetadata, StoredMetadata],
  { choice }: Step,
  where: Where,
): readonly Happening[] {
  const told = partitionsTold(after, where)
  const { partition: own, broker: source } = choice as Where
  // A step about another partition can be the cause, for example through a thread that both share.
  const partitions = typeof own === "string" && !told.includes(own) ? [...told, own] : told
  return partitions.flatMap((partition) => {
    const stored = storedIn(now, partition)
    const { minInsyncReplicas = 1 } = now.topics[topicOf(partition)] ?? {}
    const ofPartition = [
      ...partitionNews(storedIn(old, partition), stored),
      ...leadersFirst(after, partition).flatMap((broker) =>
        [replicaNews, checkpointNews].flatMap((tell) =>
          tell(before, after, { broker, partition, stored, minInsyncReplicas }),
        ),
      ),
      ...acknowledgements(before, after, partition),
      ...clientNews(before, after, partition, { told: clientTold(where), source }),
    ]
    return [
      ...topicNews(old, now, partition),
      ...ofPartition.map((one) => (told.join() !== partition ? naming(partition, one) : one)),
    ]
  })
}

/** A clause names its partition, unless the timeline is of that one alone. */
const naming = (partition: PartitionName, { does, implies = [], ...rest }: Happening): Happening => ({
  ...rest,
  does: rest.who === partition ? does : `${does} (${partition})`,
  implies: implies.map((clause) => `${clause} (${partition})`),
})

/** A leader appends before its followers replicate, where a step does both. */
const leadersFirst = (state: DataPlane, partition: PartitionName): readonly BrokerId[] => {
  const leads = (broker: BrokerId): boolean =>
    (state.replicas[replicaName(broker, partition)]?.leadership ?? null) !== null
  const brokers = brokerIds(state)
  return [...brokers.filter(leads), ...brokers.filter((broker) => !leads(broker))]
}

const stopped = (before: DataPlane, after: DataPlane, action: string): readonly Happening[] =>
  brokerIds(after)
    .filter(
      (id) =>
        action !== "CrashBroker" && before.brokers[id]?.status === "up" && after.brokers[id]?.status === "crashed",
    )
    .map((id) => ({ who: `broker ${id}`, does: action === "FailSite" ? "crashes" : "has shut down" }))
