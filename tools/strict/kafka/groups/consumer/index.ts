// The feature `consumer-groups`: commands for the group protocol of KIP-848, in which members only send heartbeats.

import * as fc from "fast-check"
import { command, type StrictFeature } from "../../../core/feature.ts"
import { ask } from "../../operations/index.ts"
import { type KafkaCapabilities, requireApis, type StrictKafkaState } from "../../state.ts"
import { commit, nextOffset, readOffsets } from "../commits.ts"
import { ensureConsumerGroup, join, leave, maxMembers, memberCommand } from "./membership.ts"
import { reconcile, sendHeartbeats } from "./reconcile.ts"
import { consumerRules as rules } from "./rules.ts"
import { commitAfterLeaving, commitInWrongEpoch, heartbeatAfterLeaving, heartbeatInWrongEpoch } from "./zombies.ts"

const addConsumer = memberCommand(5, function* (state, group) {
  if (group.members.length < maxMembers) yield* join(state, group)
})

const consumerHeartbeat = memberCommand(3, (state, group, member) => sendHeartbeats(state, group, [member]))

/**
 * Waits until the group is at rest. Kafka computes a new assignment at most once a second
 * (group.consumer.assignment.interval.ms), so after a run has waited once, only the highest `luck` makes it wait again.
 */
const awaitAssignment = command(4, { luck: fc.nat(19) }, function* (state: StrictKafkaState, { luck }) {
  const { groups } = state
  if (groups.consumers === undefined || (groups.hasWaited && luck < 19)) return
  const group = yield* ensureConsumerGroup(state)
  if (group === undefined) return
  const { epoch } = group
  yield* reconcile(state, group)
  groups.hasWaited ||= group.epoch > epoch
})

const removeConsumer = memberCommand(2, (state, group, member) => leave(state, group, member))

const commitAsConsumer = memberCommand(3, function* (state, { name: group }, { name, epoch, partitions: [own] }) {
  if (own === undefined) return
  const request = { group, offsets: [nextOffset(state, group, own)], member: { name, epoch } }
  yield* commit(state, request, [[rules["consumers-can-commit"], {}]], ` in epoch ${epoch}`)
  yield* readOffsets(state, { group })
})

/** Kafka 4.4 also lists the partitions that a member has yet to revoke. */
const describeConsumers = memberCommand(2, function* (_, { name: group, members, held }) {
  const consumers = members.toSorted((a, b) => a.name.localeCompare(b.name, "en"))
  const withHeld = consumers.map((member) => ({
    ...member,
    partitions: [...new Set([...member.partitions, ...(held.get(member.name) ?? [])])].sort((a, b) => a - b),
  }))
  const expect = [[rules["consumers-are-described"], { consumers }, { consumers: withHeld }]] as const
  yield* ask("describeConsumers", { group }, { says: `describe the consumers of group ${group}`, expect, mayLag: true })
})

/**
 * Says what a server lacks for KIP-848. Kafka 3.9 lists version 0 of ConsumerGroupHeartbeat, and yet refuses it. So a server that
 * has only that version, or that reports feature levels as Kafka does, must also have the feature `group.version` on.
 */
function lacks(offer: KafkaCapabilities): string | undefined {
  const { versions, levels } = offer
  const isOff = levels["metadata.version"] !== undefined || versions.ConsumerGroupHeartbeat?.[1] === 0
  const missing = requireApis("FindCoordinator", "ConsumerGroupHeartbeat")(offer)
  if (missing === undefined && offer.isConsumerProtocolOff === true)
    return "consumer in group.coordinator.rebalance.protocols"
  return missing ?? (isOff && !levels["group.version"] ? "group.version 1" : undefined)
}

/** Groups of KIP-848, whose coordinator assigns the partitions. */
export const consumerGroups: StrictFeature<StrictKafkaState, KafkaCapabilities> = {
  name: "consumer-groups",
  rules,
  commands: {
    "add-consumer": addConsumer,
    "consumer-heartbeat": consumerHeartbeat,
    "await-assignment": awaitAssignment,
    "remove-consumer": removeConsumer,
    "commit-as-consumer": commitAsConsumer,
    "heartbeat-in-wrong-epoch": heartbeatInWrongEpoch,
    "heartbeat-after-leaving": heartbeatAfterLeaving,
    "commit-in-wrong-epoch": commitInWrongEpoch,
    "commit-after-leaving": commitAfterLeaving,
    "describe-consumers": describeConsumers,
  },
  uses: ["add-partitions"],
  lacks,
}
