// The feature `classic-groups`: commands in which members join, sync, send heartbeats, commit and leave. Each first
// brings the run's group into the phase that it needs (rebalance.ts), so the commands can come in any order.

import * as fc from "fast-check"
import type { ExchangeSteps } from "../../../core/exchange.ts"
import { command, oneOf, type StrictFeature } from "../../../core/feature.ts"
import { errors } from "../../../core/pattern.ts"
import type { JoiningMember } from "../../operations/groups.ts"
import { ask } from "../../operations/index.ts"
import type { RequestingMember } from "../../operations/offsets.ts"
import { type KafkaCapabilities, requireApis, type StrictKafkaState } from "../../state.ts"
import { commit, describeMember, nextOffset, readOffsets, sendRejectedCommit } from "../commits.ts"
import { newName, pick, type StrictClassicGroup } from "../state.ts"
import { deleteGroupWithMembers, describe, describeGroup, listGroups } from "./admin.ts"
import {
  commonProtocols,
  describeHeartbeat,
  ensureGroup,
  ensureSharedGroup,
  ensureStableGroup,
  growGroup,
  leave,
  rebalance,
  senderOf,
} from "./rebalance.ts"
import { classicRules as rules } from "./rules.ts"
import { actAfterLeaving, actInOldGeneration, restartStaticMember } from "./zombies.ts"

const member = fc.nat(2)

const maxMembers = 3

/** All members prefer protocols in the same order. A tie in their vote would let a static member's return change the protocol. */
const protocols = oneOf("range roundrobin", "roundrobin", "range")

const addMember = command(4, { protocols }, function* (state: StrictKafkaState, given) {
  // During a rebalance, the others could finish it before the new member arrives.
  const group = yield* state.groups.classic?.phase === "rebalancing" ? ensureStableGroup(state) : ensureGroup(state)
  if (group === undefined || group.members.length >= maxMembers) return
  const joiner = { name: newName(state.groups, "m"), protocols: given.protocols.split(" "), note: "" }
  if (commonProtocols([joiner, ...group.members]).length > 0) yield* rebalance(state, group, joiner)
})

const joinAgain = command(2, { member }, function* (state: StrictKafkaState, given) {
  const group = yield* ensureGroup(state)
  const joiner = group && pick(group.members, given.member)
  if (group !== undefined && joiner !== undefined) yield* rebalance(state, group, joiner)
})

const joinWithOtherProtocol = command(1, {}, function* (state: StrictKafkaState) {
  const group = yield* ensureStableGroup(state)
  if (group === undefined) return
  const joiner = { name: newName(state.groups, "m"), protocols: ["sticky"], note: "v0" }
  yield* ask(
    "joinGroup",
    { group: group.name, member: joiner, others: group.members, generation: group.generation },
    {
      says: `${joiner.name} joins group ${group.name} with the protocol sticky, which no member supports`,
      expect: [[rules["members-need-a-common-protocol"], { error: "INCONSISTENT_GROUP_PROTOCOL" }]],
      writes: true,
    },
  )
})

const syncGroup = command(3, { isLeaderFirst: fc.boolean() }, function* (state: StrictKafkaState, { isLeaderFirst }) {
  yield* ensureStableGroup(state, isLeaderFirst)
})

const heartbeat = command(2, { member }, function* (state: StrictKafkaState, given) {
  const group = yield* ensureStableGroup(state)
  const one = group && pick(group.members, given.member)
  if (group === undefined || one === undefined) return
  const request = { group: group.name, member: senderOf(group, one) }
  const expect = [[rules["heartbeats-are-accepted"], {}]] as const
  yield* ask("heartbeat", request, { says: describeHeartbeat(group, request.member), expect })
})

/** A member that stays learns that another one has left. */
function* noticeRebalance(group: StrictClassicGroup, stays: RequestingMember): ExchangeSteps {
  const refusal = { error: "REBALANCE_IN_PROGRESS" }
  const { name, protocol } = group
  yield* ask(
    "heartbeat",
    { group: name, member: stays },
    {
      says: describeHeartbeat(group, stays),
      expect: [[rules["heartbeats-announce-a-rebalance"], refusal]],
      mayLag: true,
      writes: true,
    },
  )
  yield* ask(
    "syncGroup",
    { group: name, protocol, members: [stays] },
    {
      says: `${describeMember(stays)} syncs group ${name} in generation ${stays.epoch}`,
      expect: [[rules["rebalances-refuse-a-sync"], refusal]],
    },
  )
}

