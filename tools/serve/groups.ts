// What the handlers of group requests share: the call to the model's group coordinator, and conversions for responses.

import { randomBytes } from "node:crypto"
import type { PartitionName } from "../../src/model/broker/ids.ts"
import { validateGroupRequest } from "../../src/model/groups/coordinator/admission.ts"
import type { GroupMetadata } from "../../src/model/groups/coordinator/group.ts"
import type { GroupContext } from "../../src/model/groups/coordinator/operation.ts"
import type { GroupInput, GroupResponse } from "../../src/model/groups/coordinator/requests.ts"
import { renewsSession } from "../../src/model/groups/coordinator/timers.ts"
import type { KafkaResponses } from "../wire/kafka/messages.ts"
import type { BrokerRequestContext } from "./api.ts"
import { groupByTopic } from "./consumer-codec.ts"
import { endDueJoinPhase, restartTimer } from "./group-timers.ts"
import type { ServedOffsetCommit } from "./model/group-shard.ts"
import { topicsAt } from "./topic-index.ts"

/** `offsets.commit.timeout.ms`, which limits each write of the group coordinator. */
export const groupWriteMs = 5000

/**
 * Hands a request to the group coordinator, and restarts the member's timers that it renews. JoinGroup and SyncGroup
 * wait for the other members, so only the other requests time out after `groupWriteMs`.
 */
export async function callGroupCoordinator(
  context: BrokerRequestContext,
  groupId: string,
  input: GroupInput<ServedOffsetCommit>,
  more: Partial<GroupContext> = {},
): Promise<GroupResponse<ServedOffsetCommit>> {
  const { server, broker } = context
  const refusal = validateGroupRequest(groupId, input, (name) => server.number(name))
  if (refusal !== null) return refusal
  const asked = server.driver.groups.submit(broker, groupId, input, more)
  if (input.kind === "JoinGroup" || input.kind === "RemoveMembers")
    endDueJoinPhase(context, groupId, groupAtBroker(context, groupId))
  const isHeld = input.kind === "JoinGroup" || input.kind === "SyncGroup"
  const response = await (isHeld
    ? asked
    : server.clock.within(groupWriteMs, asked, { error: "COORDINATOR_NOT_AVAILABLE" }))
  const group = groupAtBroker(context, groupId)
  if (group && "memberId" in input && renewsSession(group, input, response.error))
    restartTimer(context, groupId, group, "session", input.memberId)
  // A classic member that has joined a KIP-848 group must send its SyncGroup before the timer `memberSync` expires.
  if (group?.type === "consumer" && input.kind === "JoinGroup" && response.error === "NONE")
    restartTimer(context, groupId, group, "memberSync", input.memberId)
  return response
}

export const groupAtBroker = ({ server, broker }: BrokerRequestContext, groupId: string): GroupMetadata | undefined =>
  server.driver.groups.at(broker)?.groups.get(groupId)?.group ?? undefined

/** Kafka 4.0 replaced the group coordinator. The old one reads some requests differently. */
export const hasOldCoordinator = ({ server }: BrokerRequestContext): boolean =>
  server.plan.rules.group.isOldCoordinator === true

/** A KIP-848 group names a member as Kafka names a topic: 16 bytes in Base64. */
export const newConsumerId = (): string => randomBytes(16).toString("base64url")

/**
 * The authorized operations of a group, with one bit for each `AclOperation`. Without ACLs, everybody may read, delete
 * and describe a group, and since 4.0 also describe and alter its settings.
 */
export const groupOperations = (context: BrokerRequestContext): number =>
  hasOldCoordinator(context) ? 0b1_0100_1000 : 0b1101_0100_1000

type Assignment = KafkaResponses["ConsumerGroupDescribe"]["groups"][number]["members"][number]["assignment"]

/** Partitions with the ids of their topics. */
export const toWireAssignment = (
  { server, broker }: BrokerRequestContext,
  names: readonly PartitionName[],
): Assignment => ({
  topicPartitions: groupByTopic(names).flatMap(({ topic: topicName, partitions }) => {
    const topicId = topicsAt(server, broker).byName.get(topicName)?.uuid
    return topicId === undefined ? [] : { topicId, topicName, partitions }
  }),
})
