import type { Action } from "../../../engine/model.ts"
import { noteNewProcess } from "../causes.ts"
import {
  type ConsumerProcess,
  type ConsumerView,
  endAbruptly,
  lastCommit,
  prependTasks,
  revoke,
} from "../consumer/process.ts"
import { consumerAction } from "../consumer/thread.ts"
import { type GroupModelState, type GroupSetup, idleConsumer, union, without } from "../state.ts"

/** Starts a new process for a consumer, with its configured subscription and nothing of an earlier process. */
export function startConsumer({ config }: GroupSetup, it: ConsumerProcess): void {
  const { topics = Object.keys(config.kafka.topics) } = it.settings
  noteNewProcess(it)
  Object.assign(it.own, idleConsumer("running"), { topics: [...new Set(topics)].sort() })
}

/**
 * How consumers start, stop, pause and change their subscriptions. `it` is one consumer, `own` is its state, and
 * `own.tasks` is the queue of work for its application's thread, so an empty queue means that the thread is between two
 * polls. `statuses` lists the states of the process in which an action is possible, by default only `running`.
 */
export function lifecycleActions(setup: GroupSetup): readonly Action<GroupModelState>[] {
  const { config, names } = setup
  const cites = ["groups.lifecycle"]
  /** An operator starts a successor only when the process with its instance id seems to be gone. */
  const isVacant = ({ name, settings: { instanceId }, state }: ConsumerView): boolean =>
    names
      .filter((one) => one === name || (instanceId !== undefined && config.consumers[one]?.instanceId === instanceId))
      .every((one) => state.consumers[one]?.status !== "running" && state.connections[one]?.calls.length === 0)
  const topics = Object.keys(config.kafka.topics).sort()
  return [
    consumerAction(setup, "StartConsumer", {
      kind: "workload",
      spends: "consumerStarts",
      cites,
      statuses: ["new", "closed", "crashed", "failed"],
      guard: isVacant,
      effect: (it) => startConsumer(setup, it),
    }),
    consumerAction(setup, "CloseConsumer", {
      kind: "workload",
      spends: "consumerCloses",
      cites: [...cites, "groups.fenced-leave"],
      guard: ({ own }) => own.tasks.length === 0,
      effect: (it) => prependTasks(it, ...lastCommit(it), ...revoke(it, it.own.owned), { does: "leave" }),
    }),
    consumerAction(setup, "CrashConsumer", {
      kind: "fault",
      spends: "consumerCrashes",
      cites,
      guard: () => true,
      effect: (it) => endAbruptly(it, "crashed"),
    }),
    consumerAction(setup, "PauseConsumer", {
      kind: "fault",
      spends: "consumerPauses",
      cites,
      guard: () => true,
      effect: ({ own }) => Object.assign(own, { status: "paused" }),
    }),
    consumerAction(setup, "ResumeConsumer", {
      kind: "healing",
      cites,
      statuses: ["paused"],
      guard: () => true,
      effect: ({ own }) => Object.assign(own, { status: "running" }),
    }),
    consumerAction(setup, "ChangeSubscription", {
      kind: "workload",
      spends: "subscriptionChanges",
      cites: ["groups.rejoin"],
      choices: topics.length > 1 ? topics.map((topic) => ({ topic })) : [],
      guard: ({ own, settings }, { topic }) =>
        own.tasks.length === 0 && settings.client !== "kafkajs" && without(own.topics, [topic]).length > 0,
      effect({ own }, { topic }) {
        own.topics = own.topics.includes(topic) ? without(own.topics, [topic]) : union(own.topics, [topic])
      },
    }),
  ]
}
