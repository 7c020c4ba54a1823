// Commands that test fencing in a classic group. A zombie is a member that continues with an old generation, after it
// has left, or after another process took its instance id. Its heartbeats, syncs and commits must be rejected.

import * as fc from "fast-check"
import type { ExchangeSteps, RuleExpectation } from "../../../core/exchange.ts"
import { command, oneOf } from "../../../core/feature.ts"
import { anyError } from "../../../core/pattern.ts"
import type { JoiningMember } from "../../operations/groups.ts"
import { ask } from "../../operations/index.ts"
import type { RequestingMember } from "../../operations/offsets.ts"
import type { KafkaCapabilities, StrictKafkaState } from "../../state.ts"
import { describeMember, nextOffset, sendRejectedCommit } from "../commits.ts"
import { newName, pick, type StrictClassicGroup } from "../state.ts"
import {
  describeHeartbeat,
  ensureSharedGroup,
  ensureStableGroup,
  growGroup,
  leave,
  rebalance,
  senderOf,
} from "./rebalance.ts"
import { classicRules as rules } from "./rules.ts"

const takes = { member: fc.nat(2), request: oneOf("heartbeat", "sync", "commit", "commit") }

type Request = "heartbeat" | "sync" | "commit"

const refusals = {
  "old-generations-are-illegal": "ILLEGAL_GENERATION",
  "former-members-are-unknown": "UNKNOWN_MEMBER_ID",
  "replaced-instances-are-fenced": "FENCED_INSTANCE_ID",
} as const

/** A member that has lost its place in a stable group acts as if it still had it. */
function* sendAsZombie(
  state: StrictKafkaState,
  group: StrictClassicGroup,
  member: RequestingMember,
  request: Request,
  why: keyof typeof refusals,
): ExchangeSteps {
  const error = refusals[why]
  const expect: readonly RuleExpectation<object>[] = [
    [rules[request === "commit" ? "zombies-cannot-commit" : "zombies-are-refused"], anyError(error)],
    [rules[why], { error }],
  ]
  const { name, protocol } = group
  const inGeneration = ` in generation ${member.epoch}`
  if (request === "heartbeat")
    yield* ask("heartbeat", { group: name, member }, { says: describeHeartbeat(group, member), expect, writes: true })
  else if (request === "sync") {
    const says = `${describeMember(member)} syncs group ${name}${inGeneration}`
    yield* ask("syncGroup", { group: name, protocol, members: [member] }, { says, expect, writes: true })
  } else if (state.partitions !== undefined)
    yield* sendRejectedCommit(
      state,
      { group: name, offsets: [nextOffset(state, name, 0)], member },
      expect,
      inGeneration,
    )
}

export const actInOldGeneration = command(2, takes, function* (state: StrictKafkaState, given) {
  const before = yield* ensureStableGroup(state)
  const member = before && pick(before.members, given.member)
  if (before === undefined || member === undefined) return
  const zombie = senderOf(before, member)
  const group = (yield* rebalance(state, before, member)) && (yield* ensureStableGroup(state))
  if (group !== undefined) yield* sendAsZombie(state, group, zombie, given.request, "old-generations-are-illegal")
})

export const actAfterLeaving = command(2, takes, function* (state: StrictKafkaState, given) {
  let group = yield* ensureSharedGroup(state)
  const member = group && pick(group.members, given.member)
  if (group === undefined || member === undefined) return
  yield* leave(group, member)
  group = yield* ensureStableGroup(state)
  // The former member sends the current generation, so only its member id can show that it is a zombie.
  if (group !== undefined)
    yield* sendAsZombie(state, group, senderOf(group, member), given.request, "former-members-are-unknown")
})

/** Whether the server has the versions in which these requests carry a `group.instance.id`. */
const hasStaticMembers = ({ versions }: KafkaCapabilities): boolean =>
  Object.entries({ JoinGroup: 5, SyncGroup: 3, Heartbeat: 3, LeaveGroup: 3 }).every(
    ([api, since]) => (versions[api]?.[1] ?? 0) >= since,
  )

const isStatic = ({ instance }: JoiningMember): boolean => instance !== undefined

/** A new process with the instance id of `old` takes its place and its assignment. */
function* replace(state: StrictKafkaState, group: StrictClassicGroup, old: JoiningMember): ExchangeSteps {
  const { name, generation, protocol } = group
  const member = { ...old, name: newName(state.groups, "m") }
  const others = group.members.filter((other) => other !== old)
  yield* ask(
    "joinGroup",
    { group: name, member, others, generation },
    {
      says: `${old.name} restarts, and joins group ${name} as ${describeMember(member)} without a member id`,
      expect: [[rules["static-members-return-quietly"], { generations: [generation] }]],
      writes: true,
    },
  )
  const { [old.name]: share = "", ...shares } = group.assignments
  group.members = [member, ...others]
  group.assignments = { ...shares, [member.name]: share }
  yield* ask(
    "syncGroup",
    { group: name, protocol, members: [senderOf(group, member)] },
    {
      says: `${describeMember(member)} syncs group ${name} in generation ${generation}`,
      expect: [[rules["members-get-their-own-assignment"], { assignments: { [member.name]: share } }]],
      writes: true,
    },
  )
}

export const restartStaticMember = command(
  2,
  { request: takes.request },
  function* (state: StrictKafkaState, { request }) {
    if (!hasStaticMembers(state.offer)) return
    let group = yield* ensureStableGroup(state)
    if (group?.members.some(isStatic) === false) group = yield* growGroup(state, { instance: "i1" })
    const old = group?.members.find(isStatic)
    if (group === undefined || old === undefined) return
    yield* replace(state, group, old)
    yield* sendAsZombie(state, group, senderOf(group, old), request, "replaced-instances-are-fenced")
  },
)
