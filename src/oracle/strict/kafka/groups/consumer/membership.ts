import * as fc from "fast-check"
import type { Expectation, Steps } from "../../../core/exchange.ts"
import { type Command, command } from "../../../core/feature.ts"
import type { Consumer } from "../../operations/groups.ts"
import { ask } from "../../operations/index.ts"
import type { State } from "../../state.ts"
import { type ConsumerGroup, newName, pick } from "../state.ts"
import { heartbeats, reconcile } from "./reconcile.ts"
import { consumerRules as rules } from "./rules.ts"

export const mostMembers = 3

export function* join(state: State, group: ConsumerGroup): Steps {
  group.due = group.epoch + 1
  yield* heartbeats(state, group, [{ name: newName(state.groups, "m"), epoch: 0, partitions: [] }])
}

/** A member leaves. If it is the only one, another one joins first. */
export function* leave(
  state: State,
  group: ConsumerGroup,
  { name }: Consumer,
  expect: readonly Expectation<object>[] = [[rules["consumer-heartbeats-are-accepted"], {}]],
): Steps {
  if (group.members.length === 1) yield* join(state, group)
  const request = { group: group.name, consumers: [{ name, epoch: -1, partitions: [] }] }
  yield* ask("consumerHeartbeats", request, { says: `${name} leaves group ${group.name}`, expect, writes: true })
  group.members = group.members.filter((member) => member.name !== name)
  group.due = group.epoch + 1
}

/** The run's group. A new one has one member, which owns all partitions. */
export function* currentGroup(state: State): Steps<ConsumerGroup | undefined> {
  const { groups, partitions: [reads] = [] } = state
  if (reads === undefined) return undefined
  if (groups.consumers?.reads === reads) return groups.consumers
  const group = { name: newName(groups, "g"), reads, members: [], held: new Map(), epoch: 0, due: 0 }
  groups.consumers = group
  yield* join(state, group)
  yield* reconcile(state, group)
  return groups.consumers
}

/** A command for one member of the run's group. */
export function ofMember(
  weight: number,
  play: (state: State, group: ConsumerGroup, member: Consumer) => Steps,
): Command<State> {
  return command(weight, { member: fc.nat(mostMembers - 1) }, function* (state: State, given) {
    const group = yield* currentGroup(state)
    const member = group && pick(group.members, given.member)
    if (group !== undefined && member !== undefined) yield* play(state, group, member)
  })
}
