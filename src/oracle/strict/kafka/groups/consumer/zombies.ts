import type { Steps } from "../../../core/exchange.ts"
import { anyError } from "../../../core/pattern.ts"
import type { Rule } from "../../../core/rule.ts"
import type { Consumer } from "../../operations/groups.ts"
import { ask } from "../../operations/index.ts"
import type { State } from "../../state.ts"
import { nextOffset, partitionNumbers, refusedCommit } from "../commits.ts"
import type { ConsumerGroup } from "../state.ts"
import { join, leave, ofMember } from "./membership.ts"
import { consumerRules as rules } from "./rules.ts"

function* refusedHeartbeat({ name: group }: ConsumerGroup, zombie: Consumer, rule: Rule, error: string): Steps {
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

function* zombieCommit(
  state: State,
  { name: group }: ConsumerGroup,
  zombie: Consumer,
  rule: Rule,
  error: string,
): Steps {
  const { name, epoch, partitions } = zombie
  const request = { group, offsets: [nextOffset(state, group, partitions[0] ?? 0)], member: { name, epoch } }
  const expect = [
    [rules["zombie-consumers-cannot-commit"], anyError(error)],
    [rule, { error }],
  ] as const
  yield* refusedCommit(state, request, expect, ` in epoch ${epoch}`)
}

const fenced = rules["wrong-epochs-are-fenced"]
const unknown = rules["former-consumers-are-unknown"]

const inFuture = (member: Consumer): Consumer => ({ ...member, epoch: Math.min(member.epoch + 100, 2 ** 31 - 1) })

export const heartbeatInWrongEpoch = ofMember(1, function* (state, group, member) {
  if (group.members.length === 1) yield* join(state, group)
  yield* refusedHeartbeat(group, inFuture(member), fenced, "FENCED_MEMBER_EPOCH")
  // A fenced member gives up its partitions. The server may have removed it already.
  yield* leave(state, group, member, [])
})

export const heartbeatAfterLeaving = ofMember(1, function* (state, group, member) {
  yield* leave(state, group, member)
  yield* refusedHeartbeat(group, member, unknown, "UNKNOWN_MEMBER_ID")
})

/** Since KIP-1251, an old epoch is good enough for a partition that the member has owned since then. */
export const commitInWrongEpoch = ofMember(2, function* (state, group, member) {
  const own = [...member.partitions, ...(group.held.get(member.name) ?? [])]
  const partitions = partitionNumbers(state).filter((partition) => !own.includes(partition))
  const zombie =
    partitions.length > 0 && member.epoch > 1 ? { ...member, epoch: member.epoch - 1, partitions } : inFuture(member)
  yield* zombieCommit(state, group, zombie, fenced, "STALE_MEMBER_EPOCH")
})

export const commitAfterLeaving = ofMember(1, function* (state, group, member) {
  yield* leave(state, group, member)
  yield* zombieCommit(state, group, member, unknown, "UNKNOWN_MEMBER_ID")
})
