import type { Answer, Expectation, Steps } from "../../../core/exchange.ts"
import { anyError, Matcher, type Pattern } from "../../../core/pattern.ts"
import { founder, type Joiner, metadataOf, type Round } from "../../operations/groups.ts"
import { ask } from "../../operations/index.ts"
import type { Sender } from "../../operations/offsets.ts"
import type { State } from "../../state.ts"
import { memberText } from "../commits.ts"
import { type ClassicGroup, newName } from "../state.ts"
import { classicRules as rules } from "./rules.ts"

/** Undefined if the server has answered so that the model gives the group up. */
type Reached = Steps<ClassicGroup | undefined>

export const namesOf = (members: readonly { readonly name: string }[]): string[] => members.map(({ name }) => name)

export const senderOf = ({ generation }: ClassicGroup, { name, instance }: Joiner): Sender => ({
  name,
  instance,
  epoch: generation,
})

export const commonProtocols = (members: readonly Joiner[]): readonly string[] =>
  founder.protocols.filter((protocol) => members.every(({ protocols }) => protocols.includes(protocol)))

/** What must hold when these members have joined together. */
function roundRules(members: readonly Joiner[], lastGeneration: number): readonly Expectation<Round>[] {
  const generations = (says: string, test: (all: readonly number[]) => boolean): Pattern<Round> => ({
    generations: new Matcher<readonly number[]>(says, [Math.max(lastGeneration, 0) + 1], test),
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
  round: Answer<Round>,
  members: readonly Joiner[],
): Pick<ClassicGroup, "phase" | "generation" | "leader" | "protocol" | "members"> | undefined {
  const generation = single(round.generations)
  const leader = single(round.leaders)
  const protocol = single(round.protocols)
  if (generation === undefined || leader === undefined || protocol === undefined || round.othersAlerted === false)
    return undefined
  if (!commonProtocols(members).includes(protocol)) return undefined
  return { phase: "joined", generation, leader, protocol, members }
}

/** The run's classic group in whatever phase. */
export function* anyGroup({ groups }: State): Reached {
  if (groups.classic !== undefined) return groups.classic
  const name = newName(groups, "g")
  const says = `${founder.name} joins the new group ${name}`
  const round = yield* ask("openGroup", { group: name }, { says, expect: roundRules([founder], -1), writes: true })
  const first = generationOf(round, [founder])
  groups.classic = first && { name, assignments: {}, ...first }
  return groups.classic
}

/** A new member joins, or an old one with new metadata. Then the others join again. */
export function* rebalance({ groups }: State, group: ClassicGroup, joiner: Joiner): Reached {
  const note = newName(groups, "v")
  const member = { ...joiner, note }
  const others = group.members.filter(({ name }) => name !== member.name).map((other) => ({ ...other, note }))
  const members = [member, ...others]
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
      says: `${memberText(member)} joins group ${group.name} (${member.protocols.join(" or ")}, metadata ${note}${timeout})${follow}`,
      expect: [...(others.length > 0 ? [alert] : []), ...roundRules(members, group.generation)],
      writes: true,
    },
  )
  const next = generationOf(round, members)
  groups.classic = next && next.generation > group.generation ? Object.assign(group, next) : undefined
  return groups.classic
}

/** The leader hands out new assignments. Followers that come first must wait for it. */
function* sync({ groups }: State, group: ClassicGroup, isLeaderFirst: boolean): Reached {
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
export function* stableGroup(state: State, isLeaderFirst = true): Reached {
  let group = yield* anyGroup(state)
  const first = group?.members[0]
  if (group?.phase === "rebalancing" && first !== undefined) group = yield* rebalance(state, group, first)
  return group?.phase === "joined" ? yield* sync(state, group, isLeaderFirst) : group
}

/** A stable group with one more member, which supports all of its protocols. */
export function* grownGroup(state: State, kind: Partial<Joiner> = {}): Reached {
  const group = yield* stableGroup(state)
  if (group === undefined) return undefined
  const joiner = { name: newName(state.groups, "m"), protocols: founder.protocols, note: "", ...kind }
  return (yield* rebalance(state, group, joiner)) && (yield* stableGroup(state))
}

/** A stable group that has members left when one leaves. */
export function* sharedGroup(state: State): Reached {
  const group = yield* stableGroup(state)
  return group?.members.length === 1 ? yield* grownGroup(state) : group
}

export function* leave(group: ClassicGroup, member: Joiner): Steps {
  yield* ask(
    "leaveGroup",
    { group: group.name, member: senderOf(group, member) },
    {
      says: `${memberText(member)} leaves group ${group.name}`,
      expect: [[rules["members-can-leave"], {}]],
      writes: true,
    },
  )
  group.members = group.members.filter(({ name }) => name !== member.name)
  group.phase = "rebalancing"
}

export const heartbeatText = (group: ClassicGroup, member: Sender): string =>
  `${memberText(member)} sends a heartbeat to group ${group.name} in generation ${member.epoch}`
