import { setTimeout as sleep } from "node:timers/promises"
import { invariant } from "../../../src/support/errors.ts"
import { errorName } from "../../../tools/wire/kafka/errors.ts"
import { until } from "../fixture.ts"
import type { GroupScript, JavaConsumer } from "./java-consumers.ts"
import { leftoverScripts } from "./leftover-scripts.ts"
import { awaitState, classic, happensSoon, instance, modern, startAlone, stopPolling } from "./script-parts.ts"

const cooperative = {
  ...classic,
  "partition.assignment.strategy": "org.apache.kafka.clients.consumer.CooperativeStickyAssignor",
}

const ownedBy = (members: readonly JavaConsumer[]): readonly string[] => members.flatMap(({ owned }) => [...owned])
const overlap = (...members: readonly JavaConsumer[]) =>
  happensSoon(() => new Set(ownedBy(members)).size < ownedBy(members).length)
const staysUnowned = async (partitions: number, ...members: readonly JavaConsumer[]) =>
  !(await happensSoon(() => ownedBy(members).length === partitions))

/** Known bugs of consumer groups, by the names of their entries. The broker has its default timeouts. */
export const groupScripts: Readonly<Record<string, GroupScript>> = {
  "two-owners": {
    says: "With KIP-848 and without any fault, two members own one partition.",
    control: "b's first callback ends only after its next heartbeat",
    async perform(group, isControl) {
      const a = await startAlone(group, "a", modern)
      await stopPolling(a)
      const b = group.start("b", modern)
      b.set("empty")
      b.set("assigned")
      await b.sees("waits empty")
      await a.close()
      // The group becomes Stable at the heartbeat that gives b both partitions. The next one comes five seconds later.
      await awaitState(group, "Stable")
      await sleep(1100)
      const c = group.start("c", modern)
      await c.sees("assigned")
      if (isControl) await sleep(8000)
      b.clear("empty")
      return overlap(b, c)
    },
  },
  "upgrade-overlap": {
    says: "An upgrade to KIP-848 gives away a partition that a member is still revoking.",
    control: "the newcomer is a classic consumer",
    async perform(group, isControl) {
      const a = await startAlone(group, "a", cooperative)
      a.set("revoked")
      const b = group.start("b", cooperative)
      await a.sees("waits revoked")
      return overlap(a, b, group.start("c", isControl ? cooperative : modern))
    },
  },
  "stranded-partition": {
    says: "After a downgrade to the classic protocol, nobody gets one of the partitions.",
    control: "the static member returns with KIP-848",
    async perform(group, isControl) {
      await (await startAlone(group, "a", modern, instance)).close()
      await sleep(1100)
      const b = group.start("b", classic)
      await b.sees("assigned")
      return staysUnowned(2, b, group.start("c", isControl ? modern : classic, instance))
    },
  },
  "early-upgrade": {
    says: "A KIP-848 consumer fails if it joins during the initial delay of a classic group.",
    control: "it joins after the first rebalance",
    async perform({ start, cluster, name }, isControl) {
      const a = start("a", classic)
      const groups = async () => (await cluster.ask(1, "ListGroups", {}))?.groups ?? []
      if (isControl) await a.owns(2)
      else
        await until("the first join", async () =>
          (await groups()).some((one) => one.groupId === name && one.groupState !== "Empty"),
        )
      const b = start("b", modern)
      return happensSoon(() => b.events.includes("failed UnknownServerException"))
    },
  },
  "fatal-downgrade": {
    says: "The last KIP-848 member fails if it is removed from a group that has classic members.",
    control: "the other member has KIP-848 too",
    async perform(group, isControl) {
      const a = await startAlone(group, "a", modern, instance)
      await group.start("b", isControl ? modern : classic).owns(1)
      await group.cluster.ask(1, "LeaveGroup", {
        groupId: group.name,
        members: [{ memberId: "", groupInstanceId: "s" }],
      })
      return happensSoon(() => a.events.includes("failed GroupIdNotFoundException"))
    },
  },
  "self-fencing": {
    says: "A static KIP-848 member is rejected when it repeats its first heartbeat. The run sends both requests itself.",
    control: "the member is dynamic",
    async perform(group, isControl) {
      await startAlone(group, "a", modern)
      const member = { groupId: group.name, memberId: "b", instanceId: isControl ? null : "s", memberEpoch: 0 }
      const request = { ...member, rebalanceTimeoutMs: 60_000, subscribedTopicNames: [group.name], topicPartitions: [] }
      const send = async () =>
        errorName((await group.cluster.ask(1, "ConsumerGroupHeartbeat", request, { timeout: 60_000 }))?.errorCode ?? -1)
      return (await send()) === "NONE" && (await send()) === "UNRELEASED_INSTANCE_ID"
    },
  },
  "KAFKA-12759": {
    says: "A static member returns with a new topic, and nobody gets its partitions.",
    control: "the member is dynamic",
    async perform({ start }, isControl) {
      const a = start("a", classic, isControl ? {} : instance, { topics: "none" })
      await a.sees("assigned")
      await a.close()
      return staysUnowned(2, start("b", classic, isControl ? {} : instance))
    },
  },
  "downgrade-overlap": {
    says: "A downgrade to the classic protocol gives away a partition that a member still owns.",
    control: "the static member returns with KIP-848",
    async perform(group, isControl) {
      const a = await startAlone(group, "a", cooperative)
      await stopPolling(a)
      const b = group.start("b", modern, instance)
      await b.sees("assigned")
      await b.close()
      return overlap(a, group.start("c", isControl ? modern : cooperative, instance))
    },
  },
  "downgrade-fencing": {
    says: "A downgrade to the classic protocol makes a healthy member lose its partitions.",
    control: "that member polls before the downgrade",
    async perform(group, isControl) {
      const a = await startAlone(group, "a", classic)
      if (!isControl) await stopPolling(a)
      const b = group.start("b", modern)
      await (isControl ? b.owns(1) : b.sees("assigned"))
      await b.close()
      await sleep(7000)
      a.clear("poll")
      return happensSoon(() => a.events.some((event) => event.startsWith("lost")))
    },
  },
  "forgotten-rebalance": {
    says: "An upgrade to KIP-848 drops the rebalance under way, and nobody gets one of the partitions.",
    control: "the static member returns with the classic protocol",
    async perform(group, isControl) {
      const a = await startAlone(group, "a", classic, instance)
      const b = group.start("b", classic)
      await Promise.all([a.owns(1), b.owns(1)])
      await a.close()
      await b.close()
      return staysUnowned(2, group.start("c", isControl ? classic : modern, instance))
    },
  },
  "second-assignment": {
    says: "A leader's second assignment in one generation is ignored without an error. The run sends the requests itself.",
    control: "the leader, which is a script in that run, rejoins with other metadata",
    async perform(group, isControl) {
      await (await startAlone(group, "a", classic)).close()
      const { cluster, name: groupId } = group
      const options = { timeout: 60_000 }
      async function join(memberId: string, metadata: string) {
        const protocols = [{ name: "script", metadata: Buffer.from(metadata) }]
        const timeouts = { sessionTimeoutMs: 45_000, rebalanceTimeoutMs: 60_000 }
        const request = { groupId, memberId, protocolType: "script", protocols, ...timeouts }
        const response = await cluster.ask(1, "JoinGroup", request, options)
        invariant(response, "JoinGroup got no response")
        return response
      }
      const { memberId } = await join("", "same")
      async function sync(generationId: number, assignment: string): Promise<string> {
        const assignments = [{ memberId, assignment: Buffer.from(assignment) }]
        const request = { groupId, memberId, generationId, protocolType: "script", protocolName: "script", assignments }
        const response = await cluster.ask(1, "SyncGroup", request, options)
        invariant(response, "SyncGroup got no response")
        return Buffer.from(response.assignment).toString()
      }
      const first = await join(memberId, "same")
      const second = await join(memberId, isControl ? "other" : "same")
      // The SyncGroup of the first attempt arrives late.
      await sync(first.generationId, "two partitions")
      return (await sync(second.generationId, "three partitions")) === "two partitions"
    },
  },
  "unwatched-partition": {
    says: "Nobody gets a partition that was added while the static leader of a classic group restarted.",
    control: "the partition is added after the restart",
    async perform(group, isControl) {
      const topics = [{ name: group.name, count: 3, assignments: null }]
      const grow = () => group.cluster.ask(1, "CreatePartitions", { topics, timeoutMs: 60_000 }, { timeout: 60_000 })
      await (await startAlone(group, "a", classic, instance)).close()
      if (!isControl) await grow().then(() => sleep(3000))
      const b = group.start("b", classic, instance)
      await b.sees("assigned")
      if (isControl) await grow()
      return staysUnowned(3, b)
    },
  },
  ...leftoverScripts,
}
