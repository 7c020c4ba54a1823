// The steps of the classic group protocol that the commands share: a round of JoinGroup, then SyncGroup, and
// LeaveGroup. The `ensure` functions send whatever is needed to reach a phase. If the members' responses disagree, the
// oracle gives up that group, and the next command opens a new one.

import type { ExchangeSteps, RuleExpectation, StrictResponse } from "../../../core/exchange.ts"
import { anyError, FieldMatcher, type ResponsePattern } from "../../../core/pattern.ts"
import { firstMember, type JoiningMember, type JoinRound, metadataOf } from "../../operations/groups.ts"
import { ask } from "../../operations/index.ts"
import type { RequestingMember } from "../../operations/offsets.ts"
import type { StrictKafkaState } from "../../state.ts"
import { describeMember } from "../commits.ts"
import { newName, type StrictClassicGroup } from "../state.ts"
import { classicRules as rules } from "./rules.ts"

/** Steps that return the group in the phase that they have reached, or undefined if a response has made the oracle give it up. */
type Reached = ExchangeSteps<StrictClassicGroup | undefined>

export const namesOf = (members: readonly { readonly name: string }[]): string[] => members.map(({ name }) => name)

export const senderOf = ({ generation }: StrictClassicGroup, { name, instance }: JoiningMember): RequestingMember => ({
  name,
  instance,
  epoch: generation,
})

export const commonProtocols = (members: readonly JoiningMember[]): readonly string[] =>
  firstMember.protocols.filter((protocol) => members.every(({ protocols }) => protocols.includes(protocol)))

/**
 * What must hold when these members have joined together. Each list in a `JoinRound` has the distinct values among their
 * responses, so a list of one means that they agree. `lastGeneration` is -1 for a new group.
 */
function expectJoinRound(
  members: readonly JoiningMember[],
  lastGeneration: number,
): readonly RuleExpectation<JoinRound>[] {
  const generations = (says: string, test: (all: readonly number[]) => boolean): ResponsePattern<JoinRound> => ({
    generations: new FieldMatcher<readonly number[]>(says, [Math.max(lastGeneration, 0) + 1], test),
  })
  const common = commonProtocols(members)
  const withMetadata = common.map((protocol) => ({
    protocols: [protocol],
    metadata: Object.fromEntries(members.map((member) => [member.name, metadataOf(member, protocol)])),
  }))
  return [
    [rules["members-can-join"], {}],
    [
      rules["generations-rise"],
      generations(`above ${lastGeneration}`, (all) => all.every((one) => one > lastGeneration)),
    ],
    [rules["rebalances-take-one-round"], generations("that are all the same", (all) => all.length === 1)],
    [rules["generations-have-one-leader"], ...members.map(({ name }) => ({ leaders: [name] }))],
    [rules["generations-have-a-common-protocol"], ...common.map((protocol) => ({ protocols: [protocol] }))],
    [rules["leaders-get-all-metadata"], ...withMetadata],
    [rules["new-members-get-an-id-first"], { idRequired: true }],
  ]
}

const single = <Value>(values: readonly Value[] = []): Value | undefined =>
  values.length === 1 ? values[0] : undefined

/** The new generation of a group, if the responses agree on one. */
function generationOf(
  round: StrictResponse<JoinRound>,
  members: readonly JoiningMember[],
): Pick<StrictClassicGroup, "phase" | "generation" | "leader" | "protocol" | "members"> | undefined {
  const generation = single(round.generations)
  const leader = single(round.leaders)
  const protocol = single(round.protocols)
  if (generation === undefined || leader === undefined || protocol === undefined || round.othersAlerted === false)
    return undefined
  if (!commonProtocols(members).includes(protocol)) return undefined
  return { phase: "joined", generation, leader, protocol, members }
}

/** The run's classic group in whatever phase. */
export function* ensureGroup({ groups }: StrictKafkaState): Reached {
  if (groups.classic !== undefined) return groups.classic
  const name = newName(groups, "g")
  const says = `${firstMember.name} joins the new group ${name}`
  const round = yield* ask(
    "openGroup",
    { group: name },
    { says, expect: expectJoinRound([firstMember], -1), writes: true },
  )
  const first = generationOf(round, [firstMember])
  groups.classic = first && { name, assignments: {}, ...first }
  return groups.classic
}

