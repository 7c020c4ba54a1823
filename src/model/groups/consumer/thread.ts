/**
 * The application thread of a consumer, as a queue of tasks in `own.tasks`. A task such as sending a commit ends at
 * once. A callback, the processing of a record and the wait for a commit's response take time: they stay at the head of
 * the queue until a later action ends them, so other processes can act in between. After every action of a consumer,
 * its thread runs on to the next task that takes time.
 */
import { type Action, type ActionDefinition, action } from "../../../engine/model.ts"
import type { GroupResponse } from "../coordinator/requests.ts"
import { noteLostCall, noteRecovery } from "../faults.ts"
import { noteIncident, noteProcessed } from "../history.ts"
import {
  type ConsumerTask,
  type GroupCall,
  type GroupConsumer,
  type GroupModelState,
  type GroupSetup,
  idleConsumer,
  union,
} from "../state.ts"
import {
  buildClassicHeartbeat,
  handleClassicResponse,
  leaveClassic,
  mustRebalanceClassic,
  prepareJoin,
  rebalanceClassic,
  sendJoin,
} from "./classic.ts"
import {
  buildKip848Heartbeat,
  handleKip848Response,
  leaveKip848,
  mustRebalanceKip848,
  rebalanceKip848,
} from "./kip-848.ts"
import { handleCommitResponse, handleOffsetFetchResponse, releasePartitions, sendCommit } from "./positions.ts"
import {
  type ConsumerProcess,
  type ConsumerView,
  changeConsumer,
  closeConnection,
  prependTasks,
  viewConsumer,
} from "./process.ts"

const protocols = {
  classic: {
    mustRebalance: mustRebalanceClassic,
    rebalance: rebalanceClassic,
    heartbeat: buildClassicHeartbeat,
    leave: leaveClassic,
  },
  consumer: {
    mustRebalance: mustRebalanceKip848,
    rebalance: rebalanceKip848,
    heartbeat: buildKip848Heartbeat,
    leave: leaveKip848,
  },
}

export const protocolOf = ({ settings }: ConsumerView): (typeof protocols)[keyof typeof protocols] =>
  protocols[settings.protocol]

export const isCallback = (task: ConsumerTask | undefined): boolean =>
  task?.does === "assigned" || task?.does === "revoked" || task?.does === "lost"

/**
 * Runs the application's thread until it needs time: in a handler, in a callback, or for a response. kafkajs has no
 * rebalance callbacks, so those tasks end at once.
 */
function runThread(it: ConsumerProcess): void {
  const { own } = it
  while (own.tasks[0] !== undefined) {
    const task = own.tasks[0]
    if (task.does === "assigned") own.owned = union(own.owned, task.partitions)
    const takesTime = isCallback(task)
      ? it.settings.client !== "kafkajs"
      : "partition" in task || task.does === "awaitCommit"
    if (takesTime) return
    endTask(it)
  }
}

/**
 * Ends the first task and applies its result. `collected` is a record that a poll has fetched and not yet returned.
 * `acknowledge` ends a KIP-848 assignment, so that the next heartbeat must report the partitions (`owes`). `isOverdue`,
 * which says that the task has outlasted max.poll.interval.ms, ends with the task.
 */
export function endTask(it: ConsumerProcess): void {
  const { own } = it
  const [task, ...rest] = own.tasks
  own.tasks = rest
  own.isOverdue = false
  switch (task?.does) {
    case "revoked":
    case "lost":
      releasePartitions(it, task.partitions)
      break
    case "collected":
      if (!own.owned.includes(task.partition))
        noteIncident(it.draft, "foreignRecord", { consumer: it.name, partition: task.partition })
      prependTasks(it, { ...task, does: "process" })
      break
    case "process":
      noteProcessed(it.draft, it.name, task, it.own)
      if (!it.settings.autoCommit || it.settings.client === "kafkajs")
        prependTasks(it, { does: "commit", partitions: own.owned })
      break
    case "commit":
      if (sendCommit(it, task.partitions)) prependTasks(it, { does: "awaitCommit" })
      break
    case "acknowledge":
      own.applied = task.partitions
      if (own.owes === "nothing") own.owes = "partitions"
      break
    case "prepareJoin":
      prepareJoin(it)
      break
    case "join":
      sendJoin(it)
      break
    case "leave":
      protocolOf(it).leave(it)
      Object.assign(own, idleConsumer("closed"))
      break
    default:
  }
}

/**
 * Takes the first call of the connection. A call without a response was lost, and is handled like NOT_COORDINATOR. The
 * response to a classic consumer's commit goes to two handlers, because its error can also end the generation.
 */
export function receive(it: ConsumerProcess): void {
  const [call, ...rest] = it.connection.calls
  it.connection.calls = rest
  if (call === undefined || it.own.status === "closed") return
  const { request } = call
  const response: GroupResponse = typeof call.response === "string" ? { error: "NOT_COORDINATOR" } : call.response
  if (request.kind === "OffsetCommit") handleCommitResponse(it, request, response)
  if (request.kind === "OffsetFetch") handleOffsetFetchResponse(it, request, response)
  else if (request.kind === "ConsumerGroupHeartbeat") handleKip848Response(it, response)
  else if (request.kind !== "LeaveGroup" && it.settings.protocol === "classic")
    handleClassicResponse(it, request, response)
}

/** Every request in flight fails, and the consumer looks for the coordinator again. */
export function disconnect(it: ConsumerProcess): void {
  for (const call of it.connection.calls) noteLostCall(it.draft, it.name, it.connection.broker, call)
  const lost = it.connection.calls.map(({ request }): GroupCall => ({ request, response: "sent" }))
  closeConnection(it)
  // The calls are put back without their responses, so that `receive` runs the error handling for each of them.
  it.connection.calls = lost
  for (const _ of lost) receive(it)
}

type Definition<C> = Pick<ActionDefinition<GroupModelState, C>, "kind" | "spends" | "cites"> & {
  /** Further parameters, beside the consumer. */
  readonly choices?: readonly C[]
  /** Default: only a consumer that runs. */
  readonly statuses?: readonly GroupConsumer["status"][]
  guard(it: ConsumerView, choice: C): boolean
  effect(it: ConsumerProcess, choice: C): void
}

/** An action of one consumer. Its thread then continues as far as it can. */
export function consumerAction<C extends object>(
  setup: GroupSetup,
  name: string,
  { choices = [{} as C], statuses = ["running"], guard, effect, ...rest }: Definition<C>,
): Action<GroupModelState> {
  return action<GroupModelState, C & { readonly consumer: string }>(name, {
    ...rest,
    choices: setup.names.flatMap((consumer) => choices.map((choice) => ({ consumer, ...choice }))),
    guard: (state, choice) =>
      statuses.includes(state.consumers[choice.consumer]?.status ?? "new") &&
      guard(viewConsumer(setup, state, choice.consumer), choice),
    effect: (draft, choice) =>
      changeConsumer(setup, draft, choice.consumer, (it) => {
        effect(it, choice)
        runThread(it)
        noteRecovery(setup, draft, it.name, it.own, it.connection)
      }),
  })
}
