import { subscribedAmong } from "../assignors.ts"
import {
  type ClassicGroup,
  type ClassicMember,
  type ConsumerGroup,
  type ConsumerMember,
  emptyClassicGroup,
  heldSince,
  metadataOf,
  newClassicMember,
  newConsumerMember,
  selectProtocol,
} from "./group.ts"
import { generationOf } from "./group.variants.ts"
import {
  forgetPartitions,
  keepClaims,
  keptAtDowngrade,
  storedRebalance,
  upgradesWithoutAssignor,
} from "./migration.variants.ts"
import { type Operation, release, writeGroup } from "./operation.ts"
import { rebalance } from "./rebalance.ts"
import { asWritten } from "./records.ts"
import type { GroupError } from "./requests.ts"

/** Converts a classic group in any phase. Each member is taken to have just its stored assignment (ConsumerGroup.fromClassicGroup). */
export function upgrade(op: Operation, classic: ClassicGroup): ConsumerGroup | GroupError {
  const { codec, rules } = op
  const { generation, protocolName } = classic
  if (classic.protocolType !== "consumer") return "GROUP_ID_NOT_FOUND"
  for (const member of classic.members) {
    release(op, member, "awaitingJoin", "REBALANCE_IN_PROGRESS")
    release(op, member, "awaitingSync", "REBALANCE_IN_PROGRESS")
  }
  if (protocolName === null && classic.members.length > 0 && !upgradesWithoutAssignor(rules))
    return "UNKNOWN_SERVER_ERROR"
  const members = classic.members.map((member): ConsumerMember => {
    const target = codec.partitionsOf(member.assignment)
    const topics = codec.subscriptionOf(metadataOf(member, protocolName)).topics.toSorted()
    const epoch = generationOf(classic, member)
    return {
      ...newConsumerMember(member),
      epoch,
      previousEpoch: epoch,
      topics,
      target,
      assigned: heldSince(epoch, target),
      protocols: member.protocols,
    }
  })
  const partitions = subscribedAmong(op.partitions, members)
  const group: ConsumerGroup = {
    type: "consumer",
    groupEpoch: generation,
    assignmentEpoch: generation,
    partitions,
    members,
  }
  keepClaims(op, group)
  forgetPartitions(rules, group)
  return group
}

export const hasOnlyClassicMembers = ({ members }: ConsumerGroup): boolean =>
  members.length > 0 && members.every(({ protocols }) => protocols !== null)

/** Converts a group to a classic one. Each member is taken to have its target already (ClassicGroup.fromConsumerGroup). */
export function downgrade(op: Operation, group: ConsumerGroup, rebalances: boolean): void {
  const members = group.members.map(
    (one): ClassicMember => ({
      ...newClassicMember(one, one.protocols ?? [], op.codec.assignmentOf(one.target)),
      ...(rebalances && keptAtDowngrade(op, one)),
    }),
  )
  const classic: ClassicGroup = {
    ...emptyClassicGroup(),
    state: "Stable",
    generation: group.groupEpoch,
    protocolType: "consumer",
    protocolName: selectProtocol(members),
    leader: members[0]?.memberId ?? null,
    members,
  }
  op.group = classic
  writeGroup(op, { ...asWritten(op.rules, classic), ...(rebalances && storedRebalance(op.rules)) })
  if (rebalances) rebalance(op, classic)
}
