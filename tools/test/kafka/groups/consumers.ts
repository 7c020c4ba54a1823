// Translates the model's requests about KIP-848 consumer groups into Kafka's protocol.

import { randomBytes } from "node:crypto"
import type { StrictResponse } from "../../../strict/core/exchange.ts"
import type { ConsumerAssignment, ConsumerOperations } from "../../../strict/kafka/operations/groups.ts"
import { only } from "../../../wire/kafka/messages.ts"
import type { KafkaCalls } from "../calls.ts"
import { usualTimeout } from "../constraints/constraints.ts"
import type { KafkaRunLink } from "../link.ts"
import { toRejection } from "../refusal.ts"
import type { GroupRegistry, TestedGroup } from "./group.ts"

interface Assignment {
  readonly topicPartitions: readonly { readonly topicId: string; readonly partitions: readonly number[] }[]
}

/** The group subscribes to one topic. */
const partitionsOf = ({ topicPartitions }: Assignment): readonly number[] =>
  topicPartitions.flatMap(({ partitions }) => partitions).sort((a, b) => a - b)

async function heartbeat(
  link: KafkaRunLink,
  group: TestedGroup,
  consumer: ConsumerAssignment,
): Promise<StrictResponse<ConsumerAssignment>> {
  const { name, epoch, partitions } = consumer
  // A member joins with epoch 0, and leaves with epoch −1.
  const isNew = epoch === 0
  link.relyOn("group.consumer.session.timeout.ms")
  // From version 1 on, a member chooses its own id (KIP-1082).
  if (isNew && link.version("ConsumerGroupHeartbeat") >= 1)
    group.memberIds.set(name, randomBytes(16).toString("base64url"))
  if (isNew) group.exits.set(name, (last) => heartbeat(last, group, { name, epoch: -1, partitions: [] }))
  const owned = link.seen === undefined || partitions.length === 0 ? [] : [{ topicId: link.seen.topicId, partitions }]
  const request = {
    ...group.identify({ name }),
    memberEpoch: epoch,
    topicPartitions: epoch < 0 ? null : owned,
    // librdkafka sends the empty pattern too, and its mock cluster dies without it.
    ...(isNew && {
      rebalanceTimeoutMs: usualTimeout,
      subscribedTopicNames: [link.topic],
      subscribedTopicRegex: "",
    }),
  }
  return group.ask(link, async (broker) => {
    const { errorCode, memberId, memberEpoch, assignment } = await link.call(broker, "ConsumerGroupHeartbeat", request)
    if (isNew && memberId) group.memberIds.set(name, memberId)
    if (epoch < 0) group.exits.delete(name)
    // A response has an assignment only if that has changed.
    if (assignment !== null) group.assigned.set(name, partitionsOf(assignment))
    return toRejection(errorCode) ?? { name, epoch: memberEpoch, partitions: group.assigned.get(name) ?? [] }
  })
}

export function createConsumerCalls(link: KafkaRunLink, registry: GroupRegistry): KafkaCalls<keyof ConsumerOperations> {
  return {
    async consumerHeartbeats({ group, consumers: senders }) {
      const consumers: ConsumerAssignment[] = []
      for (const sender of senders) {
        const response = await heartbeat(link, registry.get(group), sender)
        if (response.error !== undefined) return { error: response.error }
        consumers.push(response)
      }
      return { consumers }
    },
    describeConsumers({ group: name }) {
      const group = registry.get(name)
      return group.ask(link, async (broker) => {
        const { groups } = await link.call(broker, "ConsumerGroupDescribe", { groupIds: [group.id] })
        const { errorCode, members } = only(groups)
        const consumers = members.map(({ memberId, memberEpoch, assignment }) => ({
          name: group.nameOf(memberId),
          epoch: memberEpoch,
          partitions: partitionsOf(assignment),
        }))
        return toRejection(errorCode) ?? { consumers: consumers.sort((a, b) => a.name.localeCompare(b.name, "en")) }
      })
    },
  }
}
