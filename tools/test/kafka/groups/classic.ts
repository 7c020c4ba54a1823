// Translates the model's requests about classic consumer groups into Kafka's protocol.

import type { StrictResponse } from "../../../strict/core/exchange.ts"
import type { ClassicOperations } from "../../../strict/kafka/operations/groups.ts"
import { only } from "../../../wire/kafka/messages.ts"
import type { KafkaCalls } from "../calls.ts"
import type { KafkaRunLink } from "../link.ts"
import { toRejection } from "../refusal.ts"
import type { GroupRegistry, TestedGroup } from "./group.ts"
import { joinRound } from "./join.ts"
import { decodeLabel } from "./labels.ts"
import { heartbeat, leave, sync } from "./member.ts"
import { ageOf, closePrejoinedGroup } from "./prejoined-groups.ts"

function describe(
  link: KafkaRunLink,
  group: TestedGroup,
): Promise<StrictResponse<ClassicOperations["describeGroup"]["answer"]>> {
  return group.ask(link, async (broker) => {
    const { groups } = await link.call(broker, "DescribeGroups", { groups: [group.id] })
    const { errorCode, groupState, members } = only(groups)
    const shares = members.map((one) => [group.nameOf(one.memberId), decodeLabel(one.memberAssignment)] as const)
    const names = shares.map(([name]) => name).sort()
    return toRejection(errorCode) ?? { state: groupState, members: names, assignments: Object.fromEntries(shares) }
  })
}

async function list(
  link: KafkaRunLink,
  { id }: TestedGroup,
): Promise<StrictResponse<ClassicOperations["listGroups"]["answer"]>> {
  const states: string[] = []
  for (const broker of link.brokers.ids) {
    const { errorCode, groups } = await link.call(broker, "ListGroups", {})
    const refused = toRejection(errorCode)
    if (refused !== undefined) return refused
    states.push(...groups.filter(({ groupId }) => groupId === id).map(({ groupState }) => groupState))
  }
  return { isListed: states.length > 0, ...(link.version("ListGroups") >= 4 && { states: [...new Set(states)] }) }
}

export function createClassicCalls(link: KafkaRunLink, registry: GroupRegistry): KafkaCalls<keyof ClassicOperations> {
  return {
    async openGroup({ group }) {
      // Kafka delays the first join of a group, so the run takes a new group whose first member may have joined
      // already.
      const opening = link.brokers.prejoinedGroups.take(link.without)
      link.cleanups.push(() => closePrejoinedGroup(opening))
      registry.add(group, opening.group)
      link.note("JoinGroup", opening.link.version("JoinGroup"))
      const round = await opening.round
      // A quota stretches the time in which Kafka may drop the new group: see `joinFirst`.
      const { throttling } = opening.link.pool
      if (round.error === "UNKNOWN_MEMBER_ID" && throttling !== undefined) throw throttling
      link.relyOn("group.max.session.timeout.ms", link.brokers.constraints.sessionTimeout - ageOf(opening))
      return round
    },
    joinGroup: (request) => joinRound(link, registry.get(request.group), request),
    syncGroup: (request) => sync(link, registry.get(request.group), request),
    heartbeat: ({ group, member }) => heartbeat(link, registry.get(group), member),
    leaveGroup: ({ group, member }) => leave(link, registry.get(group), member),
    describeGroup: ({ group }) => describe(link, registry.get(group)),
    listGroups: ({ group }) => list(link, registry.get(group)),
  }
}
