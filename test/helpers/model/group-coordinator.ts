import { deepFreeze } from "../../../src/engine/data.ts"
import { textCodec } from "../../../src/model/groups/codec.ts"
import { type CoordinatorRules, coordinatorBehaviour } from "../../../src/model/groups/coordinator/behaviour.ts"
import { decide, type GroupDecision } from "../../../src/model/groups/coordinator/decide.ts"
import type { GroupRecord, GroupsById } from "../../../src/model/groups/coordinator/records.ts"
import type {
  AddressedGroupResponse,
  ConsumerGroupHeartbeat,
  GroupInput,
  JoinGroup,
} from "../../../src/model/groups/coordinator/requests.ts"

/** A coordinator whose log commits at once. */
export function newCoordinator(rules: Partial<CoordinatorRules> = {}, partitions = ["t-0", "t-1"]) {
  const it = { groups: {} as GroupsById, log: [] as GroupRecord[], mayAssign: true, ask, decide: decideOnly }

  /** Leaves what waits for the log to the caller. */
  function decideOnly(connectionId: string, input: GroupInput, groupId = "g"): GroupDecision {
    const context = {
      rules: { ...coordinatorBehaviour.parse({}), ...rules },
      codec: textCodec,
      partitions,
      groupId,
      connectionId,
      newMemberId: connectionId,
      mayAssign: it.mayAssign,
      compile: (regex: string) =>
        regex === "(" ? null : { matches: (topic: string) => new RegExp(`^(${regex})$`).test(topic) },
    }
    const decision = deepFreeze(decide(context, it.groups, input))
    it.groups = decision.groups
    it.log.push(...decision.records)
    return decision
  }

  function ask(connectionId: string, input: GroupInput, groupId = "g"): readonly AddressedGroupResponse[] {
    const { responses, deferred } = decideOnly(connectionId, input, groupId)
    return [...responses, ...deferred.flatMap((one) => ("to" in one ? [one] : ask("", one, groupId)))]
  }
  return it
}

export const join = (memberId: string, metadata = "\u0000any bytes"): JoinGroup => ({
  kind: "JoinGroup",
  memberId,
  instanceId: null,
  protocolType: "connect",
  protocols: [{ name: "x", metadata }],
})
export const heartbeat = (
  memberId: string,
  memberEpoch: number,
  owned: readonly string[] = [],
): ConsumerGroupHeartbeat => ({
  kind: "ConsumerGroupHeartbeat",
  memberId,
  instanceId: null,
  memberEpoch,
  topics: ["t"],
  owned,
  isFull: true,
})

export const profile = { clientId: "c", clientHost: "/127.0.0.1", sessionMs: 10, rebalanceMs: 20 }
