// Commands that test fencing in a KIP-848 group: a heartbeat or a commit must be rejected if it has a wrong member
// epoch, or comes from a member that has left.

import type { ExchangeSteps } from "../../../core/exchange.ts"
import { anyError } from "../../../core/pattern.ts"
import type { StrictRule } from "../../../core/rule.ts"
import type { ConsumerAssignment } from "../../operations/groups.ts"
import { ask } from "../../operations/index.ts"
import type { StrictKafkaState } from "../../state.ts"
import { nextOffset, partitionNumbers, sendRejectedCommit } from "../commits.ts"
import type { StrictConsumerGroup } from "../state.ts"
import { join, leave, memberCommand } from "./membership.ts"
import { consumerRules as rules } from "./rules.ts"

function* sendRejectedHeartbeat(
  { name: group }: StrictConsumerGroup,
  zombie: ConsumerAssignment,
  rule: StrictRule,
  error: string,
): ExchangeSteps {
  yield* ask(
    "consumerHeartbeats",
    { group, consumers: [zombie] },
    {
      says: `${zombie.name} sends a heartbeat to group ${group} in epoch ${zombie.epoch}`,
      expect: [
        [rules["zombie-consumers-are-refused"], anyError(error)],
        [rule, { error }],
      ],
      writes: true,
    },
  )
}

function* commitAsZombie(
  state: StrictKafkaState,
  { name: group }: StrictConsumerGroup,
  zombie: ConsumerAssignment,
  rule: StrictRule,
  error: string,
): ExchangeSteps {
  const { name, epoch, partitions } = zombie
  const request = { group, offsets: [nextOffset(state, group, partitions[0] ?? 0)], member: { name, epoch } }
  const expect = [
    [rules["zombie-consumers-cannot-commit"], anyError(error)],
    [rule, { error }],
  ] as const
  yield* sendRejectedCommit(state, request, expect, ` in epoch ${epoch}`)
}

const fenced = rules["wrong-epochs-are-fenced"]
const unknown = rules["former-consumers-are-unknown"]

/** The member with an epoch that it has never had. An epoch has 32 bits. */
const inFuture = (member: ConsumerAssignment): ConsumerAssignment => ({
  ...member,
  epoch: Math.min(member.epoch + 100, 2 ** 31 - 1),
})

export const heartbeatInWrongEpoch = memberCommand(1, function* (state, group, member) {
  if (group.members.length === 1) yield* join(state, group)
  yield* sendRejectedHeartbeat(group, inFuture(member), fenced, "FENCED_MEMBER_EPOCH")
  // A fenced member gives up its partitions. The server may have removed it already, so the empty list expects nothing of its leave.
  yield* leave(state, group, member, [])
})

export const heartbeatAfterLeaving = memberCommand(1, function* (state, group, member) {
  yield* leave(state, group, member)
  yield* sendRejectedHeartbeat(group, member, unknown, "UNKNOWN_MEMBER_ID")
})

/**
 * Since KIP-1251, an old epoch is good enough for a partition that the member has owned since then. So this commits in the
 * previous epoch only for a partition that the member does not own, and otherwise in a future epoch.
 */
export const commitInWrongEpoch = memberCommand(2, function* (state, group, member) {
  const own = [...member.partitions, ...(group.held.get(member.name) ?? [])]
  const partitions = partitionNumbers(state).filter((partition) => !own.includes(partition))
  const zombie =
    partitions.length > 0 && member.epoch > 1 ? { ...member, epoch: member.epoch - 1, partitions } : inFuture(member)
  yield* commitAsZombie(state, group, zombie, fenced, "STALE_MEMBER_EPOCH")
})

export const commitAfterLeaving = memberCommand(1, function* (state, group, member) {
  yield* leave(state, group, member)
  yield* commitAsZombie(state, group, member, unknown, "UNKNOWN_MEMBER_ID")
})
