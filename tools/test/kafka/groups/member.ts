// Sends the Heartbeat, SyncGroup and LeaveGroup requests of a classic group's members.

import type { StrictResponse } from "../../../strict/core/exchange.ts"
import type { ClassicOperations } from "../../../strict/kafka/operations/groups.ts"
import type { RequestingMember } from "../../../strict/kafka/operations/offsets.ts"
import type { KafkaRunLink, KafkaSendOptions } from "../link.ts"
import { toRejection } from "../refusal.ts"
import type { TestedGroup } from "./group.ts"
import { decodeLabel, encodeLabel } from "./labels.ts"

type Sync = ClassicOperations["syncGroup"]

export const protocolType = "consumer"

/** Heartbeat, SyncGroup and LeaveGroup all have the instance id from version 3 on. */
const selectVersions = ({ instance }: Pick<RequestingMember, "instance">): KafkaSendOptions => ({
  minVersion: instance === undefined ? 0 : 3,
})

/** All responses, or the first rejection. Requests that wait for the rejected one would get no response. */
export function allUnlessRefused<Given extends object>(
  pending: readonly Promise<StrictResponse<Given>>[],
): Promise<readonly Given[] | { readonly error: string }> {
  return new Promise((resolve, reject) => {
    const watched = pending.map(async (one) => {
      const response = await one
      if (response.error !== undefined) resolve({ error: response.error })
      return response as Given
    })
    Promise.all(watched).then(resolve, reject)
  })
}

export function heartbeat(
  link: KafkaRunLink,
  group: TestedGroup,
  member: RequestingMember,
  sendOptions: KafkaSendOptions = {},
): Promise<StrictResponse<object>> {
  const request = { ...group.identify(member), generationId: member.epoch }
  return group.ask(link, async (broker) => {
    const { errorCode } = await link.call(broker, "Heartbeat", request, { ...selectVersions(member), ...sendOptions })
    return toRejection(errorCode) ?? {}
  })
}

export async function leave(
  link: KafkaRunLink,
  group: TestedGroup,
  member: Pick<RequestingMember, "name" | "instance">,
): Promise<StrictResponse<object>> {
  const identity = group.identify(member)
  const response = await group.ask(link, async (broker) => {
    const request = { ...identity, members: [identity] }
    const { errorCode, members } = await link.call(broker, "LeaveGroup", request, selectVersions(member))
    return toRejection(errorCode, ...members.map((one) => one.errorCode)) ?? {}
  })
  group.exits.delete(member.name)
  return response
}

export async function sync(
  link: KafkaRunLink,
  group: TestedGroup,
  { protocol, members }: Sync["request"],
): Promise<StrictResponse<Sync["answer"]>> {
  const sent = members.map((member, index) => {
    // Only the leader has `assigns`: a label for each member.
    const assignments = Object.entries(member.assigns ?? {}).map(([name, share]) => ({
      memberId: group.identify({ name }).memberId,
      assignment: encodeLabel(share),
    }))
    const request = {
      ...group.identify(member),
      generationId: member.epoch,
      protocolType,
      protocolName: protocol,
      assignments,
    }
    const sendOptions = { ...selectVersions(member), channel: `member ${index}` }
    return group.ask<StrictResponse<{ readonly entry: readonly [string, string] }>>(link, async (broker) => {
      const { errorCode, assignment } = await link.call(broker, "SyncGroup", request, sendOptions)
      return toRejection(errorCode) ?? { entry: [member.name, decodeLabel(assignment)] }
    })
  })
  const responses = await allUnlessRefused(sent)
  return "error" in responses ? responses : { assignments: Object.fromEntries(responses.map(({ entry }) => entry)) }
}
