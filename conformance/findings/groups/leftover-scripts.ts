// Bugs of groups with both protocols that come from what the coordinator has in its memory only.

import { setTimeout as sleep } from "node:timers/promises"
import { invariant } from "../../../src/support/errors.ts"
import { errorName } from "../../../tools/wire/kafka/errors.ts"
import type { Api, KafkaRequests, KafkaResponses } from "../../../tools/wire/kafka/messages.ts"
import { until } from "../fixture.ts"
import type { GroupScript, JavaConsumer, JavaConsumerGroup } from "./java-consumers.ts"
import { awaitState, classic, happensSoon, instance, modern, startAlone, stopPolling } from "./script-parts.ts"

/** Long enough for two conversions on a busy machine. The default would make each run take five minutes. */
const rebalanceSeconds = 60
const impatient = { ...classic, "max.poll.interval.ms": 1000 * rebalanceSeconds }

/** Waits for a whole rebalance timeout, in which nothing is asked of the member. */
async function losesItsPartition(member: JavaConsumer): Promise<boolean> {
  await member.owns(1)
  const seen = member.events.length
  return happensSoon(() => member.events.slice(seen).some((event) => event.startsWith("lost")), rebalanceSeconds)
}

/** A static and a dynamic classic member, with one partition each. */
async function startPair(group: JavaConsumerGroup): Promise<readonly [JavaConsumer, JavaConsumer]> {
  const a = await startAlone(group, "a", impatient, instance)
  const b = group.start("b", impatient)
  await Promise.all([a.owns(1), b.owns(1)])
  return [a, b]
}

async function ask<A extends Api>(
  { cluster }: JavaConsumerGroup,
  api: A,
  request: KafkaRequests[A],
): Promise<KafkaResponses[A]> {
  const response = await cluster.ask(1, api, request, { timeout: 60_000 })
  invariant(response, `${api} got no response`)
  return response
}

/** The JoinGroup of an eager consumer. Its subscription has version 0, one topic, and no user data. */
function join(group: JavaConsumerGroup, memberId: string): Promise<KafkaResponses["JoinGroup"]> {
  const { name } = group
  const metadata = Buffer.from([0, 0, 0, 0, 0, 1, 0, name.length, ...Buffer.from(name), 255, 255, 255, 255])
  return ask(group, "JoinGroup", {
    groupId: name,
    memberId,
    sessionTimeoutMs: 45_000,
    rebalanceTimeoutMs: 1000 * rebalanceSeconds,
    protocolType: "consumer",
    protocols: [{ name: "range", metadata }],
  })
}

/** Asks as a Java consumer does. */
async function fetchOffset(group: JavaConsumerGroup): Promise<bigint | undefined> {
  const asked = { groupId: group.name, topics: [{ name: group.name, partitionIndexes: [0] }] }
  const { topics } = await ask(group, "OffsetFetch", { ...asked, requireStable: true })
  return topics[0]?.partitions[0]?.committedOffset
}

export const leftoverScripts: Readonly<Record<string, GroupScript>> = {
  "leftover-join-timer": {
    says: "After an upgrade to KIP-848 is rolled back, an old timer removes a healthy member from the stable group.",
    control: "no rebalance is under way at the upgrade",
    async perform(group, isControl) {
      const [a, b] = await startPair(group)
      await a.close()
      if (!isControl) {
        group.start("d", impatient)
        await awaitState(group, "PreparingRebalance")
      }
      const c = await startWithOne(group, "c", modern, instance)
      if (isControl) await group.start("d", impatient).sees("assigned")
      await awaitState(group, "Stable")
      await c.close()
      await startWithOne(group, "e", impatient, instance)
      return losesItsPartition(b)
    },
  },
  "leftover-member-timer": {
    says: "After a downgrade and another upgrade to KIP-848, an old timer removes a healthy classic member.",
    control: "that member rejoins before the downgrade",
    async perform(group, isControl) {
      const [a, b] = await startPair(group)
      if (!isControl) await stopPolling(b)
      const d = group.start("d", modern)
      await d.sees("assigned")
      // Two heartbeats of b, the first of which asks it to rejoin.
      await sleep(7000)
      await d.close()
      const seen = b.events.length
      b.clear("poll")
      await until("b's rebalance", () => b.events.slice(seen).some((event) => event.startsWith("assigned")))
      await a.owns(1)
      await a.close()
      await startWithOne(group, "c", modern, instance)
      return losesItsPartition(b)
    },
  },
  "late-sync-timer": {
    says: "A KIP-848 group removes a healthy classic member after a late JoinGroup. The run sends that request itself.",
    control: "a SyncGroup follows that request",
    async perform(group, isControl) {
      const groupId = group.name
      await startAlone(group, "a", modern)
      const b = await startWithOne(group, "b", impatient, { "client.id": "b" })
      const { groups } = await ask(group, "ConsumerGroupDescribe", { groupIds: [groupId] })
      const member = groups[0]?.members.find(({ clientId }) => clientId === "b")
      invariant(member, "the group lacks b")
      const { memberId, memberEpoch } = member
      const { generationId } = await join(group, memberId)
      invariant(generationId === memberEpoch, "the late JoinGroup has changed the member's epoch")
      const protocol = { protocolType: "consumer", protocolName: "range" }
      if (isControl) await ask(group, "SyncGroup", { groupId, memberId, generationId, ...protocol, assignments: [] })
      return losesItsPartition(b)
    },
  },
  "vanished-group": {
    says: "A refused JoinGroup makes the committed offsets of an empty KIP-848 group disappear. The run sends both joins itself.",
    control: "the last KIP-848 member leaves before the newcomer gets its id",
    async perform(group, isControl) {
      const topics = [{ name: group.name, partitions: [{ partitionIndex: 0, committedOffset: 7n }] }]
      await until("the commit", async () => {
        await ask(group, "FindCoordinator", { key: group.name })
        await ask(group, "OffsetCommit", { groupId: group.name, topics })
        return (await fetchOffset(group)) === 7n
      })
      const a = await startAlone(group, "a", modern)
      if (isControl) await a.close()
      const { memberId, errorCode } = await join(group, "")
      invariant(errorName(errorCode) === "MEMBER_ID_REQUIRED", "the newcomer got no id")
      if (!isControl) await a.close()
      await join(group, memberId)
      return (await fetchOffset(group)) === -1n
    },
  },
}

async function startWithOne(
  { start }: JavaConsumerGroup,
  ...given: Parameters<JavaConsumerGroup["start"]>
): Promise<JavaConsumer> {
  const member = start(...given)
  await member.owns(1)
  return member
}
