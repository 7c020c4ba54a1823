import type { Action } from "../../../engine/model.ts"
import { noteNewProcess } from "../causes.ts"
import { doFirst, endAbruptly, lastCommit, type Process, revoke, type Seen } from "../consumer/process.ts"
import { consumerAction } from "../consumer/thread.ts"
import { type Grouped, type GroupWorld, idleConsumer, union, without } from "../state.ts"

export function startConsumer({ config }: GroupWorld, it: Process): void {
  const { topics = Object.keys(config.kafka.topics) } = it.settings
  noteNewProcess(it)
  Object.assign(it.own, idleConsumer("running"), { topics: [...new Set(topics)].sort() })
}

/** How consumers start, stop, pause and change their subscriptions. */
export function lifecycleActions(world: GroupWorld): readonly Action<Grouped>[] {
  const { config, names } = world
  const cites = ["groups.lifecycle"]
  /** An operator starts a successor only when the process with its instance id seems to be gone. */
  const isVacant = ({ name, settings: { instanceId }, state }: Seen): boolean =>
    names
      .filter((one) => one === name || (instanceId !== undefined && config.consumers[one]?.instanceId === instanceId))
      .every((one) => state.consumers[one]?.status !== "running" && state.connections[one]?.calls.length === 0)
  const topics = Object.keys(config.kafka.topics).sort()
  return [
    consumerAction(world, "StartConsumer", {
      kind: "workload",
      spends: "consumerStarts",
      cites,
      statuses: ["new", "closed", "crashed", "failed"],
      guard: isVacant,
      effect: (it) => startConsumer(world, it),
    }),
    consumerAction(world, "CloseConsumer", {
      kind: "workload",
      spends: "consumerCloses",
      cites: [...cites, "groups.fenced-leave"],
      guard: ({ own }) => own.tasks.length === 0,
      effect: (it) => doFirst(it, ...lastCommit(it), ...revoke(it, it.own.owned), { does: "leave" }),
    }),
    consumerAction(world, "CrashConsumer", {
      kind: "fault",
      spends: "consumerCrashes",
      cites,
      guard: () => true,
      effect: (it) => endAbruptly(it, "crashed"),
    }),
    consumerAction(world, "PauseConsumer", {
      kind: "fault",
      spends: "consumerPauses",
      cites,
      guard: () => true,
      effect: ({ own }) => Object.assign(own, { status: "paused" }),
    }),
    consumerAction(world, "ResumeConsumer", {
      kind: "healing",
      cites,
      statuses: ["paused"],
      guard: () => true,
      effect: ({ own }) => Object.assign(own, { status: "running" }),
    }),
    consumerAction(world, "ChangeSubscription", {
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
