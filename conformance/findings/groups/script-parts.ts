import { waitFor } from "../../../tools/real-servers/waiting.ts"
import { until } from "../fixture.ts"
import type { JavaConsumer, JavaConsumerGroup } from "./java-consumers.ts"

export const modern = { "group.protocol": "consumer" }
export const classic = { "group.protocol": "classic" }
export const instance = { "group.instance.id": "s" }

/** Whether something happens within five heartbeats of KIP-848, or eight classic ones. */
export const happensSoon = (isSo: () => boolean, afterSeconds = 0): Promise<boolean> =>
  waitFor("it", isSo, { seconds: afterSeconds + 25, pause: 100 }).catch(() => false)
export async function startAlone(
  { start }: JavaConsumerGroup,
  ...given: Parameters<JavaConsumerGroup["start"]>
): Promise<JavaConsumer> {
  const member = start(...given)
  await member.owns(2)
  return member
}

export function stopPolling(member: JavaConsumer): Promise<unknown> {
  member.set("poll")
  return member.sees("waits poll")
}

export const awaitState = ({ cluster, name }: JavaConsumerGroup, state: string): Promise<unknown> =>
  until(`the group to be ${state}`, async () => {
    const { groups = [] } = (await cluster.ask(1, "ListGroups", {})) ?? {}
    return groups.some(({ groupId, groupState }) => groupId === name && groupState === state)
  })
