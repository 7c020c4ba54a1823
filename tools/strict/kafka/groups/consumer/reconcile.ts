// Sends the heartbeats of a KIP-848 group, and checks the assignments in the responses. The coordinator may choose any
// assignment, so the oracle checks properties instead of exact values: epochs never fall, a partition moves only after
// its last owner has reported it revoked, and every partition eventually has an owner.

import { isDeepStrictEqual } from "node:util"
import type { ExchangeSteps, RuleExpectation } from "../../../core/exchange.ts"
import { FieldMatcher, matches, type ResponsePattern } from "../../../core/pattern.ts"
import type { StrictRule } from "../../../core/rule.ts"
import type { ConsumerAssignment } from "../../operations/groups.ts"
import { ask } from "../../operations/index.ts"
import type { StrictKafkaState } from "../../state.ts"
import { partitionNumbers } from "../commits.ts"
import type { StrictConsumerGroup } from "../state.ts"
import { consumerRules as rules } from "./rules.ts"

type Consumers = readonly ConsumerAssignment[]

/** A group that needs more changes than this does not come to rest. */
const maxChanges = 20

const findUnowned = (state: StrictKafkaState, owners: Consumers): readonly number[] =>
  partitionNumbers(state).filter((partition) => !owners.some(({ partitions }) => partitions.includes(partition)))

/** The members that send nothing in this request, with all that they may still be reading. */
const bystanders = (group: StrictConsumerGroup, senders: Consumers): Consumers =>
  group.members
    .filter(({ name }) => !senders.some((sender) => sender.name === name))
    .map((member) => ({ ...member, partitions: [...member.partitions, ...(group.held.get(member.name) ?? [])] }))

/** Whether each response gives only partitions that no other member holds. */
function hasOneOwnerEach(
  state: StrictKafkaState,
  group: StrictConsumerGroup,
  senders: Consumers,
  responses: Consumers,
): boolean {
  const all = [...bystanders(group, senders), ...senders, ...responses]
  return responses.every(({ name, partitions }) => {
    const others = all.filter((other) => other.name !== name)
    return partitions.every((partition) => findUnowned(state, others).includes(partition))
  })
}

function describeHeartbeats(group: StrictConsumerGroup, senders: Consumers): string {
  const texts = senders.map(({ name, epoch, partitions }) =>
    epoch === 0 ? `${name} joins with epoch 0` : `${name} in epoch ${epoch} owns [${partitions.join(", ")}]`,
  )
  return `heartbeat to group ${group.name}: ${texts.join("; ")}`
}

/** Something that must come true if the heartbeats are sent for long enough. */
interface Goal {
  readonly rule: StrictRule
  readonly says: string
  isMetBy(responses: Consumers): boolean
}

/** Some members report what they own. Any assignment is right that gives no partition to two of them. */
export function* sendHeartbeats(
  state: StrictKafkaState,
  group: StrictConsumerGroup,
  senders: Consumers,
  goal?: Goal,
): ExchangeSteps {
  const free = findUnowned(state, [...bystanders(group, senders), ...senders])
  // One right response, which is used when the commands run without a server.
  const example = senders.map(({ name, epoch, partitions }, index) => ({
    name,
    epoch: Math.max(epoch, group.due),
    partitions: index === 0 ? [...partitions, ...free].sort((a, b) => a - b) : partitions,
  }))
  const such = (
    rule: StrictRule,
    says: string,
    test: (responses: Consumers) => boolean,
  ): RuleExpectation<{ consumers: Consumers }> => [
    rule,
    { consumers: new FieldMatcher<Consumers>(says, example, test) },
  ]
  const expect = [
    such(rules["consumer-heartbeats-are-accepted"], "with their epochs and partitions", () => true),
    such(rules["member-epochs-never-fall"], "with epochs that did not decrease", (responses) =>
      responses.every(({ epoch }, index) => epoch >= (senders[index]?.epoch ?? 0)),
    ),
    such(rules["partitions-have-one-owner"], "with partitions that no other member holds", (responses) =>
      hasOneOwnerEach(state, group, senders, responses),
    ),
    ...(senders.some(({ epoch }) => epoch === 0)
      ? [
          such(rules["consumers-get-an-epoch-at-once"], "with an epoch above 0", (responses) =>
            responses.every(({ epoch }) => epoch > 0),
          ),
        ]
      : []),
    ...(goal === undefined ? [] : [such(goal.rule, goal.says, goal.isMetBy)]),
  ]
  const { consumers } = yield* ask(
    "consumerHeartbeats",
    { group: group.name, consumers: senders },
    { says: describeHeartbeats(group, senders), expect, writes: true, mayLag: goal?.rule ?? false },
  )
  if (consumers === undefined) return
  const isSound = expect.every(([, right]) => matches(right as ResponsePattern, { consumers }))
  // After a wrong response the oracle abandons the group, and the next command opens a new one.
  if (!isSound) state.groups.consumers = undefined
  for (const { name, partitions } of senders) group.held.set(name, partitions)
  group.members = [...new Map([...group.members, ...consumers].map((one) => [one.name, one])).values()]
  group.epoch = Math.max(group.epoch, ...consumers.map(({ epoch }) => epoch))
}

/** A member that was asked to revoke partitions, as it reports itself until it has done so. */
function findRevokingMember({ members, held }: StrictConsumerGroup): ConsumerAssignment | undefined {
  for (const member of members) {
    const partitions = held.get(member.name) ?? []
    if (partitions.some((partition) => !member.partitions.includes(partition))) return { ...member, partitions }
  }
  return undefined
}

/**
 * What the members still wait for. Any change in the responses counts as progress towards it, except in the last round
 * (`isLast`), which must reach the goal itself.
 */
function findGoal(state: StrictKafkaState, { members, due }: StrictConsumerGroup, isLast: boolean): Goal | undefined {
  const goals: readonly Goal[] = [
    {
      rule: rules["every-partition-gets-an-owner"],
      says: "that eventually own all partitions",
      isMetBy: (responses) => findUnowned(state, responses).length === 0,
    },
    {
      rule: rules["members-reach-a-new-epoch"],
      says: `that eventually reach epoch ${due} or more`,
      isMetBy: (responses) => responses.every(({ epoch }) => epoch >= due),
    },
  ]
  const goal = goals.find(({ isMetBy }) => !isMetBy(members))
  return goal === undefined || isLast
    ? goal
    : { ...goal, isMetBy: (responses) => !isDeepStrictEqual(responses, members) }
}

/** A member takes its time to revoke, and the others ask for partitions meanwhile. */
function* revokeSlowly(state: StrictKafkaState, group: StrictConsumerGroup, slow: ConsumerAssignment): ExchangeSteps {
  yield* sendHeartbeats(state, group, [slow])
  for (const other of group.members.filter(({ name }) => name !== slow.name))
    if (state.groups.consumers === group) yield* sendHeartbeats(state, group, [other])
  const revoked = group.members.filter(({ name }) => name === slow.name)
  if (state.groups.consumers === group) yield* sendHeartbeats(state, group, revoked)
}

/** Sends heartbeats until the group is at rest. */
export function* reconcile(state: StrictKafkaState, group: StrictConsumerGroup): ExchangeSteps {
  for (let changes = 1; changes <= maxChanges && state.groups.consumers === group; changes++) {
    const slow = findRevokingMember(group)
    const goal = findGoal(state, group, changes === maxChanges)
    if (slow !== undefined) yield* revokeSlowly(state, group, slow)
    else if (goal !== undefined) yield* sendHeartbeats(state, group, group.members, goal)
    else return
  }
}
