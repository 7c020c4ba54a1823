import { afterHealing, always, type Property } from "../../src/engine/property.ts"
import { topicOf } from "../../src/model/broker/names.ts"
import { partitionsIn } from "../../src/model/groups/coordinator/group.ts"
import { describeUnowned } from "../../src/model/groups/descriptions/reasons.ts"
import { type GroupConsumer, type GroupModelState, type GroupSetup, latestGroup } from "../../src/model/groups/state.ts"
import { forbid, isMember } from "./facts.ts"
import { ownedPartition, recordToRead, startedConsumer, staticMember } from "./situations.ts"

/** Who stays in a group, and whether it comes to rest. */
export function membershipProperties(setup: GroupSetup): readonly Property<GroupModelState>[] {
  return [
    forbid("dropped", {
      name: "members-are-kept",
      exercisedBy: ownedPartition,
      says: "A consumer loses its partitions, or has a commit permanently rejected, only if a fault has affected its own membership",
      cites: ["groups.old-errors", "groups.commit-epoch"],
    }),
    forbid("fatal", {
      name: "consumers-fail-for-a-reason",
      exercisedBy: startedConsumer,
      says: "A consumer fails only if another process used its instance id, the group is full, or the members share no assignor",
      cites: ["groups.predecessor"],
    }),
    always({
      name: "coordinators-load",
      exercisedBy: staticMember(setup),
      says: "A group never has two members with one instance id, which would keep a new coordinator from loading it",
      cites: ["groups.load"],
      broken(state) {
        const ids = latestGroup(setup, state)?.group?.members.flatMap(({ instanceId }) => instanceId ?? []) ?? []
        const instanceId = ids.find((id, at) => ids.indexOf(id) !== at)
        return instanceId === undefined ? null : { instanceId }
      },
    }),
    forbid("timeout", {
      name: "no-needless-wait",
      exercisedBy: startedConsumer,
      says: "A group times out only unused member ids, consumers that are stalled, and members that could not leave",
      cites: ["groups.newcomer", "groups.timeouts"],
    }),
    forbid("secondOverrun", {
      name: "evictions-end",
      exercisedBy: recordToRead,
      says: "No record repeatedly makes its consumer exceed max.poll.interval.ms",
      cites: ["groups.poll-interval"],
    }),
    afterHealing({
      name: "groups-settle",
      exercisedBy: startedConsumer,
      says: "Once faults stop, the members are the running consumers, and each subscribed partition has one owner that reads it to its end",
      cites: ["groups.rejoin", "groups.target"],
      broken(state) {
        const what = explainUnsettled(setup, state)
        return what === undefined ? null : { what }
      },
    }),
  ]
}

/** Why the group has not settled. It looks at the consumers, because a coordinator can look healthy while nobody reads. */
function explainUnsettled(setup: GroupSetup, state: GroupModelState): string | undefined {
  const running = setup.names.filter((name) => state.consumers[name]?.status === "running")
  const outside = running.find((name) => !isMember(setup, state, name) || state.consumers[name]?.phase !== "stable")
  if (outside !== undefined) return `Consumer ${outside} runs, and never finishes joining`
  if ((latestGroup(setup, state)?.group?.members.length ?? 0) > running.length)
    return "The group keeps a member that is gone"
  const consumers = running.map((name) => state.consumers[name] as GroupConsumer)
  for (const partition of partitionsIn(state.ends)) {
    const [owner, second] = consumers.filter(({ owned }) => owned.includes(partition))
    const wants = ({ topics }: GroupConsumer): boolean => topics.includes(topicOf(partition))
    if (second !== undefined) return `${partition} keeps two owners`
    if (owner === undefined) {
      if (consumers.some(wants)) return describeUnowned(partition)
    } else if (!wants(owner)) return `${partition} stays with a consumer that has unsubscribed from it`
    else if ((owner.positions[partition] ?? 0) !== state.ends[partition]) return `Nobody reads ${partition} to its end`
  }
  return undefined
}