const removeMember = command(3, { member, commits: fc.boolean() }, function* (state: StrictKafkaState, given) {
  const group = yield* ensureSharedGroup(state)
  const leaver = group && pick(group.members, given.member)
  const stays = group && pick(group.members, given.member + 1)
  if (group === undefined || leaver === undefined || stays === undefined) return
  yield* leave(group, leaver)
  yield* noticeRebalance(group, senderOf(group, stays))
  if (given.commits) yield* commitAs(state, group, stays)
})

const emptyGroup = command(1, {}, function* (state: StrictKafkaState) {
  const group = state.groups.classic
  if (group === undefined) return
  for (const leaver of group.members) yield* leave(group, leaver)
  state.groups.classic = undefined
  yield* describe(state, group)
  yield* readOffsets(state, { group: group.name })
})

/**
 * A member with a rebalance timeout of 50 ms misses a rebalance, and must be dropped. A rebalance waits for the longest timeout
 * among its members, and the members must sync within that time too. So the short timeout counts only once the other member has
 * left, and no slow machine can miss it.
 */
const missRebalance = command(1, {}, function* (state: StrictKafkaState) {
  // JoinGroup has a rebalance timeout only from version 1 on.
  if ((state.offer.versions.JoinGroup?.[1] ?? 0) < 1) return
  // The command needs a group of one, so it abandons any other, and `growGroup` opens a new one.
  if (state.groups.classic?.members.length !== 1) state.groups.classic = undefined
  const group = yield* growGroup(state, { rebalanceTimeout: 50 })
  // The member that has joined last comes first, and is the one with the short timeout.
  const [absent, other] = group?.members ?? []
  if (group === undefined || absent === undefined || other === undefined) return
  // The oracle abandons the group here, because the timeout is about to remove its last member.
  state.groups.classic = undefined
  yield* leave(group, other)
  const request = { group: group.name, member: senderOf(group, absent) }
  yield* ask("heartbeat", request, {
    says: `${describeHeartbeat(group, request.member)}, and does not join again`,
    expect: [[rules["absent-members-are-dropped"], ...errors("UNKNOWN_MEMBER_ID", "ILLEGAL_GENERATION")]],
    mayLag: true,
  })
})

const commitRules = {
  stable: [rules["members-can-commit"], {}],
  rebalancing: [rules["members-commit-before-they-rejoin"], {}],
  joined: [rules["commits-wait-for-the-assignment"], { error: "REBALANCE_IN_PROGRESS" }],
} as const

function* commitAs(state: StrictKafkaState, group: StrictClassicGroup, one: JoiningMember): ExchangeSteps {
  if (state.partitions === undefined) return
  const request = { group: group.name, offsets: [nextOffset(state, group.name, 0)], member: senderOf(group, one) }
  yield* commit(state, request, [commitRules[group.phase]], ` in generation ${group.generation}`)
  yield* readOffsets(state, { group: group.name })
}

const commitAsMember = command(4, { member }, function* (state: StrictKafkaState, given) {
  const group = yield* ensureGroup(state)
  const one = group && pick(group.members, given.member)
  if (group !== undefined && one !== undefined) yield* commitAs(state, group, one)
})

const commitAsOutsider = command(1, {}, function* (state: StrictKafkaState) {
  const group = yield* ensureStableGroup(state)
  if (group === undefined || state.partitions === undefined) return
  yield* sendRejectedCommit(
    state,
    { group: group.name, offsets: [nextOffset(state, group.name, 0)] },
    [[rules["outsiders-cannot-commit"], { error: "UNKNOWN_MEMBER_ID" }]],
    ", without a member id",
  )
})

/** Groups whose members join, and whose leader assigns the partitions. */
export const classicGroups: StrictFeature<StrictKafkaState, KafkaCapabilities> = {
  name: "classic-groups",
  rules,
  commands: {
    "add-member": addMember,
    "join-again": joinAgain,
    "join-with-other-protocol": joinWithOtherProtocol,
    "sync-group": syncGroup,
    "member-heartbeat": heartbeat,
    "remove-member": removeMember,
    "remove-all-members": emptyGroup,
    "miss-rebalance": missRebalance,
    "commit-as-member": commitAsMember,
    "commit-as-outsider": commitAsOutsider,
    "act-in-old-generation": actInOldGeneration,
    "act-after-leaving": actAfterLeaving,
    "restart-static-member": restartStaticMember,
    "describe-group": describeGroup,
    "list-groups": listGroups,
    "delete-group-with-members": deleteGroupWithMembers,
  },
  lacks: requireApis("FindCoordinator", "JoinGroup", "SyncGroup", "Heartbeat", "LeaveGroup"),
}
