// Lets members join and leave the run's KIP-848 group, and creates that group for the first command that needs it.

import * as fc from "fast-check"
import type { ExchangeSteps, RuleExpectation } from "../../../core/exchange.ts"
import { command, type StrictCommand } from "../../../core/feature.ts"
import type { ConsumerAssignment } from "../../operations/groups.ts"
import { ask } from "../../operations/index.ts"
import type { StrictKafkaState } from "../../state.ts"
import { newName, pick, type StrictConsumerGroup } from "../state.ts"
import { reconcile, sendHeartbeats } from "./reconcile.ts"
import { consumerRules as rules } from "./rules.ts"

export const maxMembers = 3

export function* join(state: StrictKafkaState, group: StrictConsumerGroup): ExchangeSteps {
  group.due = group.epoch + 1
  // A heartbeat with epoch 0 joins the group, and one with epoch -1 leaves it.
  yield* sendHeartbeats(state, group, [{ name: newName(state.groups, "m"), epoch: 0, partitions: [] }])
}

/** A member leaves. If it is the only one, another one joins first. */
export function* leave(
  state: StrictKafkaState,
  group: StrictConsumerGroup,
  { name }: ConsumerAssignment,
  expect: readonly RuleExpectation<object>[] = [[rules["consumer-heartbeats-are-accepted"], {}]],
): ExchangeSteps {
  if (group.members.length === 1) yield* join(state, group)
  const request = { group: group.name, consumers: [{ name, epoch: -1, partitions: [] }] }
  yield* ask("consumerHeartbeats", request, { says: `${name} leaves group ${group.name}`, expect, writes: true })
  group.members = group.members.filter((member) => member.name !== name)
  group.due = group.epoch + 1
}

/** The run's group. A new one has one member, which owns all partitions. */
export function* ensureConsumerGroup(state: StrictKafkaState): ExchangeSteps<StrictConsumerGroup | undefined> {
  const { groups, partitions: [reads] = [] } = state
  if (reads === undefined) return undefined
  // `reads` is the topic's first partition. A recreated topic has a new object there, and so gets a new group.
  if (groups.consumers?.reads === reads) return groups.consumers
  const group = { name: newName(groups, "g"), reads, members: [], held: new Map(), epoch: 0, due: 0 }
  groups.consumers = group
  yield* join(state, group)
  yield* reconcile(state, group)
  return groups.consumers
}

/** A command for one member of the run's group. */
export function memberCommand(
  weight: number,
  run: (state: StrictKafkaState, group: StrictConsumerGroup, member: ConsumerAssignment) => ExchangeSteps,
): StrictCommand<StrictKafkaState> {
  return command(weight, { member: fc.nat(maxMembers - 1) }, function* (state: StrictKafkaState, given) {
    const group = yield* ensureConsumerGroup(state)
    const member = group && pick(group.members, given.member)
    if (group !== undefined && member !== undefined) yield* run(state, group, member)
  })
}
