import { type Action, action } from "../../../engine/model.ts"
import type { PartitionName, TopicName } from "../../broker/ids.ts"
import { partitionName, topicOf } from "../../broker/names.ts"
import { listHolders } from "../codec.ts"
import { isCooperative, listPartitions } from "../config.ts"
import { buildOffsetFetch, mayCommit, sendCommit, withoutPosition } from "../consumer/positions.ts"
import { awaits, type ConsumerProcess, type ConsumerView, prependTasks, send } from "../consumer/process.ts"
import { consumerAction, endTask, isCallback, protocolOf } from "../consumer/thread.ts"
import { partitionsIn } from "../coordinator/group.ts"
import { beginExemption } from "../faults.ts"
import { noteEvicted, noteIncident, recordName } from "../history.ts"
import { type ConsumerTask, type GroupModelState, type GroupSetup, latestGroup, union } from "../state.ts"

/** A poll first does what the group needs. An eager member gets no records while it joins. */
const isPolling = (it: ConsumerView): boolean =>
  it.own.tasks.length === 0 &&
  !protocolOf(it).mustRebalance(it) &&
  (isCooperative(it.settings) || !awaits(it, "JoinGroup", "SyncGroup"))

/** The background thread leaves the group, and the handler continues. kafkajs has none, so it only falls silent. */
function exceedPollInterval(it: ConsumerProcess): void {
  it.own.isOverdue = true
  if (it.settings.client === "kafkajs") return
  // The consumer loses its membership through its own slowness, so the properties must not blame the coordinator.
  beginExemption(it.draft, "displaced", it.name)
  noteEvicted(it.draft, [it.name])
  protocolOf(it).leave(it)
}

/**
 * How records arrive, and how consumers read, process and commit them.
 *
 * `ends` has the end offset of each partition. `it` is one consumer, `own` is its state, and `own.tasks` is the queue
 * of work for its application's thread. A polled record is first a `collected` task, inside the poll, and then a
 * `process` task, in the handler. `isOverdue` means that the current task has outlasted max.poll.interval.ms.
 * `it.draft.history` and the `note` functions record facts for the properties.
 */
export function recordActions(setup: GroupSetup): readonly Action<GroupModelState>[] {
  const { kafka, budgets } = setup.config
  const topics = Object.keys(kafka.topics).sort()
  const partitions = listPartitions(setup.config, budgets.partitionsAdded).map((partition) => ({ partition }))
  const isListed = ({ own, state }: ConsumerView): boolean =>
    listHolders(latestGroup(setup, state)?.group).some(({ memberId }) => memberId === own.memberId)
  const isProcessing = ({ own }: ConsumerView): boolean => own.tasks[0]?.does === "process"
  return [
    action<GroupModelState, { readonly partition: PartitionName }>("AppendRecord", {
      kind: "workload",
      spends: "records",
      cites: ["groups.poll"],
      choices: partitions,
      guard: ({ ends }, { partition }) => partition in ends,
      effect({ ends }, { partition }) {
        ends[partition] = (ends[partition] ?? 0) + 1
      },
    }),
    action<GroupModelState, { readonly topic: TopicName }>("AddPartition", {
      kind: "workload",
      spends: "partitionsAdded",
      cites: ["groups.rejoin"],
      choices: topics.map((topic) => ({ topic })),
      guard: () => true,
      effect({ ends }, { topic }) {
        ends[partitionName(topic, partitionsIn(ends).filter((one) => topicOf(one) === topic).length)] = 0
      },
    }),
    consumerAction(setup, "FetchCommittedOffsets", {
      kind: "protocol",
      cites: ["groups.failed-offset-fetch"],
      // Without records, positions would only add states.
      choices: budgets.records > 0 ? [{}] : [],
      guard: (it) => withoutPosition(it.own).length > 0 && !awaits(it, "OffsetFetch") && isPolling(it),
      effect: (it) => send(it, buildOffsetFetch(setup, it)),
    }),
    consumerAction(setup, "PollRecord", {
      kind: "protocol",
      cites: ["groups.poll"],
      choices: partitions,
      guard: (it, { partition }) =>
        partition in it.own.positions && it.own.positions[partition] !== it.state.ends[partition] && isPolling(it),
      effect(it, { partition }) {
        const { own } = it
        const offset = own.positions[partition] ?? 0
        own.positions = { ...own.positions, [partition]: offset + 1 }
        own.uncommitted = union(own.uncommitted, [partition])
        prependTasks(it, { does: "collected", partition, offset })
        if (!revokesInBackground(it)) endTask(it)
      },
    }),
    returnCollectedRecord(setup),
    // A slow handler ends only after it is overdue, and with kafkajs only after the coordinator has removed the member.
    consumerAction(setup, "ProcessRecord", {
      kind: "protocol",
      cites: ["groups.poll"],
      guard: (it) =>
        isProcessing(it) &&
        (it.settings.handler === "quick" || (it.own.isOverdue && !(it.settings.client === "kafkajs" && isListed(it)))),
      effect: endTask,
    }),
    consumerAction(setup, "AutoCommit", {
      kind: "protocol",
      cites: ["groups.auto-commit"],
      guard(it) {
        const { autoCommit, client } = it.settings
        if (!autoCommit || it.own.uncommitted.length === 0 || awaits(it, "OffsetCommit") || !mayCommit(it)) return false
        return client === "librdkafka" || (client === "java" && it.own.tasks.length === 0)
      },
      effect: (it) => sendCommit(it, partitionsIn(it.own.positions)),
    }),
    consumerAction(setup, "ExceedPollInterval", {
      kind: "fault",
      spends: "slowPolls",
      cites: ["groups.poll-interval"],
      guard: (it) => !it.own.isOverdue && (isProcessing(it) || isCallback(it.own.tasks[0])),
      effect: exceedPollInterval,
    }),
    consumerAction(setup, "RunSlowHandler", {
      kind: "protocol",
      cites: ["groups.poll-interval"],
      guard: (it) => it.settings.handler === "slow" && !it.own.isOverdue && isProcessing(it),
      effect(it) {
        const { history } = it.draft
        const record = recordName(it.own.tasks[0] as Extract<ConsumerTask, { offset: number }>)
        // A second overrun on the same record shows that the group rebalances without making progress.
        if (history.overran.includes(record)) noteIncident(it.draft, "secondOverrun", { consumer: it.name, record })
        history.overran = union(history.overran, [record])
        exceedPollInterval(it)
      },
    }),
  ]
}

/** KAFKA-20332: a partition can be revoked after a poll has collected its record. */
const revokesInBackground = ({ settings, rules }: ConsumerView): boolean =>
  settings.protocol === "consumer" && rules.revocation === "inBackground"

/** The end of a poll. It is a separate step only if partitions can be revoked in the background. */
const returnCollectedRecord = (setup: GroupSetup): Action<GroupModelState> =>
  consumerAction(setup, "ReturnCollectedRecord", {
    kind: "protocol",
    cites: ["groups.revocation"],
    guard: ({ own }) => own.tasks[0]?.does === "collected",
    effect: endTask,
  })
