// The commands that describe, list and delete a classic consumer group, with the responses that they expect.

import type { ExchangeSteps } from "../../../core/exchange.ts"
import { command } from "../../../core/feature.ts"
import { ask } from "../../operations/index.ts"
import type { StrictKafkaState } from "../../state.ts"
import { hasOffsets } from "../commits.ts"
import type { StrictClassicGroup } from "../state.ts"
import { ensureGroup, namesOf } from "./rebalance.ts"
import { classicRules as rules } from "./rules.ts"

const stateNames = { joined: "CompletingRebalance", stable: "Stable", rebalancing: "PreparingRebalance" } as const

const stateOf = ({ members, phase }: StrictClassicGroup): string => (members.length === 0 ? "Empty" : stateNames[phase])

/** Kafka 4 describes and lists a group only as far as its records are committed, so these reads may lag. */
export function* describe(state: StrictKafkaState, group: StrictClassicGroup): ExchangeSteps {
  const { name, members, phase, assignments } = group
  const right = { state: stateOf(group), members: namesOf(members).sort(), ...(phase === "stable" && { assignments }) }
  // Kafka may drop a group at any time that has neither members nor offsets.
  const dropped =
    members.length > 0 || hasOffsets(state, name) ? [] : [{ state: "Dead" }, { error: "GROUP_ID_NOT_FOUND" }]
  const expect = [[rules["groups-are-described"], right, ...dropped]] as const
  yield* ask("describeGroup", { group: name }, { says: `describe group ${name}`, expect, mayLag: true })
}

export const describeGroup = command(2, {}, function* (state: StrictKafkaState) {
  const group = yield* ensureGroup(state)
  if (group !== undefined) yield* describe(state, group)
})

export const listGroups = command(1, {}, function* (state: StrictKafkaState) {
  const group = yield* ensureGroup(state)
  if (group === undefined) return
  const rule = rules["groups-are-listed"]
  yield* ask(
    "listGroups",
    { group: group.name },
    {
      says: `list the groups of every broker, and look for ${group.name}`,
      expect: [
        [rule, { isListed: true }],
        [rule, { states: [stateOf(group)] }],
      ],
      mayLag: true,
    },
  )
})

export const deleteGroupWithMembers = command(1, {}, function* (state: StrictKafkaState) {
  const group = yield* ensureGroup(state)
  if (group === undefined) return
  const expect = [[rules["groups-with-members-stay"], { error: "NON_EMPTY_GROUP" }]] as const
  yield* ask("deleteGroup", { group: group.name }, { says: `delete group ${group.name}`, expect, writes: true })
})
