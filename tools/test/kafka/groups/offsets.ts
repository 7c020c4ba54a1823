// Translates the model's requests about committed offsets and coordinators into Kafka's protocol.

import type { StrictResponse } from "../../../strict/core/exchange.ts"
import { largeMetadata } from "../../../strict/kafka/groups/offsets.ts"
import type { OffsetOperations } from "../../../strict/kafka/operations/offsets.ts"
import { DecodeError } from "../../../wire/decode-error.ts"
import { uuid } from "../../../wire/kafka/fields.ts"
import { only } from "../../../wire/kafka/messages.ts"
import type { KafkaCalls } from "../calls.ts"
import type { KafkaRunLink } from "../link.ts"
import { topicIdOf } from "../logs/routing.ts"
import { isRetriable, toRejection } from "../refusal.ts"
import type { GroupRegistry, TestedGroup } from "./group.ts"

type Fetch = OffsetOperations["fetchOffsets"]

/** Version 0 of OffsetCommit and OffsetFetch keeps offsets in ZooKeeper, where no request can remove them. */
const firstVersion = 1

/** The lowest version that has all the features which a request uses. */
const since = (...versions: readonly (number | false)[]): number =>
  Math.max(firstVersion, ...versions.filter((version) => version !== false))

const topicOf = (link: KafkaRunLink) => ({ name: link.topic, topicId: topicIdOf(link) ?? uuid.fallback })

/** From version 10 on, a request needs the id of the topic. */
const lastVersion = (link: KafkaRunLink): number | undefined => (topicIdOf(link) === undefined ? 9 : undefined)

async function commit(
  link: KafkaRunLink,
  group: TestedGroup,
  broker: number,
  { offsets, member }: OffsetOperations["commitOffsets"]["request"],
): Promise<StrictResponse<object>> {
  if (offsets.some(({ metadata }) => metadata.length >= largeMetadata)) link.require("largeRecords")
  const { settings } = link.brokers.constraints
  // If the setting is hidden, its smallest possible value of one minute is assumed.
  link.relyOn(
    "offsets.retention.minutes",
    60_000 * (settings.areHidden ? 1 : settings.least("offsets.retention.minutes")),
  )
  const partitions = offsets.map(({ partition, offset, metadata, leaderEpoch }) => ({
    partitionIndex: partition,
    committedOffset: BigInt(offset),
    committedLeaderEpoch: leaderEpoch,
    committedMetadata: metadata,
  }))
  const sender = member && { ...group.identify(member), generationIdOrMemberEpoch: member.epoch }
  const request = { groupId: group.id, ...sender, topics: [{ ...topicOf(link), partitions }] }
  const minVersion = since(
    offsets.some(({ leaderEpoch }) => leaderEpoch >= 0) && 6,
    member?.instance !== undefined && 7,
    member !== undefined && !group.isClassic && 9,
  )
  const { topics } = await link.call(broker, "OffsetCommit", request, { minVersion, maxVersion: lastVersion(link) })
  const answered = topics.flatMap((topic) => topic.partitions)
  if (answered.length !== offsets.length)
    throw new DecodeError(`expected a response for ${offsets.length} partitions, found ${answered.length}`)
  return toRejection(...answered.map(({ errorCode }) => errorCode)) ?? {}
}

async function fetch(
  link: KafkaRunLink,
  registry: GroupRegistry,
  broker: number,
  given: Fetch["request"],
): Promise<StrictResponse<Fetch["answer"]>> {
  const { partitions, asksForAll = false, requireStable = false, after } = given
  const groupId = registry.get(given.group).id
  const topics = asksForAll ? null : [{ ...topicOf(link), partitionIndexes: partitions }]
  // `after` is another group, which the same request names first.
  const groups = [...(after === undefined ? [] : [registry.get(after).id]), groupId].map((id) => ({
    groupId: id,
    topics,
  }))
  const minVersion = since(asksForAll && 2, requireStable && 7, after !== undefined && 8)
  const sendOptions = { minVersion, maxVersion: lastVersion(link) }
  const version = link.version("OffsetFetch", sendOptions)
  const response = await link.call(broker, "OffsetFetch", { groupId, topics, groups, requireStable }, sendOptions)
  const own = version < 8 ? response : only(response.groups.filter((group) => group.groupId === groupId))
  const entries = own.topics.flatMap((topic) => topic.partitions)
  const refused = toRejection(own.errorCode, ...entries.map(({ errorCode }) => errorCode))
  if (refused !== undefined) return refused
  // Clients read a partition that is left out as one without an offset.
  const found = partitions.map((partition) => entries.find(({ partitionIndex }) => partitionIndex === partition))
  return {
    offsets: found.map((entry) => Number(entry?.committedOffset ?? -1)),
    metadata: found.map((entry) => entry?.metadata ?? ""),
    ...(version >= 5 && { leaderEpochs: found.map((entry) => entry?.committedLeaderEpoch ?? -1) }),
  }
}

async function findCoordinatorAt(
  link: KafkaRunLink,
  broker: number,
  { id }: TestedGroup,
): Promise<StrictResponse<{ readonly broker: number }>> {
  const response = await link.call(broker, "FindCoordinator", { key: id, coordinatorKeys: [id] })
  const { errorCode, nodeId } = link.version("FindCoordinator") < 4 ? response : only(response.coordinators)
  return toRejection(errorCode) ?? { broker: nodeId }
}

export function createOffsetCalls(link: KafkaRunLink, registry: GroupRegistry): KafkaCalls<keyof OffsetOperations> {
  const { ids } = link.brokers
  return {
    async commitOffsets(request) {
      const group = registry.get(request.group)
      if (request.isAstray !== true) return group.ask(link, (broker) => commit(link, group, broker, request))
      // With `isAstray`, the commit goes to a broker that is not the coordinator. This lookup only finds out which one is.
      const found = await group.ask<StrictResponse<{ readonly broker: number }>>(link, async (broker) => ({ broker }))
      return found.error === undefined
        ? commit(link, group, ids.find((id) => id !== found.broker) ?? found.broker, request)
        : found
    },
    fetchOffsets: (request) =>
      registry.get(request.group).ask(link, (broker) => fetch(link, registry, broker, request)),
    deleteGroup({ group: name }) {
      const group = registry.get(name)
      return group.ask(link, async (broker) => {
        const { results } = await link.call(broker, "DeleteGroups", { groupsNames: [group.id] })
        return toRejection(only(results).errorCode) ?? {}
      })
    },
    async findCoordinator({ group }) {
      const named = new Set<number>()
      for (const broker of ids) {
        const found = await link.until(
          () => findCoordinatorAt(link, broker, registry.get(group)),
          (response) => !isRetriable(response),
        )
        if (found.error !== undefined) return { error: found.error }
        named.add(found.broker)
      }
      return { coordinators: ids.filter((id) => named.has(id)).length }
    },
  }
}