/** A new member joins, or an old one with new metadata. Then the others join again. */
export function* rebalance({ groups }: StrictKafkaState, group: StrictClassicGroup, joiner: JoiningMember): Reached {
  const note = newName(groups, "v")
  const member = { ...joiner, note }
  const others = group.members.filter(({ name }) => name !== member.name).map((other) => ({ ...other, note }))
  const members = [member, ...others]
  // `othersAlerted` says that a heartbeat of the other members was refused, so that they have joined too. If the join itself
  // fails, that violates the next expectation and not this one.
  const alert = [
    rules["heartbeats-announce-a-rebalance"],
    { othersAlerted: true },
    anyError("UNKNOWN_MEMBER_ID"),
  ] as const
  const timeout = member.rebalanceTimeout === undefined ? "" : `, rebalance timeout ${member.rebalanceTimeout} ms`
  const follow = others.length > 0 ? `, and then ${namesOf(others).join(" and ")}, alerted by a heartbeat` : ""
  const round = yield* ask(
    "joinGroup",
    { group: group.name, member, others, generation: group.generation },
    {
      says: `${describeMember(member)} joins group ${group.name} (${member.protocols.join(" or ")}, metadata ${note}${timeout})${follow}`,
      expect: [...(others.length > 0 ? [alert] : []), ...expectJoinRound(members, group.generation)],
      writes: true,
    },
  )
  const next = generationOf(round, members)
  groups.classic = next && next.generation > group.generation ? Object.assign(group, next) : undefined
  return groups.classic
}

/** The leader hands out new assignments. Followers that come first must wait for it. */
function* sync({ groups }: StrictKafkaState, group: StrictClassicGroup, isLeaderFirst: boolean): Reached {
  const { name, leader, protocol, generation } = group
  const assignments = Object.fromEntries(group.members.map(({ name }) => [name, `share of ${name} in ${generation}`]))
  const senders = group.members.map((member) => senderOf(group, member))
  const leading = senders.filter(({ name }) => name === leader).map((sender) => ({ ...sender, assigns: assignments }))
  const following = senders.filter(({ name }) => name !== leader)
  const members = isLeaderFirst ? [...leading, ...following] : [...following, ...leading]
  const own = rules["members-get-their-own-assignment"]
  const { error } = yield* ask(
    "syncGroup",
    { group: name, protocol, members },
    {
      says: `${namesOf(members).join(", then ")} syncs group ${name} in generation ${generation}, and ${leader} assigns`,
      expect:
        members.length === 1
          ? [[own, { assignments }]]
          : [
              [own, { assignments }, { error: "REBALANCE_IN_PROGRESS" }],
              [rules["rebalances-take-one-round"], { assignments }],
            ],
      writes: true,
    },
  )
  groups.classic = error === undefined ? Object.assign(group, { phase: "stable", assignments }) : undefined
  return groups.classic
}

/** Lets the members finish a rebalance. */
export function* ensureStableGroup(state: StrictKafkaState, isLeaderFirst = true): Reached {
  let group = yield* ensureGroup(state)
  const first = group?.members[0]
  if (group?.phase === "rebalancing" && first !== undefined) group = yield* rebalance(state, group, first)
  return group?.phase === "joined" ? yield* sync(state, group, isLeaderFirst) : group
}

/** A stable group with one more member, which supports all of its protocols. */
export function* growGroup(state: StrictKafkaState, kind: Partial<JoiningMember> = {}): Reached {
  const group = yield* ensureStableGroup(state)
  if (group === undefined) return undefined
  const joiner = { name: newName(state.groups, "m"), protocols: firstMember.protocols, note: "", ...kind }
  return (yield* rebalance(state, group, joiner)) && (yield* ensureStableGroup(state))
}

/** A stable group that has members left when one leaves. */
export function* ensureSharedGroup(state: StrictKafkaState): Reached {
  const group = yield* ensureStableGroup(state)
  return group?.members.length === 1 ? yield* growGroup(state) : group
}

export function* leave(group: StrictClassicGroup, member: JoiningMember): ExchangeSteps {
  yield* ask(
    "leaveGroup",
    { group: group.name, member: senderOf(group, member) },
    {
      says: `${describeMember(member)} leaves group ${group.name}`,
      expect: [[rules["members-can-leave"], {}]],
      writes: true,
    },
  )
  group.members = group.members.filter(({ name }) => name !== member.name)
  group.phase = "rebalancing"
}

export const describeHeartbeat = (group: StrictClassicGroup, member: RequestingMember): string =>
  `${describeMember(member)} sends a heartbeat to group ${group.name} in generation ${member.epoch}`
