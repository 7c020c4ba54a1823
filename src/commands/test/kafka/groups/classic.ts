import type { Answer } from "../../../../oracle/strict/core/exchange.ts"
import type { ClassicOperations } from "../../../../oracle/strict/kafka/operations/groups.ts"
import { only } from "../../../../wire/kafka/messages.ts"
import type { Calls } from "../calls.ts"
import type { Link } from "../link.ts"
import { refusal } from "../refusal.ts"
import type { Group, Roster } from "./group.ts"
import { joinRound } from "./join.ts"
import { labelOf } from "./labels.ts"
import { heartbeat, leave, sync } from "./member.ts"
import { ageOf, closeOpening } from "./openings.ts"

function describe(link: Link, group: Group): Promise<Answer<ClassicOperations["describeGroup"]["answer"]>> {
  return group.ask(link, async (broker) => {
    const { groups } = await link.call(broker, "DescribeGroups", { groups: [group.id] })
    const { errorCode, groupState, members } = only(groups)
    const shares = members.map((one) => [group.nameOf(one.memberId), labelOf(one.memberAssignment)] as const)
    const names = shares.map(([name]) => name).sort()
    return refusal(errorCode) ?? { state: groupState, members: names, assignments: Object.fromEntries(shares) }
  })
}

async function list(link: Link, { id }: Group): Promise<Answer<ClassicOperations["listGroups"]["answer"]>> {
  const states: string[] = []
  for (const broker of link.brokers.ids) {
    const { errorCode, groups } = await link.call(broker, "ListGroups", {})
    const refused = refusal(errorCode)
    if (refused !== undefined) return refused
    states.push(...groups.filter(({ groupId }) => groupId === id).map(({ groupState }) => groupState))
  }
  return { isListed: states.length > 0, ...(link.version("ListGroups") >= 4 && { states: [...new Set(states)] }) }
}

export function classicCalls(link: Link, roster: Roster): Calls<keyof ClassicOperations> {
  return {
    async openGroup({ group }) {
      const opening = link.brokers.openings.take(link.without)
      link.cleanups.push(() => closeOpening(opening))
      roster.add(group, opening.group)
      link.note("JoinGroup", opening.link.version("JoinGroup"))
      const round = await opening.round
      // A quota stretches the time in which Kafka may drop the new group: see `joinFirst`.
      const { throttling } = opening.link.lines
      if (round.error === "UNKNOWN_MEMBER_ID" && throttling !== undefined) throw throttling
      link.relyOn("group.max.session.timeout.ms", link.brokers.terms.sessionTimeout - ageOf(opening))
      return round
    },
    joinGroup: (request) => joinRound(link, roster.get(request.group), request),
    syncGroup: (request) => sync(link, roster.get(request.group), request),
    heartbeat: ({ group, member }) => heartbeat(link, roster.get(group), member),
    leaveGroup: ({ group, member }) => leave(link, roster.get(group), member),
    describeGroup: ({ group }) => describe(link, roster.get(group)),
    listGroups: ({ group }) => list(link, roster.get(group)),
  }
}
